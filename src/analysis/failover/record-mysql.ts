import { pairs, sum } from 'd3-array';
import type { MysqlTimeline } from '../../scenario/comparison/mirrored.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import {
  BYTES_PER_MB,
  DEFAULT_LOG_MB,
  REPLAY_BYTES_PER_SECOND,
  redoBytesOf,
} from '../../sim/mysql/config.ts';
import type { BaselineNoteOf } from '../../sim/mysql/notes.ts';
import { buildRecoveryView } from '../../sim/mysql/recovery-view.ts';
import type { MysqlInstance } from '../../sim/mysql/server/mysql.ts';
import { INSTANCE_IDS, VOLUME_IDS } from '../../sim/mysql/topology.ts';
import type { FailoverResult, InstanceState, MysqlRecording, MysqlState } from './model.ts';
import { readMysqlPhases, START_MYSQL_PHASES } from './mysql-phases.ts';
import { mysqlPile } from './pile.ts';
import { CommitTally, failoverTimes, sampleStates } from './sampler.ts';

const STATUS_BY_CHART_STATE: Readonly<Record<string, InstanceState['status']>> = {
  open: 'open',
  down: 'down',
  recovering: 'recovering',
};

function stalledShareOf(samples: MysqlRecording['samples'], fromUs: Micros, toUs: Micros): number {
  const stalledUs = sum(pairs(samples), ([{ timeUs, state }, next]) =>
    state.stalledWrites > 0 ? next.timeUs - timeUs : 0,
  );
  return stalledUs / (toUs - fromUs);
}

/**
 * Simulates a new timeline, in which the standby takes over from the primary. It must keep its
 * binlog, as `createComparedTimeline`'s does, because lost commits are looked up there.
 */
export function* recordMysql(
  timeline: MysqlTimeline,
  untilUs: Micros,
): Generator<void, MysqlRecording, void> {
  const world = timeline.kernel;
  const { config } = world.network.setup;
  const memoryOf = (id: string) => world.actor(id)?.context as MysqlInstance | undefined;
  let phases = START_MYSQL_PHASES;
  const commits = new CommitTally();
  const checkpointsUs: Micros[] = [];
  const recoveries: Pick<FailoverResult, 'lostCommits' | 'replayedRecords' | 'openTransactions'>[] =
    [];

  function onRecovered({ instance, records, cutOff }: BaselineNoteOf<'recovered'>): void {
    // The binlog that the recovery has rebuilt lists every commit that it kept.
    const kept = new Set(
      memoryOf(instance)
        ?.binlog.slice(0)
        .map(({ txn }) => txn),
    );
    const lostCommits = commits.all.filter(({ txn }) => !kept.has(txn)).length;
    recoveries.push({ lostCommits, replayedRecords: records, openTransactions: cutOff });
  }

  function onEvent(event: BaselineEvent): void {
    commits.read(event);
    phases = readMysqlPhases(phases, event);
    for (const note of event.notes) {
      if (note.type === 'recovered') onRecovered(note);
      const isCheckpoint = note.type === 'block-stored' && note.block === 'checkpoint';
      if (isCheckpoint && note.volume === VOLUME_IDS.B && statusOf(INSTANCE_IDS.B) === 'standby')
        checkpointsUs.push(event.timeUs);
    }
  }

  function statusOf(id: string): InstanceState['status'] {
    if (memoryOf(id)?.recovery?.isStarting) return 'restarting';
    const state = world.actor(id)?.snapshot.value ?? (id === INSTANCE_IDS.A ? 'open' : '');
    return STATUS_BY_CHART_STATE[String(state)] ?? 'standby';
  }

  function instance(id: string): InstanceState {
    const [status, memory] = [statusOf(id), memoryOf(id)];
    return { id, status, cachedPages: status === 'open' ? (memory?.db.cache.size ?? 0) : 0 };
  }

  function state(): MysqlState {
    const view = buildRecoveryView(world);
    const [pile, [recovery]] = [mysqlPile(view), recoveries];
    const primary = memoryOf(INSTANCE_IDS.A);
    // The replayed records stay in view, although the recovery's checkpoint removes them from the log.
    const replayed =
      recovery?.replayedRecords ?? memoryOf(INSTANCE_IDS.B)?.recovery?.appliedCount ?? 0;
    return {
      writer: instance(INSTANCE_IDS.A),
      target: instance(INSTANCE_IDS.B),
      commits: commits.sinceBurst,
      pile: { ...pile, replayed },
      stalledWrites: primary?.stalledSessions.length ?? 0,
      isFlushing: Boolean(primary?.flush),
    };
  }

  const samples = yield* sampleStates(timeline, untilUs, { onEvent, statusOf, state });
  const [times, [recovery]] = [failoverTimes(phases, timeline.position), recoveries];
  const { burstUs, sinceBurst } = commits;
  const result =
    times && recovery
      ? {
          ...times,
          ...recovery,
          commits: sinceBurst,
          stalledShare: stalledShareOf(samples, burstUs ?? 0, times.crashUs),
        }
      : null;
  return {
    samples,
    burstUs,
    result,
    checkpointsUs,
    recordBytes: redoBytesOf(1, config),
    logBytes: (commits.logMb ?? DEFAULT_LOG_MB) * BYTES_PER_MB,
    replayBytesPerSecond: REPLAY_BYTES_PER_SECOND,
  };
}
