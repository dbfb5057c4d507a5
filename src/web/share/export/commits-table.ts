import type { AckedCommit } from '../../../analysis/commits/acked-commits.ts';
import { MetricsHistory } from '../../../analysis/metrics/metrics-history.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { IncrementalRunReader } from '../../../app/selectors/run-reader.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { formatCount } from '../../../text/format.ts';
import type { ExportedTable } from './table-formats.ts';

const ACK_NUMBERS = [1, 2, 3, 4, 5, 6] as const;

const COLUMNS: ExportedTable['columns'] = [
  { key: 'transaction', heading: 'Transaction (number)' },
  { key: 'lsn', heading: 'Commit record (LSN)' },
  { key: 'group', heading: 'Protection group (number)' },
  { key: 'queuedUs', heading: 'Began to wait (µs, simulated)' },
  { key: 'answeredUs', heading: 'Answered (µs, simulated)' },
  { key: 'waitedUs', heading: 'Waited (µs, simulated)' },
  { key: 'quorumUs', heading: 'Write quorum after (µs, simulated)' },
  ...ACK_NUMBERS.flatMap((n) => [
    { key: `ack${n}Us`, heading: `Acknowledgement ${n} after (µs, simulated)` },
    { key: `ack${n}Segment`, heading: `Acknowledgement ${n} of (PG/slot)` },
  ]),
  { key: 'writesSent', heading: 'Redo messages so far (number)' },
  { key: 'acksSent', heading: 'Acknowledgements so far (number)' },
  { key: 'streamsSent', heading: 'Stream messages so far (number)' },
  { key: 'otherSent', heading: 'Other messages so far (number)' },
  { key: 'redoBytes', heading: 'Redo sent so far, each copy counted (bytes)' },
];

/**
 * Builds a table of metrics for every commit acknowledged up to the playhead, as far back as the
 * history is retained.
 */
export function buildCommitsTable(player: RunPlayer, link: string): ExportedTable {
  const { scenario, seed } = player.run();
  const reader = new IncrementalRunReader(() => new MetricsHistory());
  const { commits, fromUs } = reader.readToPlayhead(player);
  const until = formatClockTime(player.position().timeUs);
  const since = fromUs > 0 ? `from ${formatClockTime(fromUs)}` : 'from the beginning';
  const evictedNote = fromUs > 0 ? ' Earlier commits are no longer in memory.' : '';
  return {
    name: 'commits',
    columns: COLUMNS,
    rows: commits.map(commitRow),
    link,
    range: `${formatCount(commits.length, 'commit')}, ${since} to ${until}.${evictedNote}`,
    scenario: scenario.title,
    seed,
  };
}

function commitRow(commit: AckedCommit): ExportedTable['rows'][number] {
  const { txn, lsn, group, queuedUs, returned, waitedUs, quorumUs, acks, sent } = commit;
  const sinceQueuedUs = (atUs: number | null | undefined): number | null =>
    atUs === null || atUs === undefined ? null : atUs - queuedUs;
  return [
    txn,
    lsn,
    group,
    queuedUs,
    returned.timeUs,
    waitedUs,
    sinceQueuedUs(quorumUs),
    ...ACK_NUMBERS.flatMap((n) => [sinceQueuedUs(acks[n - 1]?.atUs), acks[n - 1]?.segment ?? null]),
    sent.writes,
    sent.acks,
    sent.streams,
    sent.other,
    sent.bytes,
  ];
}
