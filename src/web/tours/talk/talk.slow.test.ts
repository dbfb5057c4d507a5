import { describe, expect, it } from 'vitest';
import { createTestApp, type TestApp } from '../../../app/app.testkit.ts';
import { nextTask } from '../../../app/clock/next-task.ts';
import { COPIED_TALK_FRAGMENT } from '../../../app/tours/tour.testkit.ts';
import { momentRouteOf } from '../../../app/url/tour-route.ts';
import { TALK_FRAGMENT } from '../../../scenario/tours/talk.ts';
import { packTour } from '../../../scenario/tours/tour-link.ts';
import { writeTalk } from './script.testkit.ts';

const FRAME_MS = 100;
const MAX_FRAMES = 2_000;

const stateOf = ({ app }: TestApp) => app.links.tours.state.getState()!;

/** Presses a clicker's key. */
function click({ app }: TestApp, direction: 1 | -1): void {
  void app.director.remote(direction);
}

async function nextFrame({ app, frames }: TestApp): Promise<void> {
  await app.links.settled();
  frames.advance(FRAME_MS, FRAME_MS);
  await nextTask();
}

/** Waits until the moment is on screen exactly as it is stored. Returns how many times were played on the way. */
async function arriveAt(test: TestApp, index: number): Promise<number> {
  const { player, playing } = test.app;
  const played = new Set<number>();
  for (let frame = 0; frame === 0 || stateOf(test).phase === 'arriving'; frame++) {
    if (frame > MAX_FRAMES) throw new Error(`moment ${index + 1} does not arrive`);
    await nextFrame(test);
    if (['playing', 'stepping'].includes(player.state())) played.add(player.shownUs());
  }
  expect(stateOf(test)).toMatchObject({ index, phase: 'arrived' });
  expect(momentRouteOf(stateOf(test))).toMatchObject({
    run: player.run(),
    at: player.position(),
    step: playing.stepSelection.getState(),
    ui: { rate: player.rateUs() },
  });
  return played.size;
}

describe('the talk', () => {
  it('is what its script makes of the current engine', async () => {
    const talk = await writeTalk();
    expect(talk.moments.length).toBeLessThanOrEqual(18);
    const packed = packTour(talk);
    await expect(`${JSON.stringify({ packed })}\n`).toMatchFileSnapshot(
      '../../../scenario/prebuilt/talk.json',
    );
  });

  it('plays into each moment, and cuts only to another run', async () => {
    const test = await createTestApp({ hash: TALK_FRAGMENT });
    await arriveAt(test, 0);
    const cuts = [];
    for (let index = 1; index < stateOf(test).tour.moments.length; index++) {
      click(test, 1);
      if ((await arriveAt(test, index)) < 10) cuts.push(stateOf(test).tour.moments[index]?.caption);
    }
    expect(cuts).toEqual([
      expect.stringMatching(/^Under load, MySQL/),
      expect.stringMatching(/^At 1\sTB/),
      expect.stringMatching(/^A disk dies/),
      expect.stringMatching(/^The log is the database/),
    ]);
  });

  it.each([0, 3])('counts every press, %i frames apart, in both directions', async (frames) => {
    const test = await createTestApp({ hash: TALK_FRAGMENT });
    const last = stateOf(test).tour.moments.length - 1;
    for (const direction of [1, -1] as const) {
      for (let presses = 0; presses < last; presses++) {
        click(test, direction);
        for (let frame = 0; frame < frames; frame++) await nextFrame(test);
      }
      await arriveAt(test, direction === 1 ? last : 0);
    }
  });

  it('leaves a copy of an earlier talk its own moments', async () => {
    const test = await createTestApp({ hash: COPIED_TALK_FRAGMENT, reducedMotion: true });
    const { moments } = stateOf(test).tour;
    expect(moments).toHaveLength(15);
    expect(moments[8]?.caption).toMatch(/^Heal: the old writer returns/);
    for (const index of moments.keys()) {
      await arriveAt(test, index);
      click(test, 1);
    }
  });

  it('names its moment in the address, and keeps what the lecturer did there', async () => {
    const test = await createTestApp({ hash: `${TALK_FRAGMENT}&m=3` });
    await arriveAt(test, 2);
    test.app.player.executeAct({ op: 'crash', target: 'A1' });
    const hash = test.app.player.hash();
    const reloaded = await test.reload();
    expect(reloaded.address.hash).toMatch(/^#q=talk&m=3&own=/);
    expect(reloaded.app.player.hash()).toBe(hash);
  });
});
