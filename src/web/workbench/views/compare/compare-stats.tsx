import type { ReactNode } from 'react';
import type { CommitHistories } from '../../../../analysis/compare/commit-pairs.ts';
import {
  commitStatsAt,
  latencyChangesAt,
  type MedianLatencyChange,
} from '../../../../analysis/compare/commit-stats.ts';
import type { ComparedSystem, Race } from '../../../../graphics/scene/compare/race.ts';
import { formatByteSize } from '../../../../graphics/scene/drawing/quantity-text.ts';
import { describeActWithTime, isFault } from '../../../../scenario/acts/acts.ts';
import { MYSQL_DESIGN_LABEL } from '../../../../scenario/compare/caveats.ts';
import { whyInterventionIsAuroraOnly } from '../../../../scenario/compare/fair-faults.ts';
import type { Micros } from '../../../../sim/engine/time.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatClockTime, formatLatency } from '../../../../text/time.ts';
import { ColumnHeads } from '../../../kit/column-heads.tsx';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import panelStyles from '../frame/panel.module.css';
import { PanelNote, PeriodNote } from '../frame/panel.tsx';
import styles from './compare.module.css';

export const formatOrDash = (value: number | null, format: (value: number) => string): string =>
  value === null ? '–' : format(value);

interface SideBySideTableProps {
  readonly name: string;
  /** Each row's label and a function that returns its value for either system. */
  readonly rows: readonly (readonly [label: string, textOf: (side: ComparedSystem) => string])[];
  /** The content of the top-left header cell. */
  readonly children?: ReactNode;
}

/** A table with one column for Aurora and one for MySQL. */
export function SideBySideTable({ name, rows, children }: SideBySideTableProps) {
  return (
    <table className={styles['side-by-side']} aria-label={name}>
      <ColumnHeads names={['Aurora', 'MySQL']}>
        <td>{children}</td>
      </ColumnHeads>
      <tbody>
        {rows.map(([label, textOf]) => (
          <tr key={label}>
            <th scope="row">{label}</th>
            <td>{textOf('aurora')}</td>
            <td>{textOf('mysql')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface CompareStatsTableProps extends Pick<SideBySideTableProps, 'children'> {
  getCommits(): CommitHistories;
  /** The displayed transaction, whose hops are counted. */
  readonly transaction: Race | null;
}

export function CompareStatsTable({ getCommits, transaction, children }: CompareStatsTableProps) {
  const nowUs = useRunSummary((summary) => summary.shownUs);
  const stats = commitStatsAt(getCommits(), nowUs);
  const { fromUs, toUs } = stats.aurora;
  const hasPeriod = toUs >= (fromUs ?? 0);
  return (
    <>
      <SideBySideTable
        name={`Both systems ${stats.aurora.isPartial ? 'recently' : 'over the run so far'}, simulated`}
        rows={[
          ['Sequential hops', (side) => String(transaction?.[side]?.hops ?? '–')],
          ['Median latency', (side) => formatOrDash(stats[side].p50Us, formatLatency)],
          [
            'Median without binlog',
            (side) => formatOrDash(stats[side].p50WithoutBinlogUs, formatLatency),
          ],
          ['p99 latency', (side) => formatOrDash(stats[side].p99Us, formatLatency)],
          ['Sent per commit', (side) => formatOrDash(stats[side].bytes, formatByteSize)],
          [
            stats.aurora.isPartial ? 'Recent commits' : 'Commits',
            (side) => formatOrDash(hasPeriod ? stats[side].commits : null, formatNumber),
          ],
        ]}
      >
        {children}
      </SideBySideTable>
      <CoverageNote {...{ fromUs, toUs, nowUs }} />
      <PanelNote>
        Latency is the writer’s wait for a commit to become durable. A client’s “committed in” time
        adds the statement and its round trip.
      </PanelNote>
      <PanelNote>
        MySQL is mirrored {MYSQL_DESIGN_LABEL}. Its hops count both logs and their acks. Bytes count
        every copy. MySQL sends its pages later, and commits can share one. Offered load limits the
        commit counts.
      </PanelNote>
    </>
  );
}

type CoverageProps = Readonly<{ fromUs: Micros | undefined; toUs: Micros; nowUs: Micros }>;

/** Says which part of the run the figures cover, or why there are none. */
function CoverageNote({ fromUs, toUs, nowUs }: CoverageProps) {
  const isPaused = useRunSummary(({ state }) => state === 'paused');
  if (fromUs !== undefined && toUs < fromUs)
    return (
      <PanelNote>
        {nowUs < fromUs
          ? `Only the run’s latest commits are kept. Move past ${formatClockTime(fromUs)} to see their figures.`
          : 'The figures return once the simulation of MySQL has caught up.'}
      </PanelNote>
    );
  return (
    <>
      <PeriodNote subject="Both columns" fromUs={fromUs} />
      {isPaused && toUs < Math.floor(nowUs) ? (
        <PanelNote>{`Both columns end at ${formatClockTime(toUs)}, until MySQL has caught up.`}</PanelNote>
      ) : null}
    </>
  );
}

/** A chapter has no side panel, so the figures that its text refers to go under the picture. */
export function BytesPerCommit({ getCommits }: Pick<CompareStatsTableProps, 'getCommits'>) {
  const nowUs = useRunSummary(({ shownUs }) => shownUs);
  const stats = commitStatsAt(getCommits(), nowUs);
  const bytesOf = (side: ComparedSystem) =>
    `${formatOrDash(stats[side].bytes, formatByteSize)} per commit`;
  return (
    <ul className={panelStyles['figures']} data-lesson-figures>
      <li>
        Aurora sends: <b>{bytesOf('aurora')}</b>
      </li>
      <li>
        MySQL sends: <b>{bytesOf('mysql')}</b>
      </li>
    </ul>
  );
}

/** Shows each system's median commit latency before and after the most recent fault. */
export function LatencySinceFaultNote({ getCommits }: Pick<CompareStatsTableProps, 'getCommits'>) {
  const { player } = usePage();
  const nowUs = useRunSummary((summary) => summary.shownUs);
  const lastFault = player
    .run()
    .interventions.findLast(({ act, at }) => at.timeUs <= nowUs && isFault(act));
  const commits = getCommits();
  // Until MySQL has reached the fault, it would seem to have committed nothing since.
  if (!lastFault || commits.mysqlReachedUs < lastFault.at.timeUs) return null;
  const { timeUs } = lastFault.at;
  const { aurora, mysql } = latencyChangesAt(commits, timeUs, nowUs);
  const description = describeActWithTime(lastFault.act, timeUs, player.writerAt(lastFault.at));
  return (
    <PanelNote>
      {description}. Median commit latency before and after:{' '}
      <b>Aurora {formatLatencyChange(aurora)}</b>
      {whyInterventionIsAuroraOnly(player.run(), lastFault) ? null : (
        <>
          , <b>MySQL {formatLatencyChange(mysql)}</b>
        </>
      )}
    </PanelNote>
  );
}

const formatLatencyChange = ({ beforeUs, afterUs }: MedianLatencyChange): string =>
  `${formatOrDash(beforeUs, formatLatency)} → ${afterUs === null ? 'no commits yet' : formatLatency(afterUs)}`;
