import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed } from '../../../../status/components/nodes.ts';
import { formatCount } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import styles from './log-tab.module.css';
import { segmentsOfSelection } from './selected-segments.ts';

const MAX_ROWS = 24;

interface LogTabProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/**
 * Shows each segment's latest redo records as tick marks: filled up to the SCL, and hollow after a
 * gap.
 */
export function LogTab({ view, selection }: LogTabProps) {
  const segments = segmentsOfSelection(view, selection);
  return (
    <table className={styles['log']}>
      <caption>
        Latest redo records in each segment. A space between marks means missing records.
        {segments.length > MAX_ROWS
          ? ` Showing the first ${MAX_ROWS} of ${formatCount(segments.length, 'segment')}.`
          : null}
      </caption>
      <thead>
        <tr>
          <th scope="col">Segment</th>
          <th scope="col">SCL</th>
          <th scope="col">Records</th>
        </tr>
      </thead>
      <tbody>
        {segments.slice(0, MAX_ROWS).map((segment) => (
          <tr key={segment.id} data-down={isDownOrDestroyed(segment) || undefined}>
            <th scope="row">
              PG {segment.group} {segment.slot} <span>{segment.host}</span>
            </th>
            <td>{formatLsn(segment.scl)}</td>
            <td>
              <Ruler segment={segment} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Ruler({ segment: { recent, ahead } }: { readonly segment: SegmentView }) {
  const afterGap = ahead.map(({ first, last }) =>
    first === last ? `${first}` : `${first}–${last}`,
  );
  const last = recent.at(-1);
  const label = [
    recent.length > 0 ? `${formatCount(recent.length, 'record')} up to LSN ${last}` : 'none',
    ...(afterGap.length > 0 ? [`then a gap, then ${afterGap.join(', ')}`] : []),
  ].join(', ');
  return (
    <span className={styles['ruler']}>
      <span className={styles['ticks']} aria-hidden="true">
        {recent.map((lsn) => (
          <i key={lsn} />
        ))}
        {afterGap.map((range) => (
          <b key={range} title={range} />
        ))}
      </span>
      <span className="visually-hidden">{label}</span>
    </span>
  );
}
