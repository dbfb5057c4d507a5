import { expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { play } from './play.testkit.ts';

const FRAME_MS = 20;
/** Shortly before the first read, which applies five records, and before two kinds of merge. */
const BEFORE_US = { read: 256_500, coalescing: 488_500, collection: 1_001_900 };

type Screen = Awaited<ReturnType<typeof play>>;

async function playFrom(timeUs: number): Promise<Screen> {
  const screen = await play([]);
  screen.player.seek(endOfInstant(timeUs));
  screen.player.play();
  return screen;
}

/** Returns the storage nodes of each frame. */
const watch = ({ frames, presenter }: Screen, seconds: number) =>
  Array.from({ length: (seconds * 1_000) / FRAME_MS }, () => {
    frames.advance(FRAME_MS, FRAME_MS);
    return presenter.screen().model.zones.flatMap(({ nodes }) => nodes);
  });

const applying = (shown: ReturnType<typeof watch>) =>
  shown.flat().flatMap(({ rebuild }) => rebuild?.copy?.next?.value ?? []);

it('gives each record of a read the same time, and changes neither the rate nor the run', async () => {
  const screen = await playFrom(BEFORE_US.read);
  const words = applying(watch(screen, 5));
  expect([...new Set(words)]).toEqual(['$15', '$19', '$24', '$30', '$32']);
  for (const word of new Set(words))
    expect((words.filter((each) => each === word).length * FRAME_MS) / 1_000).toBeCloseTo(0.6, 1);
  const { player } = await play([]);
  player.seek(screen.player.position());
  expect([screen.player.hash(), screen.player.rateUs()]).toEqual([player.hash(), player.rateUs()]);
});

it.each(['coalescing', 'collection'] as const)('shows the %s on all six nodes', async (kind) => {
  const shown = watch(await playFrom(BEFORE_US[kind]), 4);
  const isMerging = shown.map((nodes) => nodes.some(({ merge }) => merge));
  expect((isMerging.lastIndexOf(true) - isMerging.indexOf(true)) * FRAME_MS).toBeLessThan(2_600);
  for (let k = 0; k < 6; k++) {
    const merges = shown.flatMap((nodes) => nodes[k]?.merge ?? []);
    expect(merges.length * FRAME_MS).toBeGreaterThan(300);
    expect(merges[0]?.records.at(-1)?.value).toBe(shown.at(-1)?.[k]?.diskValue?.value);
  }
});

it('stops slowing when the reader acts', async () => {
  const screen = await playFrom(BEFORE_US.read);
  expect(applying(watch(screen, 1.5))).not.toEqual([]);
  await screen.click('C2');
  expect(applying(watch(screen, 1)).length).toBeLessThan(4);
});

it('keeps a chosen speed', async () => {
  const screen = await playFrom(BEFORE_US.read);
  screen.player.setRate(500, true);
  expect(applying(watch(screen, 2)).length).toBeLessThan(4);
  expect(screen.player.shownUs()).toBeGreaterThan(BEFORE_US.read + 900);
});

it('does not slow under load', async () => {
  const run = createHomeRun();
  const workload = { ...run.scenario.config.workload, perSecond: 2_000 };
  const screen = await playFrom(BEFORE_US.read);
  await screen.presenter.controls.act({ op: 'workload', workload });
  screen.player.seek(endOfInstant(BEFORE_US.read + 10_000));
  screen.setHooks({ skipsIdleTime: () => false });
  screen.player.play();
  screen.wait(20);
  expect(screen.player.shownUs()).toBeGreaterThan(BEFORE_US.read + 19_900);
});
