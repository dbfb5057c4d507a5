import type { AuroraMessage } from '../../sim/aurora/aurora-event.ts';
import { recordBytes } from '../../sim/aurora/volume/record-bytes.ts';
import type { SystemTypes } from '../../sim/engine/model.ts';
import type { SimEvent } from '../../sim/engine/sim-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import type { BaselineNote } from '../../sim/mysql/notes.ts';
import { createTimeline } from '../open.ts';
import type { Run } from '../run.ts';
import { openMysqlTimeline } from './mirrored.ts';

/** Requests of one kind, what a volume counts for them, and their bytes. */
interface WriteStats {
  readonly writes: number;
  readonly ios: number;
  readonly bytes: number;
}

/** What one of the two systems did with the same work. */
interface SystemStats {
  readonly transactions: number;
  /** Write I/Os that leave the database instance, in all and for each transaction. */
  readonly ios: number;
  readonly iosPerTransaction: number;
  readonly bytesPerTransaction: number;
  readonly byKind: Readonly<Record<string, WriteStats>>;
  /** Of these, how many one storage volume, or one segment of each group, has to take. */
  readonly iosPerTransactionAtOneCopy: number;
  readonly pageReads: number;
  readonly commitUs: Percentiles;
  /** Messages that have to follow one another before a commit is answered. */
  readonly synchronousHops: number;
  readonly recoveryUs: readonly Micros[];
}

interface Percentiles {
  readonly p50: Micros;
  readonly p90: Micros;
  readonly p99: Micros;
  readonly p999: Micros;
}

export interface SystemComparison {
  readonly aurora: SystemStats;
  readonly mysql: SystemStats;
}

/** What is added up while a run goes on. */
interface Tally {
  readonly writesByKind: Map<string, WriteStats>;
  readonly commitsUs: number[];
  readonly recoveryUs: number[];
  reads: number;
}

const newTally = (): Tally => ({
  writesByKind: new Map(),
  commitsUs: [],
  recoveryUs: [],
  reads: 0,
});

function addWrite({ writesByKind }: Tally, kind: string, ios: number, bytes: number): void {
  const previous = writesByKind.get(kind) ?? { writes: 0, ios: 0, bytes: 0 };
  writesByKind.set(kind, {
    writes: previous.writes + 1,
    ios: previous.ios + ios,
    bytes: previous.bytes + bytes,
  });
}

/** Network I/O as measured for the paper: write-only load, 100 GB, 30 minutes (SIGMOD'17 §3.2, Table 1). */
export const PUBLISHED_IO_RESULTS = {
  source: "SIGMOD'17 §3.2",
  aurora: { transactions: 27_378_000, iosPerTransaction: 0.95 },
  mysql: { transactions: 780_000, iosPerTransaction: 7.4 },
} as const;

/** Is shown every event: of Aurora, and then of MySQL from the beginning. */
type EventObserver = (event: { readonly count: number; readonly timeUs: Micros }) => void;

/** Both systems under the same work and the matching faults, until the same time. */
export const compareWithMysql = (
  run: Run,
  untilUs: Micros,
  onEvent?: EventObserver,
): SystemComparison => ({
  aurora: measureAurora(run, untilUs, onEvent),
  mysql: measureMysql(run, untilUs, onEvent),
});

function* stepUntil<S extends SystemTypes>(
  timeline: Timeline<S>,
  untilUs: Micros,
  onEvent?: EventObserver,
): Generator<SimEvent<S>> {
  for (let at = timeline.nextUs(); at !== null && at <= untilUs; at = timeline.nextUs()) {
    const event = timeline.stepForward();
    if (event === null) return;
    onEvent?.(event);
    yield event;
  }
}

/** Every batch goes out once for each member of its group, and each of these is an I/O (SIGMOD'17 §3.2). */
function measureAurora(run: Run, untilUs: Micros, onEvent?: EventObserver): SystemStats {
  const tally = newTally();
  for (const { notes, sent } of stepUntil(createTimeline(run), untilUs, onEvent)) {
    for (const { message } of sent) countMessage(tally, message);
    for (const note of notes) {
      if (note.type === 'commit-returned') tally.commitsUs.push(note.waitedUs);
      if (note.type === 'volume-opened') tally.recoveryUs.push(note.tookUs);
    }
  }
  return summarizeTally(tally, SEGMENTS_PER_GROUP, AURORA_HOPS);
}

const SEGMENTS_PER_GROUP = 6;
/** There and back: the six copies of a batch travel side by side. */
const AURORA_HOPS = 2;

function countMessage(tally: Tally, message: AuroraMessage): void {
  if (message.type === 'READ_PAGE') tally.reads++;
  if (message.type !== 'WRITE') return;
  addWrite(
    tally,
    'redo',
    1,
    message.records.reduce((sum, record) => sum + recordBytes(record), 0),
  );
}

/** Each of the four volumes takes every I/O; all but the first of them are not the instance's own. */
function measureMysql(run: Run, untilUs: Micros, onEvent?: EventObserver): SystemStats {
  const tally = newTally();
  for (const { notes, sent } of stepUntil(openMysqlTimeline(run), untilUs, onEvent)) {
    for (const { message } of sent) if (message.type === 'PAGE_READ') tally.reads++;
    for (const note of notes) countNote(tally, note);
  }
  return summarizeTally(tally, 1, MYSQL_HOPS);
}

/** Redo and then the binary log, each through six hops, the acknowledgement included. */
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
