import { expect, it } from 'vitest';
import {
  advanceMs,
  chooseMenuItem,
  clusterButtons,
  expectEventsListed,
  expectInvariantsHold,
  readCommitCount,
  readView,
  renderWarmedUpRun,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';

async function growVolume(): Promise<void> {
  await selectBySearch('Control plane');
  await chooseMenuItem(/^Control plane/, /^Grow the volume by one group/);
  await advanceMs(100);
}

it('the volume adds a protection group in a new geometry epoch while commits continue', async () => {
  await renderWarmedUpRun();
  const before = readView();
  expect(before.groups).toHaveLength(4);
  expect(clusterButtons(/holds .*group 4/)).toHaveLength(0);
  await growVolume();
  expect(clusterButtons(/holds .*group 4/)).toHaveLength(6);
  await expectEventsListed('geometry epoch', [
    /Group 4 is created with 6 copies, in geometry epoch 2/,
  ]);
  const zones = readView().groups[4]!.segments.map(({ host }) => host.charAt(0));
  expect(zones.toSorted()).toEqual(['A', 'A', 'B', 'B', 'C', 'C']);
  await advanceMs(500);
  expect(readCommitCount()).toBeGreaterThan(before.counters.commits);
  await expectInvariantsHold();
});

it('a volume at its size limit refuses to grow, and commits continue', async () => {
  const config = { maxGroups: 4, workload: { perSecond: 20 } };
  await renderWarmedUpRun({ run: { id: 'first-write', config } });
  await growVolume();
  await expectEventsListed('grow', [/refuses to grow the volume beyond 4 protection groups/]);
  const refused = readView();
  expect(refused.groups).toHaveLength(4);
  await advanceMs(500);
  expect(readCommitCount()).toBeGreaterThan(refused.counters.commits);
  await expectInvariantsHold();
});
