import type { MysqlTimeline } from '../../scenario/comparison/mirrored.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import type { BaselineNoteOf } from '../../sim/mysql/notes.ts';
import type { MysqlInstance } from '../../sim/mysql/server/mysql.ts';
import { INSTANCE_IDS, VOLUME_IDS } from '../../sim/mysql/topology.ts';
import type { FailoverResult, InstanceState, MysqlRecording } from './model.ts';
import { mysqlPile } from './pile.ts';
import { CommitTally, failoverTimes, sampleStates } from './sampler.ts';

const STATUS_BY_CHART_STATE: Readonly<Record<string, InstanceState['status']>> = {
  open: 'open',
  down: 'down',
  booting: 'restarting',
  recovering: 'recovering',
};

/** Simulates a new timeline, in which the standby takes over from the primary. */
export function* recordMysql(
  timeline: MysqlTimeline,
  untilUs: Micros,
): Generator<void, MysqlRecording, void> {
  const world = timeline.kernel;
  const { config } = world.network.setup;
  const memoryOf = (id: string) => world.actor(id)?.context as MysqlInstance | undefined;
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
    for (const note of event.notes) {
      if (note.type === 'recovered') onRecovered(note);
      const isCheckpoint = note.type === 'block-stored' && note.block === 'checkpoint';
      if (isCheckpoint && note.volume === VOLUME_IDS.B && statusOf(INSTANCE_IDS.B) === 'standby')
        checkpointsUs.push(event.timeUs);
    }
  }

  function statusOf(id: string): InstanceState['status'] {
    const state = world.actor(id)?.snapshot.value ?? (id === INSTANCE_IDS.A ? 'open' : '');
    return STATUS_BY_CHART_STATE[String(state)] ?? 'standby';
  }

  function instance(id: string): InstanceState {
    const [status, memory] = [statusOf(id), memoryOf(id)];
    return { id, status, cachedPages: status === 'open' ? (memory?.db.cache.size ?? 0) : 0 };
  }

  const samples = yield* sampleStates(timeline, untilUs, {
    onEvent,
    statusOf,
    state: () => ({
      writer: instance(INSTANCE_IDS.A),
      target: instance(INSTANCE_IDS.B),
      commits: commits.sinceBurst,
      pile: mysqlPile(world, 'B'),
      stalledWrites: memoryOf(INSTANCE_IDS.A)?.stalledSessions.length ?? 0,
      isFlushing: Boolean(memoryOf(INSTANCE_IDS.A)?.flush),
    }),
  });
  const [times, [recovery]] = [failoverTimes(samples), recoveries];
  const result = times && recovery ? { ...times, ...recovery, commits: commits.sinceBurst } : null;
  const recordBytes = 1_700_000;
  return {
    samples,
    burstUs: commits.burstUs,
    result,
    checkpointsUs,
    recordBytes,
    logBytes: config.logCapacity * recordBytes,
    replayBytesPerSecond: 100_000_000,
  };
}
