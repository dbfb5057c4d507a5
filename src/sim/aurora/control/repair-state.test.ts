import { expect, it } from 'vitest';
import { actAt, idleConfig, TestCluster } from '../integration/test-cluster.testkit.ts';
import { getControlPlane } from '../view/view-actors.ts';
import { currentSegmentsOnHost } from './control-hosts.ts';

it('keeps the count of each host’s members through growth and a repair', () => {
  const cluster = new TestCluster(idleConfig(), [
    actAt(1, { op: 'grow' }),
    actAt(100, { op: 'replace', target: 'B2', reason: 'hot' }),
  ]);
  const states = [0, 99, 1_000, 12_000].map(
    (ms) => getControlPlane(cluster.runTo(ms).kernel).context.repair,
  );
  for (const repair of states)
    for (const [host, count] of repair.membersPerHost)
      expect(currentSegmentsOnHost(repair, host), host).toHaveLength(count);
  expect(new Set(states.map(({ membersPerHost }) => [...membersPerHost].join())).size).toBe(4);
});
