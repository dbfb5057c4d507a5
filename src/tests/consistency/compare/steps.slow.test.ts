/** Next step leads through a race or a failover to its result, and Previous step retraces it. */
import { expect, it } from 'vitest';
import { nextTask } from '../../../app/clock/next-task.ts';
import { isTimeRunning } from '../../../app/director/traveler.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const MAX_STEPS = 12;
const RACE_STOPS = [0, 1, 2, 3, 4, 5, 6, 7, 8];

function readStop({ player, read }: TwoClusters) {
  const { id, headline } = read().caption;
  return { id, headline, timeUs: player.position().timeUs };
}

async function stepToEnd(view: TwoClusters) {
  const stops = [readStop(view)];
  while (view.mainLabel() === 'Next step' && stops.length <= MAX_STEPS) {
    await view.press();
    stops.push(readStop(view));
  }
  return stops;
}

async function killInRace(victim: string, stop: number): Promise<TwoClusters> {
  const view = await openTwoClusters();
  for (let k = 0; k < stop; k++) await view.press();
  view.click(victim);
  return view;
}

function expectWayBack(view: TwoClusters, stops: readonly ReturnType<typeof readStop>[]): void {
  const earlier = stops.toReversed().slice(1);
  const retraced = earlier.map(() => {
    view.link(/^Previous/)?.run();
    return readStop(view);
  });
  expect(retraced).toEqual(earlier);
}

it.each(RACE_STOPS)('a kill of the primary at stop %i of a race ends on a result', async (stop) => {
  const view = await killInRace('mysqlA', stop);
  const stops = await stepToEnd(view);
  const headlines = stops.map(({ headline }) => headline);
  expect(headlines).toEqual([...new Set(headlines)]);
  expect(headlines.join()).not.toContain('Writes have stopped');
  expect(stops.at(-1)?.id).toMatch(/^compare\.(survival|result-)/);
  expect(view.link(/^Learn why/)).toBeDefined();
  expectWayBack(view, stops);
  expect(await stepToEnd(view)).toEqual(stops);
});

it.each([1, 2, 3])('draws the word that Aurora has kept after a kill at stop %i', async (stop) => {
  const view = await killInRace('mysqlA', stop + 1);
  expect((await stepToEnd(view)).at(-1)?.headline).toMatch(/^Aurora has “hello”/);
  const onNode = sceneItems(view.draw().scene).filter(({ id }) => /^(aurora:)?C2\./.test(id));
  expect(onNode.flatMap((each) => ('text' in each ? each.text : [])).join()).toContain('hello');
});

it.each(
  ['mysqlB', 'A', 'B', 'A1'].flatMap((victim) => [1, 4, 7].map((stop) => [victim, stop] as const)),
)(
  'both databases write at the end of a race with a kill of %s at stop %i',
  async (victim, stop) => {
    const view = await killInRace(victim, stop);
    const stops = await stepToEnd(view);
    expect(stops.at(-1)?.id).not.toMatch(/stopped/);
    expectWayBack(view, stops);
  },
);

it('retraces the steps after a crash during a burst', async () => {
  const view = await openTwoClusters();
  await view.link(/^Crash during/)?.run();
  expectWayBack(view, await stepToEnd(view));
});

it.each(['Pause', 'a dialog'])('%s stops time in “Crash during a burst”', async (cause) => {
  const { player, app, frames, link, read } = await openTwoClusters(undefined, false);
  const wait = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= 100) {
      frames.advance(100, 100);
      await nextTask();
    }
  };
  const startUs = player.shownUs();
  void link(/^Crash during/)?.run();
  while (player.shownUs() === startUs || player.state() === 'seeking') await wait(100);
  expect(isTimeRunning(player)).toBe(true);
  const closeDialog = cause === 'Pause' ? player.pause() : app.director.hold();
  const shownUs = player.shownUs();
  await wait(5_000);
  expect([player.shownUs(), isTimeRunning(player)]).toEqual([shownUs, false]);
  closeDialog?.();
  await wait(10_000);
  expect(!!read().failover.phases.mysql).toBe(cause === 'a dialog');
});

it('holds a step of the race under a dialog, and arrives at a second press', async () => {
  const [view, cutting] = [await openTwoClusters(undefined, false), await openTwoClusters()];
  const { player, app, frames, press } = view;
  for (const each of [view, cutting, view, cutting]) await each.press();
  frames.advance(500, 100);
  const [shownUs, closeDialog] = [player.shownUs(), app.director.hold()];
  frames.advance(5_000, 100);
  closeDialog();
  expect([player.shownUs(), player.state()]).toEqual([shownUs, 'stepping']);
  await press();
  expect(readStop(view)).toEqual(readStop(cutting));
  for (const each of [view, cutting]) each.link(/^Previous/)?.run();
  expect(readStop(view)).toEqual(readStop(cutting));
});

it('arrives at the crash if Next step is pressed during its burst', async () => {
  const [view, cutting] = [await openTwoClusters(undefined, false), await openTwoClusters()];
  await cutting.link(/^Crash during/)?.run();
  const burst = view.link(/^Crash during/)?.run();
  while (!isTimeRunning(view.player)) await nextTask();
  await Promise.all([view.press(), burst]);
  expect(readStop(view)).toEqual(readStop(cutting));
});
