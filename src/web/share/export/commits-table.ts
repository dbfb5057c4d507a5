import type { Account } from '../../../analysis/account/account.ts';
import { type Commit, wholeWaitUs } from '../../../analysis/account/clients/experience.ts';
import { type AckedCommit, AckedCommitHistory } from '../../../analysis/writes/acked-commits.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { IncrementalRunReader } from '../../../app/selectors/run-reader.ts';
import { formatCount } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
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
  { key: 'firstSentUs', heading: 'First sent by the client (µs, simulated)' },
  { key: 'commitTimeUs', heading: 'Commit time for the client (µs, simulated)' },
];

/**
 * Builds a table of every commit up to the playhead. The account has each one's time for its client,
 * and the history has the writer's details of the recent ones.
 */
export function buildCommitsTable(
  player: ReadonlyPlayer,
  link: string | null,
  account: Account | null,
): ExportedTable {
  const { scenario, seed } = player.run();
  const reader = new IncrementalRunReader(() => new AckedCommitHistory());
  const { all: commits, fromUs } = reader.readToPlayhead(player);
  const until = formatClockTime(player.position().timeUs);
  const answered = new Map(account?.commits.slice(0).map((commit) => [commit.txn, commit]));
  const recent = commits.map((commit) => [
    ...commitRow(commit),
    ...clientCells(answered.get(commit.txn)),
  ]);
  for (const { txn } of commits) answered.delete(txn);
  const rows = [...Array.from(answered.values(), earlierRow), ...recent];
  const start = formatClockTime(fromUs);
  const since = fromUs > 0 && !account ? `from ${start}` : 'from the beginning';
  const missing = account
    ? `Before ${start}, they lack their LSNs and acks.`
    : 'Earlier commits are no longer in memory.';
  return {
    name: 'commits',
    columns: COLUMNS,
    rows,
    link,
    range: `${formatCount(rows.length, 'commit')}, ${since} to ${until}.${fromUs > 0 ? ` ${missing}` : ''}`,
    scenario: scenario.title,
    seed,
  };
}

const clientCells = (commit: Commit | undefined): readonly (number | null)[] =>
  commit ? [commit.beganUs, wholeWaitUs(commit)] : [null, null];

function earlierRow(commit: Commit): ExportedTable['rows'][number] {
  const known: Record<string, number> = { transaction: commit.txn, waitedUs: commit.value };
  return [...COLUMNS.slice(0, -2).map(({ key }) => known[key] ?? null), ...clientCells(commit)];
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
