import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { emptyPage } from '../../database/pages/page.ts';
import { cachedPages } from '../../database/pages/page-cache.ts';
import { EMPTY_COMMIT_HISTORY } from '../../database/reads/commit-history.ts';
import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { createGroupRouting } from '../access/group-routing.ts';
import type { Intervention } from '../intervention.ts';
import type { RedoStreamMessage, ReplicaAttachResponse } from '../messages/messages.ts';
import { newReplica, type Replica } from '../replica/replica.ts';
import {
  onAttachResponse,
  onRedoApplied,
  onRedoStream,
  type RedoAppliedTimer,
} from '../replica/replica-stream.ts';
import { ENGINE_VERSION, type EngineVersion } from '../settings/engine-version.ts';
import { initialMembership } from '../volume/membership.ts';
import type { LogRecord } from '../volume/record.ts';
import { minReadPoint } from '../writer/min-read-point.ts';
import { actAt, TestCluster, testConfig, testInstanceSettings } from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

const record = (lsn: number, page: number, cpl: boolean): LogRecord => ({
  lsn,
  page,
  cpl,
  group: 0,
  kind: 'data',
  txn: 1,
  delta: {
    kind: 'put-row',
    row: { key: lsn, values: [lsn], txn: 1, undo: null, deleted: false },
  },
  mtr: 1,
  prevVolumeLsn: lsn - 1,
  prevSegmentLsn: lsn - 1,
  prevBlockLsn: 0,
  epoch: 1,
});

/**
 * Three mini-transactions with LSNs {1,2,3}, {4} and {5,6}, alternating between pages 0 and 1. Only
 * page 0 is cached.
 */
const log = [3, 4, 6].flatMap((end, i, ends) => {
  const first = (ends[i - 1] ?? 0) + 1;
  return Array.from({ length: end - first + 1 }, (_, n) =>
    record(first + n, (first + n) % 2, first + n === end),
  );
});
const part = (sequence: number, first: number, last: number, vdl: number): RedoStreamMessage => ({
  type: 'STREAM',
  epoch: 1,
  sequence,
  records: log.slice(first - 1, last),
  vdl,
  vdlAtUs: 0,
  geometry: null,
});
const parts = [
  part(1, 1, 3, 0),
  part(2, 4, 3, 2),
  part(3, 4, 6, 3),
  part(4, 7, 6, 5),
  part(5, 7, 6, 6),
];

const freshReplica = (): Replica =>
  newReplica({
    role: 'replica',
    id: 'R1',
    writer: 'W',
    lsn: 0,
    settings: testInstanceSettings({ cachePages: 16 }),
    warmPages: [emptyPage(0)],
    groups: [
      createGroupRouting(initialMembership({ quorumModel: '4/6', mutations: [] }, 0), 'R1', {
        hostsPerZone: 4,
      }),
    ],
  });

const delivery = <M extends { readonly type: string }>(message: M): Delivery<M> =>
  ({
    type: message.type,
    message,
    from: 'W',
    to: 'R1',
    atUs: 100,
    sentUs: 0,
    random: 0,
  }) as Delivery<M>;
const armed = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.kind === 'arm' ? [effect.timer] : []));

/** Lets the replica finish applying what a rule has made it start on. */
function settled([replica, effects]: RuleResult<Replica>): Replica {
  const timer = effects.find((each) => each.kind === 'arm' && each.timer === 'apply');
  if (timer?.kind !== 'arm') return replica;
  return settled(onRedoApplied(replica, delivery(timer.message as RedoAppliedTimer)));
}

