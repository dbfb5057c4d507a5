import { range } from 'd3-array';
import { describe, expect, it, vi } from 'vitest';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { accountFeedOf } from '../account/account-feed.ts';
import { nextTask } from '../clock/next-task.ts';
import { openLesson } from '../lessons/lesson.testkit.ts';
import { COPIED_TALK_FRAGMENT } from '../tours/tour.testkit.ts';
import { lookAheadOf } from './look-ahead.ts';

vi.setConfig({ testTimeout: 300_000 });

/** A press may replay from a keyframe, and recompute a few pages of events. A cold one takes over 30,000. */
const MAX_EVENTS = 5_000;

const { step } = Kernel.prototype;
let simulated = 0;
// A spy would keep every event.
Kernel.prototype.step = function (this: Kernel<never>) {
  simulated++;
  return step.call(this);
};

async function eventsDuring(work: () => unknown): Promise<number> {
  const before = simulated;
  await work();
  return simulated - before;
}

async function open(link: string, reducedMotion = true) {
  const lesson = await openLesson(link, reducedMotion);
  const { app, frames, press } = lesson;
  const feed = accountFeedOf(app.playing);
  feed.state.subscribe(() => {});
  /** Stays on the stop until the look-ahead has nothing left to do. */
  async function read(): Promise<void> {
    const ahead = lookAheadOf(app);
    do {
      frames.advance(1_000);
      await nextTask();
    } while (ahead.status().pending > 0);
  }
  async function go(moment: number): Promise<void> {
    app.links.tours.go(moment - 1);
    await app.links.settled();
    await press(() => {});
    while (app.links.tours.state.getState()?.phase === 'arriving') await press(() => {});
  }
  function account() {
    while (feed.state.getState().isBehind) frames.advance(16);
    return feed.state.getState().account;
  }
  function facts() {
    const { player } = app;
    return {
      hash: player.hash(),
      position: player.position(),
      edge: player.edge(),
      cached: player.cachedRange(),
      view: player.view(),
      landmarks: player.landmarks(),
      lifecycles: player.lifecycles(),
      lostCommits: player.lostCommitCount(),
      events: [1, 9_000, player.count() - 1_500, player.count()].map(player.eventAt),
      account: account(),
    };
  }
  return { ...lesson, read, go, account, facts };
}

describe('in the talk', () => {
  it('reaches each costly moment, forward and back, as a link does but without its events', async () => {
    const warm = await open('#q=talk&m=10');
    const cold = new Map<number, unknown>();
    for (const moment of [...range(11, 19), ...range(17, 9, -1)]) {
      if (!cold.has(moment)) cold.set(moment, (await open(`#q=talk&m=${moment}`)).facts());
      await warm.read();
      expect(lookAheadOf(warm.app).status().held).toBeLessThanOrEqual(8);
      const events = await eventsDuring(async () => {
        await warm.go(moment);
        if (warm.app.questions.question) warm.caption();
        else warm.account();
      });
      expect(events, `moment ${moment}`).toBeLessThan(MAX_EVENTS);
      expect(warm.facts(), `moment ${moment}`).toEqual(cold.get(moment));
    }
  });
});

describe('in a tour under load', () => {
  const copied = (moment: number) => `${COPIED_TALK_FRAGMENT}&m=${moment}`;

  it('ends playback that a slow device cannot keep up with by a short seek', async () => {
    const { app, frames, read, go, facts } = await open(copied(13), false);
    await read();
    // Each frame now has time for only a few events.
    frames.costMs = 4;
    expect(await eventsDuring(() => go(14))).toBeLessThan(app.player.count() / 2);
    frames.costMs = 0;
    const { view, ...cold } = (await open(copied(14))).facts();
    // Playback keeps a view, and so its time, until the next event.
    expect(facts()).toEqual({ ...cold, view: { ...view, timeUs: expect.any(Number) } });
  });

  it('gives an early press the part of the way that is ready', async () => {
    const { app, frames, go, account, facts } = await open(copied(9));
    lookAheadOf(app);
    frames.costMs = 1;
    const start = simulated;
    while (simulated < start + 20_000) frames.advance(16);
    frames.costMs = 0;
    const events = await eventsDuring(() => go(10).then(account));
    expect(events).toBeGreaterThan(MAX_EVENTS);
    expect(events).toBeLessThan(app.player.count() - 20_000);
    expect(facts()).toEqual((await open(copied(10))).facts());
  });

  it('shows nothing of the future on the way to a moment, and follows a kill there', async () => {
    const [warm, cold] = [await open(copied(9)), await open(copied(9))];
    const before = warm.facts();
    await warm.read();
    expect(warm.facts()).toEqual(before);
    const [halfway, later] = [endOfInstant(seconds(40)), endOfInstant(seconds(50))];
    const seek = () => warm.press(() => warm.app.player.seek(halfway));
    expect(await eventsDuring(seek)).toBeLessThan(MAX_EVENTS);
    await cold.press(() => cold.app.player.seek(halfway));
    expect(warm.facts()).toEqual(cold.facts());
    const stepOn = () => warm.press(() => warm.app.player.stepTo(later));
    expect(await eventsDuring(stepOn)).toBeLessThan(MAX_EVENTS);
    await cold.press(() => cold.app.player.stepTo(later));
    for (const { app, press } of [warm, cold]) {
      await press(() => app.player.intervene({ op: 'crash', target: 'R1' }));
      await press(() => app.player.seek(endOfInstant(seconds(56))));
    }
    expect(warm.facts()).toEqual(cold.facts());
  });

  it('simulates nothing in a hidden tab, during playback, or while the user waits for other work', async () => {
    const { app, frames, read } = await open(copied(13));
    const wait = () => eventsDuring(() => frames.advance(3_000));
    await wait();
    const ahead = lookAheadOf(app);
    frames.setVisible(false);
    expect(await wait()).toBe(0);
    app.playing.awaitedWork.add(frames);
    frames.setVisible(true);
    expect(await wait()).toBe(0);
    app.playing.awaitedWork.clear();
    app.player.play();
    const { pending } = ahead.status();
    await wait();
    expect(ahead.status().pending).toBe(pending);
    app.player.pause();
    expect(await eventsDuring(read)).toBeGreaterThan(90_000);
    app.links.leaveTour();
    await read();
    expect(ahead.status().held).toBeLessThanOrEqual(2);
  });
});

it('prepares every step of the story’s failover, and the way back to it', async () => {
  const { app, read, move, caption } = await open('#q=sooner');
  const lesson = () => app.store.getState().lesson;
  while (lesson() === 'sooner') {
    await read();
    await move(1);
  }
  const captions: string[] = [];
  while (lesson() === 'failover') {
    captions.push(caption().id);
    await read();
    expect(await eventsDuring(() => move(1)), captions.at(-1)).toBeLessThan(2 * MAX_EVENTS);
  }
  expect(captions).toContain('faster.opened');
  await read();
  expect(await eventsDuring(() => move(-1))).toBeLessThan(MAX_EVENTS);
  expect(caption().id).toBe('faster.opened');
});

it('prepares each load of the failover’s slider, and its crash', async () => {
  const { app, read, move, caption } = await open('#q=failover');
  await move(1);
  await read();
  for (const step of [2, 3, 0]) {
    expect(await eventsDuring(() => app.questions.setSlider(0, step))).toBeLessThan(MAX_EVENTS);
    expect(caption().id).toBe('faster.load');
    expect(await eventsDuring(() => move(1))).toBeLessThan(2 * MAX_EVENTS);
    expect(caption().id).toBe('faster.wait');
  }
});
