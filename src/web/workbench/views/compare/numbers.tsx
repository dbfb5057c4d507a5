import type { ReactNode } from 'react';
import type { ComparedSystem } from '../../../../graphics/scene/compare/moment.ts';
import type { CommitHistories } from '../../../../graphics/scene/compare/pairs.ts';
import {
  commitStatsAt,
  latencyChangesAt,
  type MedianLatencyChange,
} from '../../../../graphics/scene/compare/scores.ts';
import { formatByteSize, formatLatency } from '../../../../graphics/scene/metrics/axis-words.ts';
import { describeActWithTime, isFault } from '../../../../scenario/acts/acts.ts';
import { formatNumber } from '../../../../text/format.ts';
import { usePage, useSummary } from '../../hooks/page.ts';
import { Note } from '../frame/panel.tsx';
import styles from './compare.module.css';

export const some = (value: number | null, text: (value: number) => string): string =>
  value === null ? '–' : text(value);

interface SidesProps {
  readonly name: string;
  /** What is counted, and its figure on either side. */
  readonly rows: readonly (readonly [what: string, textOf: (side: ComparedSystem) => string])[];
  /** What stands above the names of the rows. */
  readonly children?: ReactNode;
}

/** Figures of both systems beside each other. */
export function Sides({ name, rows, children }: SidesProps) {
  return (
    <table className={styles['sides']} aria-label={name}>
      <thead>
        <tr>
          <td>{children}</td>
          <th scope="col">Aurora</th>
          <th scope="col">MySQL</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(([what, textOf]) => (
          <tr key={what}>
            <th scope="row">{what}</th>
            <td>{textOf('aurora')}</td>
            <td>{textOf('mysql')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface BoardProps extends Pick<SidesProps, 'children'> {
  both(): CommitHistories;
  /** Messages in a row before the commit shown was answered; null while none is shown. */
  readonly hops: Readonly<Record<ComparedSystem, number | null>>;
}

/** Both systems over the run so far, what decides first. */
export function Board({ both, hops, children }: BoardProps) {
  const scores = commitStatsAt(
    both(),
    useSummary((summary) => summary.shownUs),
  );
  return (
    <>
      <Sides
        name="Both systems over the run so far, simulated"
        rows={[
          ['Sequential hops', (side) => some(hops[side], String)],
          ['Median latency', (side) => some(scores[side].p50Us, formatLatency)],
          ['p99 latency', (side) => some(scores[side].p99Us, formatLatency)],
          ['Bytes per commit', (side) => some(scores[side].bytes, formatByteSize)],
          [
            scores.aurora.isPartial ? 'Recent commits' : 'Commits',
            (side) => formatNumber(scores[side].commits),
          ],
        ]}
      >
        {children}
      </Sides>
      <Note>Offered load limits the commit counts.</Note>
    </>
  );
}

/** How the median commit has changed since the last fault. */
export function SinceFault({ both }: Pick<BoardProps, 'both'>) {
  const { player } = usePage();
  const nowUs = useSummary((summary) => summary.shownUs);
  const last = player
    .run()
    .interventions.findLast(({ act, at }) => at.timeUs <= nowUs && isFault(act));
  if (!last) return null;
  const { timeUs } = last.at;
  const { aurora, mysql } = latencyChangesAt(both(), timeUs, nowUs);
  const done = describeActWithTime(last.act, timeUs, player.writerAt(last.at));
  return (
    <Note>
      {done}. Median commit latency before and after: <b>Aurora {shiftText(aurora)}</b>,{' '}
      <b>MySQL {shiftText(mysql)}</b>
    </Note>
  );
}

const shiftText = ({ beforeUs, afterUs }: MedianLatencyChange): string =>
  `${some(beforeUs, formatLatency)} → ${afterUs === null ? 'no commits yet' : formatLatency(afterUs)}`;