describe('the redo stream at a replica', () => {
  it('is applied in whole mini-transactions, and only up to the VDL received from the writer', () => {
    let replica = freshReplica();
    const steps = parts.map((message) => {
      replica = settled(onRedoStream(replica, delivery(message)));
      return [replica.vdl, replica.applied, replica.skipped];
    });
    // VDLs 2 and 5 fall inside a mini-transaction, so that mini-transaction is not applied yet.
    expect(steps).toEqual([
      [0, 0, 0],
      [0, 0, 0],
      [3, 1, 2],
      [4, 2, 2],
      [6, 3, 3],
    ]);
    expect(cachedPages(replica.cache).map(({ no, lsn }) => [no, lsn])).toEqual([[0, 6]]);
  });

  it('gives the same result when its messages are reordered or duplicated', async () => {
    const inOrder = parts.reduce(
      (replica, m) => settled(onRedoStream(replica, delivery(m))),
      freshReplica(),
    );
    await fc.assert(
      fc.property(fc.shuffledSubarray([...parts, ...parts], { minLength: 10 }), (shuffled) => {
        const replica = shuffled.reduce(
          (r, m) => settled(onRedoStream(r, delivery(m))),
          freshReplica(),
        );
        expect(replica.cache).toEqual(inOrder.cache);
        expect([replica.vdl, replica.sequence, replica.outOfOrder]).toEqual([6, 5, []]);
      }),
    );
  });

  const attachResponse: ReplicaAttachResponse = {
    type: 'ATTACHED',
    epoch: 1,
    ranges: [],
    sequence: 1,
    vdl: 0,
    vdlAtUs: 0,
    tails: [0],
    geometry: { type: 'GEOMETRY', epoch: 1, groups: [] },
    history: EMPTY_COMMIT_HISTORY,
    records: log.slice(0, 3),
  };

  it('continues with the messages that arrived before the attach response', () => {
    const outOfOrder = parts.slice(1, 4);
    const replica = settled(
      onAttachResponse({ ...freshReplica(), outOfOrder }, delivery(attachResponse)),
    );
    expect([replica.sequence, replica.vdl, replica.outOfOrder]).toEqual([4, 4, []]);
  });

  it('starts the gap timer if there is already a gap when the replica attaches', () => {
    const [replica, effects] = onAttachResponse(
      { ...freshReplica(), outOfOrder: parts.slice(3) },
      delivery(attachResponse),
    );
    expect([replica.sequence, replica.outOfOrder.length]).toEqual([1, 2]);
    expect(armed(effects)).toContain('gap');
  });
});

describe('a replica that was partitioned', () => {
  it.each([50, 900, 4_000])('for %i ms reattaches and resumes following the writer', (ms) => {
    const cluster = new TestCluster(testConfig({ replicas: 1, workload: { perSecond: 40 } }), [
      actAt(100, { op: 'isolate', target: 'R1', on: true }),
      actAt(100 + ms, { op: 'isolate', target: 'R1', on: false }),
    ]);
    attachChecker(cluster);
    cluster.runTo(100 + ms);
    expect(cluster.writer.volume.vdl).toBeGreaterThan(cluster.replica('R1').vdl);
    cluster.runTo(1_600 + ms);
    expect(cluster.stateOf('R1')).toBe('following');
    expect(cluster.writer.volume.vdl - cluster.replica('R1').vdl).toBeLessThan(20);
  });

  it('catches up even if the writer has become idle', () => {
    const cluster = new TestCluster(testConfig({ replicas: 1, workload: { perSecond: 40 } }), [
      actAt(100, { op: 'isolate', target: 'R1', on: true }),
      actAt(200, { op: 'workload', workload: { ...testConfig().workload, on: false } }),
      actAt(5_000, { op: 'isolate', target: 'R1', on: false }),
    ]);
    cluster.runTo(8_000);
    expect(cluster.replica('R1').vdl).toBe(cluster.writer.volume.vdl);
  });

  it('holds back garbage collection for at most two seconds', () => {
    const cluster = new TestCluster(testConfig({ replicas: 2, workload: { perSecond: 40 } }), [
      actAt(100, { op: 'isolate', target: 'R1', on: true }),
    ]);
    attachChecker(cluster);
    cluster.runTo(1_500);
    const held = minReadPoint(cluster.writer);
    expect(held).toBeLessThanOrEqual(cluster.replica('R1').vdl);
    cluster.runTo(4_000);
    expect(minReadPoint(cluster.writer)).toBeGreaterThan(held);
  });
});

describe('a slow replica, whose redo stream is always out of order', () => {
  function run(engine: EngineVersion, ...faults: readonly Intervention[]) {
    const workload = { perSecond: 2_000, readPermille: 0 };
    const cluster = new TestCluster(
      testConfig({ engine, replicas: 1, connections: 12, workload }),
      [actAt(5, { op: 'slow', target: 'R1', on: true }), ...faults],
    );
    const timeoutsUs: number[] = [];
    attachChecker(cluster);
    cluster.watch(({ envelope, timeUs }) => {
      if (envelope.type === 'STREAM_GAP') timeoutsUs.push(timeUs);
    });
    return { cluster: cluster.runTo(70), timeoutsUs };
  }

  it('keeps following the writer', () => {
    expect(run(ENGINE_VERSION).timeoutsUs).toEqual([]);
  });

  it('reattaches if a message is really lost', () => {
    const { cluster, timeoutsUs } = run(
      ENGINE_VERSION,
      actAt(20, { op: 'isolate', target: 'R1', on: true }),
      actAt(22, { op: 'isolate', target: 'R1', on: false }),
    );
    expect(timeoutsUs).toHaveLength(1);
    expect(timeoutsUs[0]).toBeLessThan(65_000);
    expect(cluster.runTo(90).stateOf('R1')).toBe('following');
  });

  it('still reattaches for no reason in engine 9', () => {
    const { cluster, timeoutsUs } = run(9);
    expect(timeoutsUs).not.toEqual([]);
    expect(cluster.kernel.hash()).toBe('1c92d6ff82a2a45c');
  });
});
