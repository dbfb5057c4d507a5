import { expect, it } from 'vitest';
import { withEngine } from '../../scenario/run.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

/** Returns each group's page range and segment IDs. */
const groupLayout = ({ groups }: ClusterView) =>
  groups.map(({ firstPage, lastPage, segments }) => [
    firstPage,
    lastPage,
    ...segments.map(({ id }) => id),
  ]);

it('adds a protection group whenever the newest one is full', async () => {
  const { caption, runToResult, openingDurationMs, player } = await openTestQuestion('growth');
  const groups = (): number => player.view().groups.length;
  expect(openingDurationMs).toBe(0);
  expect(caption().id).toBe('growth.full');
  expect(groups()).toBe(1);
  expect(await runToResult()).toBeLessThan(5_000);
  expect(groups()).toBe(2);
  expect(caption()).toMatchObject({
    id: 'growth.size',
    claim: { groups: 2, volumeLimit: { tib: 256, groups: 26_215 } },
  });
  await runToResult();
  expect(caption()).toMatchObject({
    id: 'growth.updated',
    claim: { writtenGroup: 0, writtenGroups: 1 },
    isAnswered: true,
  });
  for (let clicks = 0; clicks < 3; clicks++) {
    const before = groups();
    expect(await runToResult()).toBeLessThan(6_000);
    expect(groups()).toBeGreaterThanOrEqual(before + 9);
    expect(caption()).toMatchObject({
      id: 'growth.size',
      claim: { groups: groups(), volumeGb: groups() * 10 },
    });
  }
});

it('grows while a node is down', async () => {
  const { runToResult, questions, playUntilPaused, player } = await openTestQuestion('growth');
  await questions.act({ op: 'crash', target: 'B1' });
  playUntilPaused();
  await runToResult();
  expect(player.view().groups).toHaveLength(2);
  expect(player.view().clients.filter(({ waitingSinceUs }) => waitingSinceUs !== null)).toEqual([]);
});

it('in engine 6, waits for six available nodes before growing', async () => {
  const { caption, runToResult, questions, playUntilPaused, player } =
    await openTestQuestion('growth');
  player.open(withEngine(player.run(), 6), player.position());
  await questions.act({ op: 'crash', target: 'B1' });
  playUntilPaused();
  await runToResult();
  expect(caption()).toMatchObject({
    id: 'growth.blocked',
    action: { label: 'Restart B1' },
  });
  expect(await runToResult()).toBeLessThan(5_000);
  expect(player.view().groups).toHaveLength(2);
  await runToResult();
  expect(caption().isAnswered).toBe(true);
});

it.each([1, 2, 3, 4, 5])('shows accurate captions with seed %i', async (seed) => {
  const { caption, runToResult, player } = await openTestQuestion('growth');
  player.open({ ...player.run(), seed }, player.position());
  const before = groupLayout(player.view());
  const [[first = 0, last = 0] = []] = before;
  expect(caption().claim).toMatchObject({ pagesPerGroup: Number(last) - Number(first) + 1 });
  await runToResult();
  expect(caption().id).toBe('growth.size');
  expect(groupLayout(player.view()).slice(0, 1)).toEqual(before);
  expect(player.view().groups[1]?.segments).toHaveLength(6);
  player.undo();
  expect(caption().id).toBe('growth.full');
});

it('can zoom into a single group', async () => {
  const { runToResult, questions, caption } = await openTestQuestion('growth');
  await runToResult();
  await questions.zoom.showGroup(1);
  expect(caption().action?.label).toBe('Back to the question');
});
