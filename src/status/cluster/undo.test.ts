import { expect, it } from 'vitest';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { idleConfig, TestCluster } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';

function statusWithUndo(entries: number, isAtLimit: boolean) {
  const { kernel } = new TestCluster(idleConfig()).runTo(10);
  const view = buildClusterView(kernel);
  const undoOverflow = { entries, limit: 1_000, isAtLimit };
  const instances = view.instances.map((each) =>
    each.role === 'writer' ? { ...each, undoOverflow } : each,
  );
  return describeClusterStatus({ ...view, instances }, kernel.network);
}

it('reports undo growth only when it reaches the limit', () => {
  expect(statusWithUndo(500, false)).toBeNull();
  expect(statusWithUndo(992, true)).toMatchObject({
    id: 'cluster.undo-full',
    blocksWrites: true,
  });
});
