import { expect, it } from 'vitest';
import { groupStatusText } from '../../analysis/wording/group-status.ts';
import {
  actAt,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { HostView, InstanceView } from '../../sim/aurora/view/view.ts';
import { isDownOrDestroyed, isNodeReachable, nodeStatus } from './nodes.ts';

const HOST = { id: 'A1', az: 'A', state: 'up', isolated: false, cutFrom: [], segments: [] };
const host = (overrides: object) => ({ ...HOST, ...overrides }) as unknown as HostView;
const instance = (overrides: object) =>
  ({
    id: 'W',
    role: 'writer',
    state: 'open',
    isolated: false,
    cutFrom: [],
    ...overrides,
  }) as unknown as InstanceView;

it('a node reports the most severe status that applies', () => {
  const worst = { slow: true, isolated: true, dropNext: true, cutFrom: ['W'], patching: true };
  const statuses = [
    host({ ...worst, state: 'lost' }),
    host({ ...worst, state: 'restarting' }),
    host({ ...worst, patching: false, state: 'down' }),
    host({ ...worst, patching: false }),
    host({ slow: true, cutFrom: ['W'] }),
    host({ dropNext: true }),
    instance({ role: 'zombie', isolated: true }),
    instance({ state: 'recovering' }),
    instance({}),
  ].map((node) => nodeStatus(node).name);
  expect(statuses).toEqual([
    'lost',
    'patching',
    'down',
    'isolated',
    'slow',
    'drops next',
    'fenced',
    'recovering',
    'healthy',
  ]);
  expect(nodeStatus(host({}), true).name).toBe('catching up');
});

it('labels use the standard terms', () => {
  const hosts = [host({ state: 'down' }), host({ state: 'lost' }), host({ isolated: true })];
  expect(hosts.map((each) => nodeStatus(each).label)).toEqual(['down', 'destroyed', 'partitioned']);
});

it('a new instance is starting until it has been created, and one that was killed later is restarting', () => {
  const labelsAt = (ms: number, acts: readonly Intervention[]) =>
    buildClusterView(
      new TestCluster(idleConfig({ replicas: 0 }), acts).runTo(ms).kernel,
    ).instances.map((each) => `${each.id} ${nodeStatus(each).label}`);
  const add = actAt(1, { op: 'add-instance', az: 'B' });
  const kill = (target: string) => actAt(10, { op: 'crash', target });
  const restart = (target: string) => actAt(11, { op: 'restore', target });
  const failOver = actAt(11, { op: 'promote', target: null });
  expect(labelsAt(15, [add])).toContain('R1 starting');
  expect(labelsAt(15, [kill('W'), failOver])).toContain('W2 starting');
  expect(labelsAt(15, [kill('W'), restart('W')])).toContain('W restarting');
  expect(labelsAt(15, [add, kill('R1'), restart('R1')])).toContain('R1 starting');
  const quick = actAt(1, { op: 'add-instance', az: 'B', launchUs: 2_000 });
  expect(labelsAt(15, [quick, kill('R1'), restart('R1')])).toContain('R1 restarting');
});

it('a protection group does not say that writes continue while there is no writer', () => {
  const statusAfter = (...acts: readonly Intervention[]) => {
    const view = buildClusterView(new TestCluster(idleConfig(), acts).runTo(2).kernel);
    return groupStatusText(view, view.groups[0]!);
  };
  expect(statusAfter()).toBe('write quorum intact');
  expect(statusAfter(actAt(1, { op: 'crash', target: 'W' }))).toBe(
    'write quorum intact, no writer',
  );
});

it('a partitioned node is running but unreachable', () => {
  const cut = host({ isolated: true });
  expect([isDownOrDestroyed(cut), isNodeReachable(cut), isNodeReachable(host({}))]).toEqual([
    false,
    false,
    true,
  ]);
});
