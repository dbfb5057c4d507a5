import { useLayoutEffect, useRef } from 'react';
import { segmentStatusText } from '../../../app/selectors/segments.ts';
import { renderSceneSvg } from '../../../graphics/render/svg-painter.ts';
import type { LegendRow } from '../../../graphics/scene/drawing/export-figure.ts';
import { buildLegendSymbolScene } from '../../../graphics/scene/drawing/legend.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { SLOTS } from '../../../sim/aurora/volume/topology.ts';
import { groupStatusText } from '../../../status/components/groups.ts';
import { formatCount } from '../../../text/format.ts';
import { formatLsn } from '../../kit/format.ts';
import type { PrintContent } from './print-content.ts';
import styles from './print-sheet.module.css';

export function PrintSections(content: PrintContent) {
  const { title, facts, caption, link, picture, problemText } = content;
  return (
    <>
      <h1>{title}</h1>
      <p className={styles['facts']}>{facts.join(' · ')}</p>
      <p className={styles['link']} translate="no">
        {link}
      </p>
      {picture ? <Picture svg={picture} caption={caption} /> : null}
      {problemText ? <p>{problemText}</p> : <RunDetails {...content} />}
      <p className={styles['footer']}>
        Redoscope. All times are simulated. Not affiliated with Amazon Web Services.
      </p>
    </>
  );
}

function RunDetails(content: PrintContent) {
  const { keyEvents, legend } = content;
  return (
    <>
      <Quorums {...content} />
      <section>
        <h2>Recent key events</h2>
        <ol className={styles['key-events']}>
          {keyEvents.map(({ key, position, sentence }) => (
            <li key={key}>
              <time>{formatClockTime(position.timeUs)}</time> {sentence}
            </li>
          ))}
        </ol>
      </section>
      {legend.length > 0 ? <Legend rows={legend} /> : null}
    </>
  );
}

const Picture = ({ svg, caption }: { readonly svg: string; readonly caption: string }) => (
  <figure className={styles['figure']}>
    <InlineSvg svg={svg} />
    <figcaption>{caption}</figcaption>
  </figure>
);

/** Inlines SVG markup into the document, so that it prints as vector graphics and text. */
function InlineSvg({ svg }: { readonly svg: string }) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { documentElement } = new DOMParser().parseFromString(svg, 'image/svg+xml');
    host.current?.replaceChildren(document.importNode(documentElement, true));
  }, [svg]);
  return <div ref={host} />;
}

type QuorumsProps = Pick<PrintContent, 'view' | 'groups' | 'otherGroups'>;

function Quorums({ view, groups, otherGroups: others }: QuorumsProps) {
  return (
    <section>
      <h2>Write quorums</h2>
      <table className={styles['quorums']}>
        <thead>
          <tr>
            <th scope="col">PG</th>
            <th scope="col">Healthy segments</th>
            <th scope="col">Write quorum</th>
            <th scope="col">Status</th>
            <th scope="col">Complete LSN (PGCL)</th>
            {SLOTS.map((slot) => (
              <th key={slot} scope="col">
                Slot {slot}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {groups.map((group) => (
            <tr key={group.id}>
              <th scope="row">PG {group.id}</th>
              <td>
                {group.healthy} of {group.copies}
              </td>
              <td>{group.writeText}</td>
              <td>{groupStatusText(view, group)}</td>
              <td>{formatLsn(group.pgcl)}</td>
              {SLOTS.map((slot) => (
                <td key={slot}>{segmentCellText(view, group, slot)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {others > 0 ? (
        <p>
          Not shown: {formatCount(others, 'protection group')} with at least as many healthy
          segments.
        </p>
      ) : null}
    </section>
  );
}

function segmentCellText(view: ClusterView, { segments }: GroupView, slot: string): string {
  const segment = segments.find((segment) => segment.slot === slot);
  return segment
    ? `${segment.host} ${segmentStatusText(view, segment)}, SCL ${formatLsn(segment.scl)}`
    : 'none';
}

function Legend({ rows }: { readonly rows: readonly LegendRow[] }) {
  return (
    <section>
      <h2>Legend</h2>
      <ul className={styles['legend']}>
        {rows.map((row, index) => (
          <li key={row.description}>
            <LegendSymbol row={row} index={index} />
            <span>
              <b>{row.name}</b> {row.description}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/**
 * A stub text measurer. Legend symbols contain only single letters, so their width does not matter.
 */
const measureZeroWidth = (): number => 0;

function LegendSymbol({ row, index }: { readonly row: LegendRow; readonly index: number }) {
  const { symbol, draw } = row;
  if (draw) {
    const picture = buildLegendSymbolScene({ ...row, draw }, 'light', measureZeroWidth);
    return (
      <div className={styles['drawing']} aria-hidden="true">
        <InlineSvg svg={renderSceneSvg(picture, { prefix: `mark${index}-` })} />
      </div>
    );
  }
  if (!symbol) return null;
  return (
    <svg viewBox="0 0 16 16" aria-hidden="true">
      <path
        d={symbol.d}
        fill={symbol.fill ?? 'none'}
        stroke={symbol.stroke}
        strokeWidth={symbol.width}
        strokeDasharray={symbol.dash?.join(' ')}
      />
    </svg>
  );
}
