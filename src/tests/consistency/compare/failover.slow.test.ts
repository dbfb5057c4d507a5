/** Steps through a failover on both systems, and tries “Crash during a burst”. `claims.test.ts` judges the words. */
import { expect, it } from 'vitest';
import { startCrashBurst } from '../../../app/compare-view/failover-controls.ts';
import { undoLastAction } from '../../../app/run/undo-last-action.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { ADD_PAIRED_REPLICA } from '../../../scenario/acts/click-action.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const idOf = (view: TwoClusters) => view.read().caption.id.replace('compare.', '');
const opsOf = ({ player }: TwoClusters) => player.run().interventions.map(({ act }) => act.op);
const textOf = (view: TwoClusters, id: string) =>
  sceneItems(view.draw().scene).flatMap((each) =>
    each.id === id && 'text' in each ? each.text : [],
  )[0];

/** Returns the caption at each stop, from the present one on. */
async function stepToEnd(view: TwoClusters): Promise<string[]> {
  const ids = [idOf(view)];
  while (view.mainLabel() === 'Next step' && ids.length < 10) {
    await view.press();
    ids.push(idOf(view));
  }
  return ids;
}

it('an idle MySQL ties, and the burst then takes the kill’s place', async () => {
  const view = await openTwoClusters();
  view.click('W');
  const stops = await stepToEnd(view);
  expect(stops).toEqual([
    'both-noticing',
    'failover-restarting-restarting',
    expect.stringMatching(/^failover-recovery-/),
    'result-tie',
  ]);
  expect(view.read().caption.detail).toMatch(/nearly idle/);
  expect(view.mainLabel()).toBe('Crash during a burst');
  await view.press();
  expect([opsOf(view), idOf(view), view.player.branches()]).toEqual([
    ['write', 'crash'],
    'both-noticing',
    [],
  ]);
});

it('offers the burst again at the end of a race', async () => {
  const view = await openTwoClusters();
  await view.press();
  expect(view.link(/^Crash during a burst/)).toBeUndefined();
  await stepToEnd(view);
  await view.link(/^Crash during a burst/)!.run();
  expect((await stepToEnd(view)).at(-1)).toBe('result-replay');
});

it('stops at each phase after a burst, forward and back, while the pile drains', async () => {
  const view = await openTwoClusters();
  await view.link(/^Crash during a burst/)!.run();
  const { records } = view.read().model.mysql.backlog!.pile;
  expect(textOf(view, 'mysql:B.disks')).toMatch(/^\d+\sMB of log to replay$/);
  const stops = await stepToEnd(view);
  expect(stops).toEqual([
    'both-noticing',
    'failover-restarting-restarting',
    expect.stringMatching(/^failover-recovery-/),
    'failover-open-recovery',
    'result-replay',
  ]);
  expect(view.link(/^Learn why/)).toBeDefined();
  const piles = [];
  for (const id of stops.slice(0, -1).reverse()) {
    view.link(/^Previous step/)!.run();
    expect(idOf(view)).toBe(id);
    piles.push(view.read().model.mysql.backlog!.pile);
  }
  expect(piles[0]!.replayed).toBeGreaterThan(0);
  expect(piles.at(-1)).toMatchObject({ records, replayed: 0 });
  expect(view.link(/^Previous step/)).toBeUndefined();
});

it('another size replaces the crash, goes on to its result, and is one step of Undo', async () => {
  const view = await openTwoClusters();
  const { app, player } = view;
  await startCrashBurst(app, view.read(), 64);
  await stepToEnd(view);
  const small = view.read().caption;
  expect(small.detail).toMatch(/its writes waited for log space/);
  await startCrashBurst(app, view.read(), 1_000);
  const large = view.read().caption;
  expect([opsOf(view), idOf(view), player.branches()]).toEqual([
    ['write', 'crash'],
    'result-replay',
    [],
  ]);
  expect(large.claim.replayed).toBeGreaterThan(3 * small.claim.replayed!);
  expect(large.claim.commits!.mysql).toBeGreaterThan(2 * small.claim.commits!.mysql!);
  const [run, at] = [player.run(), player.position()];
  undoLastAction(player);
  expect([opsOf(view), idOf(view)]).toEqual([[], 'steady']);
  player.redo();
  expect((await stepToEnd(view)).at(-1)).toBe('result-replay');
  expect(view.read().caption).toEqual(large);
  // A link has no history, and its Undo must also take both acts.
  player.open(run, at);
  expect([view.read().caption, view.read().failover.burst?.logMb]).toEqual([large, 1_000]);
  undoLastAction(player);
  expect(opsOf(view)).toEqual([]);
});

it('after a race and a failover, 1 GB replays more than 256 MB, each at its worst moment', async () => {
  const view = await openTwoClusters();
  await view.press();
  await stepToEnd(view);
  view.wait(seconds(1));
  view.click('W');
  // Here Aurora's clients reconnect after MySQL's.
  expect((await stepToEnd(view)).at(-1)).toBe('result-tie');
  await startCrashBurst(view.app, view.read(), 256);
  await stepToEnd(view);
  const usual = view.read().caption.claim;
  await startCrashBurst(view.app, view.read(), 1_000);
  const large = view.read().caption.claim;
  expect([usual.wasAtPeak, large.wasAtPeak]).toEqual([true, true]);
  expect(large.replayed).toBeGreaterThan(2 * usual.replayed!);
});

it('offers the burst only while both sides have an instance that can take over', async () => {
  const view = await openTwoClusters();
  view.click('R1');
  view.wait(seconds(0.1));
  expect(view.link(/^Crash during/)).toBeUndefined();
});

it('is no race to the replicas, if there are any', async () => {
  const view = await openTwoClusters();
  view.player.executeAct(ADD_PAIRED_REPLICA);
  view.player.seek(endOfInstant(seconds(25)));
  await view.link(/^Crash during a burst/)!.run();
  expect([idOf(view), view.read().replicas?.burst]).toEqual(['both-noticing', null]);
});
