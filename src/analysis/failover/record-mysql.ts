import type { MysqlTimeline } from '../../scenario/compare/mirrored.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import { BYTES_PER_MB, DEFAULT_LOG_MB, redoBytesOf } from '../../sim/mysql/config.ts';
import type { BaselineNoteOf } from '../../sim/mysql/notes.ts';
import { buildRecoveryView, type RecoveryView } from '../../sim/mysql/recovery-view.ts';
import { INSTANCE_IDS } from '../../sim/mysql/topology.ts';
import { type BaselineKernel, instanceOf } from '../../sim/mysql/view.ts';
import type {
  FailoverResult,
  InstanceState,
  MysqlRecording,
  MysqlState,
  Recorder,
} from './model.ts';
import { readMysqlPhases, START_MYSQL_PHASES } from './mysql-phases.ts';
import { mysqlPile } from './pile.ts';
import { CommitTally, failoverTimes, sampleStates } from './sampler.ts';

const STATUS_BY_CHART_STATE: Readonly<Record<string, InstanceState['status']>> = {
  open: 'open',
  down: 'down',
  recovering: 'recovering',
};

type Recovery = Pick<FailoverResult, 'lostCommits' | 'replayedRecords'>;

function statusOf(world: BaselineKernel, id: string): InstanceState['status'] {
  if (instanceOf(world, id)?.recovery?.isStarting) return 'restarting';
  const state = world.actor(id)?.snapshot.value ?? (id === INSTANCE_IDS.A ? 'open' : '');
  return STATUS_BY_CHART_STATE[String(state)] ?? 'standby';
}

function instanceState(world: BaselineKernel, id: string, view: RecoveryView): InstanceState {
  const status = statusOf(world, id);
  const replayedPages = status === 'recovering' ? view.replayedPages.length : 0;
  const cachedPages =
    status === 'open' ? (instanceOf(world, id)?.db.cache.size ?? 0) : replayedPages;
  return { id, status, cachedPages };
}

function readState(
  world: BaselineKernel,
  commits: number,
  recovery: Recovery | undefined,
): MysqlState {
  const view = buildRecoveryView(world);
  // The replayed records stay in view, although the recovery's checkpoint removes them from the log.
  const replayed =
    recovery?.replayedRecords ?? instanceOf(world, INSTANCE_IDS.B)?.recovery?.appliedCount ?? 0;
  return {
    writer: instanceState(world, INSTANCE_IDS.A, view),
    target: instanceState(world, INSTANCE_IDS.B, view),
    commits,
    pile: { ...mysqlPile(view), replayed },
    isFlushing: view.flushingPages.length > 0,
  };
}

function readRecovery(
  world: BaselineKernel,
  { instance, records }: BaselineNoteOf<'recovered'>,
  commits: CommitTally,
): Recovery {
  // The binlog that the recovery has rebuilt lists every commit that it kept.
  const binlog = instanceOf(world, instance)?.binlog.slice(0) ?? [];
  const kept = new Set(binlog.map(({ txn }) => txn));
  const lostCommits = commits.all.filter(({ txn }) => !kept.has(txn)).length;
  return { lostCommits, replayedRecords: records };
}

/**
 * Records a new timeline, in which the standby takes over from the primary. It must keep its
 * binlog, as `createComparedTimeline`'s does, because lost commits are looked up there.
 */
export function recordMysql(timeline: MysqlTimeline): Recorder<MysqlRecording> {
  const world = timeline.kernel;
  const commits = new CommitTally();
  const recoveries: Recovery[] = [];
  let phases = START_MYSQL_PHASES;
  let [isCheckpointDue, wasAtPeak] = [false, false];

  function onEvent(event: BaselineEvent): void {
    commits.read(event);
    phases = readMysqlPhases(phases, event);
    if (event.envelope.type === 'CRASH') wasAtPeak = isCheckpointDue;
    isCheckpointDue = instanceOf(world, INSTANCE_IDS.A)?.flush?.remainingWrites === 1;
    for (const note of event.notes)
      if (note.type === 'recovered') recoveries.push(readRecovery(world, note, commits));
  }

  const sampleUntil = sampleStates(timeline, {
    onEvent,
    statusOf: (id) => statusOf(world, id),
    state: () => readState(world, commits.sinceBurst, recoveries[0]),
  });
  return function* (untilUs) {
    const samples = yield* sampleUntil(untilUs);
    const [times, [recovery]] = [failoverTimes(phases, timeline.position), recoveries];
    return {
      samples,
      burstUs: commits.burstUs,
      result: times && recovery ? { ...times, ...recovery, commits: commits.sinceBurst } : null,
      wasAtPeak,
      recordBytes: redoBytesOf(1, world.network.setup.config),
      logBytes: (commits.logMb ?? DEFAULT_LOG_MB) * BYTES_PER_MB,
    };
  };
}
