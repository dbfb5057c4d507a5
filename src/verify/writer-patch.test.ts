import { describe, expect, it } from 'vitest';
import { whyActIsNoOp } from '../scenario/acts/preconditions.ts';
import { FAST_DETECTION } from '../sim/aurora/integration/charts-instances.testkit.ts';
import { begin, commit, insert, selectOrders } from '../sim/aurora/integration/faults.testkit.ts';
import {
  actAt,
  idleConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import type { QueryReply } from '../sim/aurora/messages/messages.ts';
import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import { buildClusterView } from '../sim/aurora/view/cluster-view.ts';
import { get } from '../sim/database/sorted-map.ts';
import { findCondition } from '../status/cluster/condition.ts';
import { diagnose } from '../status/cluster/diagnose.ts';
import { attachChecker } from './attach-checker.testkit.ts';

const PATCH: Act = { op: 'patch', target: 'W' };
const IDLE_CONFIG = idleConfig({ detection: FAST_DETECTION });

function createCheckedCluster(config: ClusterConfig, ...acts: readonly Intervention[]) {
  const cluster = new TestCluster(config, acts);
  const replies: QueryReply[] = [];
  attachChecker(cluster);
  cluster.watch(({ envelope }) => envelope.type === 'REPLY' && replies.push(envelope.message));
  const view = () => buildClusterView(cluster.kernel);
  return {
    cluster,
    replies,
    view,
    problems: () => replies.flatMap(({ problem }) => problem ?? []),
    states: () => cluster.notesOf('writer-patch').map(({ state }) => state),
    statusAt(ms: number) {
      const { network } = cluster.runTo(ms).kernel;
      return findCondition(diagnose(view(), network), 'patch')?.phase;
    },
  };
}

describe('patching the writer', () => {
  it('waits for the open transaction, preserves the session, and then runs the held statements', () => {
    const { cluster, replies, problems, states, statusAt } = createCheckedCluster(
      IDLE_CONFIG,
      actAt(
        1,
        sqlAct(101, [
          { kind: 'set-isolation', level: 'read-committed' },
          begin,
          insert([7, 'bell']),
        ]),
      ),
      actAt(20, PATCH),
      actAt(90, sqlAct(101, [commit])),
      actAt(120, sqlAct(101, [selectOrders(7)])),
    );
    expect(statusAt(80)).toBe('waiting');
    expect(statusAt(150)).toBe('restarting');
    expect(replies).toHaveLength(4);
    expect(statusAt(600)).toBe('done');
    expect(states()).toEqual(['waiting', 'restarting', 'done']);
    expect(replies[4]?.result).toMatchObject({ rows: [[7, 'bell']] });
    expect(get(cluster.writer.db.sessions, 101)?.isolation).toBe('read-committed');
    expect([cluster.writer.epoch, problems(), cluster.notesOf('failover')]).toEqual([2, [], []]);
  });

  it('serves as many requests as an unpatched run, without errors', () => {
    const config = testConfig({
      detection: FAST_DETECTION,
      workload: { perSecond: 200, readPermille: 0 },
    });
    const stop = actAt(300, { op: 'workload', workload: { ...config.workload, on: false } });
    const [patched, plain] = [
      createCheckedCluster(config, actAt(50, PATCH), stop),
      createCheckedCluster(config, stop),
    ];
    expect(patched.statusAt(400)).toBe(plain.statusAt(400));
    expect(patched.cluster.notesOf('writer-patch').at(-1)).toMatchObject({
      state: 'done',
      held: 4,
    });
    expect(patched.problems()).toEqual([]);
    expect(patched.replies).toHaveLength(plain.replies.length);
  });

  it('reports a timeout if a transaction stays open, causes no errors, and can be retried', () => {
    const { problems, states, statusAt } = createCheckedCluster(
      IDLE_CONFIG,
      actAt(1, sqlAct(101, [begin, selectOrders(7)])),
      actAt(20, PATCH),
      actAt(5_100, sqlAct(101, [commit])),
      actAt(6_200, PATCH),
    );
    expect(statusAt(5_050)).toBe('given up');
    expect(statusAt(6_100)).toBeUndefined();
    expect(statusAt(6_400)).toBe('done');
    expect([states(), problems()]).toEqual([['waiting', 'given up', 'restarting', 'done'], []]);
  });

  const faults: readonly Act[] = [
    { op: 'crash', target: 'W' },
    { op: 'promote', target: 'R1' },
    { op: 'isolate', target: 'W', on: true },
  ];
  it.each(faults.flatMap((act) => [50, 111, 113].map((ms) => [act.op, ms, act] as const)))(
    'interrupted by %s at %i ms runs a held statement at most once and leaves no client waiting',
    (op, ms, act) => {
      const { cluster, view, states } = createCheckedCluster(
        IDLE_CONFIG,
        actAt(10, PATCH),
        actAt(20, sqlAct(101, [insert([7, 'bell'])], 'cluster')),
        actAt(ms, act),
        actAt(2_600, { op: 'restore', target: 'W' }),
      );
      cluster.runTo(3_600);
      expect(states()).toEqual(['restarting', 'abandoned']);
      // If the writer is isolated, the client gets no reply, so it cannot tell whether a retry is
      // safe.
      expect(cluster.notesOf('commit-returned')).toHaveLength(op === 'isolate' ? 0 : 1);
      expect(view().clients.map(({ waitingSinceUs }) => waitingSinceUs)).toEqual([null]);
    },
  );

  it('is rejected for a replica, or while a patch is in progress', () => {
    const { cluster, view } = createCheckedCluster(IDLE_CONFIG, actAt(10, PATCH));
    expect(whyActIsNoOp(view, PATCH)).toBeNull();
    expect(whyActIsNoOp(view, { op: 'patch', target: 'R1' })).toBe('R1 is not a running writer.');
    cluster.runTo(20);
    expect(whyActIsNoOp(view, PATCH)).toBe('A patch is already in progress.');
  });
});
