import type { MysqlTimeline } from '../../scenario/compare/mirrored.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import {
  BYTES_PER_MB,
  DEFAULT_LOG_MB,
  REPLAY_BYTES_PER_SECOND,
  redoBytesOf,
} from '../../sim/mysql/config.ts';
import type { BaselineNote, BaselineNoteOf } from '../../sim/mysql/notes.ts';
import { buildRecoveryView, type RecoveryView } from '../../sim/mysql/recovery-view.ts';
import type { MysqlInstance } from '../../sim/mysql/server/mysql.ts';
import { INSTANCE_IDS, VOLUME_IDS } from '../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../sim/mysql/view.ts';
import type { FailoverResult, InstanceState, MysqlRecording, MysqlState } from './model.ts';
import { readMysqlPhases, START_MYSQL_PHASES } from './mysql-phases.ts';
import { mysqlPile } from './pile.ts';
import { CommitTally, failoverTimes, sampleStates } from './sampler.ts';

const STATUS_BY_CHART_STATE: Readonly<Record<string, InstanceState['status']>> = {
  open: 'open',
  down: 'down',
  recovering: 'recovering',
};

/** A log that is too small fills up again within this time. */
const REFILL_US = 40_000;

type Recovery = Pick<FailoverResult, 'lostCommits' | 'replayedRecords' | 'openTransactions'>;

const memoryOf = (world: BaselineKernel, id: string) =>
  world.actor(id)?.context as MysqlInstance | undefined;

function statusOf(world: BaselineKernel, id: string): InstanceState['status'] {
  if (memoryOf(world, id)?.recovery?.isStarting) return 'restarting';
  const state = world.actor(id)?.snapshot.value ?? (id === INSTANCE_IDS.A ? 'open' : '');
  return STATUS_BY_CHART_STATE[String(state)] ?? 'standby';
}

function instanceState(world: BaselineKernel, id: string, view: RecoveryView): InstanceState {
  const status = statusOf(world, id);
  const replayedPages = status === 'recovering' ? view.replayedPages.length : 0;
  const cachedPages = status === 'open' ? (memoryOf(world, id)?.db.cache.size ?? 0) : replayedPages;
  return { id, status, cachedPages };
}

function readState(
  world: BaselineKernel,
  commits: number,
  stalledUs: Micros,
  recovery: Recovery | undefined,
): MysqlState {
  const view = buildRecoveryView(world);
  const writer = instanceState(world, INSTANCE_IDS.A, view);
  const primary = writer.status === 'open' ? memoryOf(world, writer.id) : undefined;
  // The replayed records stay in view, although the recovery's checkpoint removes them from the log.
  const replayed =
    recovery?.replayedRecords ?? memoryOf(world, INSTANCE_IDS.B)?.recovery?.appliedCount ?? 0;
  const storedLsn = view.checkpointLsn + view.pile.length;
  return {
    writer,
    target: instanceState(world, INSTANCE_IDS.B, view),
    commits,
    pile: { ...mysqlPile(view), replayed },
    pendingRecords: primary ? Math.max(0, primary.nextLsn - 1 - storedLsn) : 0,
    stalledWrites: primary?.stalledSessions.length ?? 0,
    keepsFilling: !!primary && (view.isLogFull || world.position.timeUs < stalledUs + REFILL_US),
    isFlushing: view.flushingPages.length > 0,
  };
}

function readRecovery(
  world: BaselineKernel,
  { instance, records, cutOff }: BaselineNoteOf<'recovered'>,
  commits: CommitTally,
): Recovery {
  // The binlog that the recovery has rebuilt lists every commit that it kept.
  const binlog = memoryOf(world, instance)?.binlog.slice(0) ?? [];
  const kept = new Set(binlog.map(({ txn }) => txn));
  const lostCommits = commits.all.filter(({ txn }) => !kept.has(txn)).length;
  return { lostCommits, replayedRecords: records, openTransactions: cutOff };
}

const isStandbyCheckpoint = (note: BaselineNote): boolean =>
  note.type === 'block-stored' && note.block === 'checkpoint' && note.volume === VOLUME_IDS.B;

/**
 * Simulates a new timeline, in which the standby takes over from the primary. It must keep its
 * binlog, as `createComparedTimeline`'s does, because lost commits are looked up there.
 */
export function* recordMysql(
  timeline: MysqlTimeline,
  untilUs: Micros,
): Generator<void, MysqlRecording, void> {
  const world = timeline.kernel;
  const commits = new CommitTally();
  const checkpointsUs: Micros[] = [];
  const recoveries: Recovery[] = [];
  let phases = START_MYSQL_PHASES;
  let stalledUs = -Infinity;

  function onEvent(event: BaselineEvent): void {
    commits.read(event);
    phases = readMysqlPhases(phases, event);
    for (const note of event.notes) {
      if (note.type === 'recovered') recoveries.push(readRecovery(world, note, commits));
      if (note.type === 'log-free') stalledUs = event.timeUs;
      if (isStandbyCheckpoint(note)) checkpointsUs.push(event.timeUs);
    }
  }

  const samples = yield* sampleStates(timeline, untilUs, {
    onEvent,
    statusOf: (id) => statusOf(world, id),
    state: () => readState(world, commits.sinceBurst, stalledUs, recoveries[0]),
  });
  const [times, [recovery]] = [failoverTimes(phases, timeline.position), recoveries];
  const hasStalled = samples.some(({ state }) => state.stalledWrites > 0);
  return {
    samples,
    burstUs: commits.burstUs,
    result:
      times && recovery ? { ...times, ...recovery, commits: commits.sinceBurst, hasStalled } : null,
    checkpointsUs: checkpointsUs.filter((timeUs) => timeUs <= (times?.crashUs ?? Infinity)),
    recordBytes: redoBytesOf(1, world.network.setup.config),
    logBytes: (commits.logMb ?? DEFAULT_LOG_MB) * BYTES_PER_MB,
    replayBytesPerSecond: REPLAY_BYTES_PER_SECOND,
  };
}
