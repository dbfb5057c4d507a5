/**
 * Runs the same workload on Aurora and on mirrored MySQL, and compares their write I/Os and commit
 * latency, as in SIGMOD'17 §3.2 and Table 1.
 *
 * `counterpart.ts` translates a cluster's configuration and acts to MySQL, and `mirrored.ts` builds
 * the MySQL timeline from them. This file measures both runs. `caveats.ts` explains which figures
 * are calibrated and which are results.
 */

import type { AuroraMessage } from '../../sim/aurora/aurora-event.ts';
import { totalRecordBytes } from '../../sim/aurora/volume/record-bytes.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BaselineNote } from '../../sim/mysql/notes.ts';
import { createWorld } from '../open.ts';
import type { Run } from '../run.ts';
import { createMysqlTimeline } from './mirrored.ts';

/**
 * Totals for one kind of write: the number of requests, the I/Os that a volume counts for them, and
 * their size in bytes.
 */
interface WriteStats {
  readonly writes: number;
  readonly ios: number;
  readonly bytes: number;
}

interface SystemStats {
  readonly transactions: number;
  /** The total number of write I/Os that the database instance issued. */
  readonly ios: number;
  readonly iosPerTransaction: number;
  readonly bytesPerTransaction: number;
  readonly byKind: Readonly<Record<string, WriteStats>>;
  /**
   * Write I/Os per transaction that reach a single copy: one MySQL volume, or one segment of each
   * Aurora protection group.
   */
  readonly iosPerTransactionAtOneCopy: number;
  readonly pageReads: number;
  readonly commitUs: Percentiles;
  /** The number of sequential network hops that a commit waits for. */
  readonly synchronousHops: number;
  readonly recoveryUs: readonly Micros[];
}

type Percentiles = Readonly<Record<'p50' | 'p90' | 'p99' | 'p999', Micros>>;

export interface SystemComparison {
  readonly aurora: SystemStats;
  readonly mysql: SystemStats;
}

/** Counters accumulated during a run. */
const newTally = () => ({
  writesByKind: new Map<string, WriteStats>(),
  commitsUs: [] as Micros[],
  recoveryUs: [] as Micros[],
  reads: 0,
});
type Tally = ReturnType<typeof newTally>;

function addWrite({ writesByKind }: Tally, kind: string, ios: number, bytes: number): void {
  const previous = writesByKind.get(kind) ?? { writes: 0, ios: 0, bytes: 0 };
  writesByKind.set(kind, {
    writes: previous.writes + 1,
    ios: previous.ios + ios,
    bytes: previous.bytes + bytes,
  });
}

/**
 * The network I/O measured in the paper, for a write-only load on 100 GB over 30 minutes (SIGMOD'17
 * §3.2, Table 1).
 */
export const PUBLISHED_IO_RESULTS = {
  source: "SIGMOD'17 §3.2",
  aurora: { transactions: 27_378_000, iosPerTransaction: 0.95 },
  mysql: { transactions: 780_000, iosPerTransaction: 7.4 },
} as const;

/** Called with every event of the Aurora run, then with every event of the MySQL run. */
type EventObserver = (event: { readonly count: number; readonly timeUs: Micros }) => void;

/**
 * Runs the same workload and equivalent faults on both systems until `untilUs`, and returns their
 * measurements.
 */
export const compareWithMysql = (
  run: Run,
  untilUs: Micros,
  onEvent?: EventObserver,
): SystemComparison => ({
  aurora: measureAurora(run, untilUs, onEvent),
  mysql: measureMysql(run, untilUs, onEvent),
});

/**
 * Measures Aurora. Each batch is sent to every segment of its protection group, and each send
 * counts as one I/O (SIGMOD'17 §3.2).
 */
function measureAurora(run: Run, untilUs: Micros, onEvent?: EventObserver): SystemStats {
  const tally = newTally();
  for (const event of createWorld(run).runUntil(untilUs)) {
    onEvent?.(event);
    for (const { message } of event.sent) countMessage(tally, message);
    for (const note of event.notes) {
      if (note.type === 'commit-returned') tally.commitsUs.push(note.waitedUs);
      if (note.type === 'volume-opened') tally.recoveryUs.push(note.tookUs);
    }
  }
  return summarizeTally(tally, SEGMENTS_PER_GROUP, AURORA_HOPS);
}

const SEGMENTS_PER_GROUP = 6;
/** One round trip, because a batch is sent to all six segments in parallel. */
const AURORA_HOPS = 2;

function countMessage(tally: Tally, message: AuroraMessage): void {
  if (message.type === 'READ_PAGE') tally.reads++;
  if (message.type === 'WRITE') addWrite(tally, 'redo', 1, totalRecordBytes(message.records));
}

/**
 * Measures mirrored MySQL. Every write reaches all four volumes but counts only once, because the
 * active instance itself writes only to the first volume.
 */
function measureMysql(run: Run, untilUs: Micros, onEvent?: EventObserver): SystemStats {
  const tally = newTally();
  for (const event of createMysqlTimeline(run).kernel.runUntil(untilUs)) {
    onEvent?.(event);
    for (const { message } of event.sent) if (message.type === 'PAGE_READ') tally.reads++;
    for (const note of event.notes) countNote(tally, note);
  }
  return summarizeTally(tally, 1, MYSQL_HOPS);
}

/**
 * The redo log and then the binlog are written in sequence. Each takes six hops, including the
 * acknowledgment.
 */
const MYSQL_HOPS = 12;

function countNote(tally: Tally, note: BaselineNote): void {
  if (note.type === 'write-begun') addWrite(tally, note.block, note.ios, note.bytes);
  if (note.type === 'commit-returned') tally.commitsUs.push(note.waitedUs);
  if (note.type === 'recovered') tally.recoveryUs.push(note.tookUs);
}

function summarizeTally(tally: Tally, copies: number, synchronousHops: number): SystemStats {
  const { writesByKind, commitsUs, recoveryUs, reads } = tally;
  const transactions = commitsUs.length;
  const perTransaction = (total: number): number =>
    transactions === 0 ? 0 : Math.round((total * 1_000) / transactions) / 1_000;
  const all = [...writesByKind.values()];
  const ios = all.reduce((sum, kind) => sum + kind.ios, 0);
  const bytes = all.reduce((sum, kind) => sum + kind.bytes, 0);
  return {
    synchronousHops,
    commitUs: percentilesOf(commitsUs),
    transactions,
    ios,
    iosPerTransaction: perTransaction(ios),
    bytesPerTransaction: perTransaction(bytes),
    byKind: Object.fromEntries(writesByKind),
    iosPerTransactionAtOneCopy: perTransaction(ios / copies),
    pageReads: reads,
    recoveryUs,
  };
}

function percentilesOf(commitsUs: readonly number[]): Percentiles {
  const sorted = commitsUs.toSorted((a, b) => a - b);
  const percentile = (permille: number): Micros =>
    sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * permille) / 1_000))] ?? 0;
  return {
    p50: percentile(500),
    p90: percentile(900),
    p99: percentile(990),
    p999: percentile(999),
  };
}
