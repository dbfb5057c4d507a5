/** Applies random faults to both databases at 10 GB, and checks MySQL's half and the caption's claim against their events. */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { randomAt, randomIntBelow } from '../../../sim/engine/random/keyed-random.ts';
import { openTwoClusters } from './driver.testkit.ts';
import { createJudge } from './judge.testkit.ts';

/** `PICTURE_SEEDS=100..119` adds those seeds. */
const [first = 0, last = -1] = process.env['PICTURE_SEEDS']?.split('..').map(Number) ?? [];
const TARGETS = [
  'mysqlA',
  'R1',
  'ebsA',
  'B2',
  'mysql:A',
  'B',
  'W',
  'mirrorA',
  'ebsB',
  'mysqlB',
  'C1',
];
const KINDS = [
  ...['up', 'down', 'connection', 'primary', 'replayed', 'record', 'no record', 'page', 'durable'],
  ...['block was sent', 'block is drawn', 'redo block', 'binlog block', 'page block', 'hop'],
  ...['commit', 'commit time', 'isStopped', 'logsWithWord', 'waitedUs'],
];
const counts: Record<string, number> = {};

it.each([...range(6), ...range(first, last + 1)])(
  'draws only what MySQL’s events bear out in run %i',
  async (seed) => {
    const view = await openTwoClusters({ ...createHomeRun(), seed });
    const judge = createJudge(view);
    let ordinal = 0;
    const below = (limit: number) => randomIntBelow(randomAt(seed, ordinal++), limit);
    const repeat = <T>(times: number, step: T): T[] => range(times).map(() => step);
    const play = (maxUs: number) => repeat(15, () => view.wait(1 + below(maxUs)));
    const target = TARGETS[seed % TARGETS.length]!;
    const steps = [
      ...play(9_000),
      ...repeat(1 + below(8), view.press),
      () => view.click(target),
      ...play(600),
      () => view.link(/^Skip/)?.run(),
      // The burst would rewind the run, which the judge cannot follow.
      ...repeat(8, () => (view.read().isAtResult ? view.link(/^Race/)?.run() : view.press())),
      () => view.click(below(3) > 0 ? target : TARGETS[below(TARGETS.length)]!),
      ...play(2_000),
      ...play(100_000),
    ];
    const falsehoods: string[] = [];
    for (const step of steps) {
      await step();
      for (const [kind, of, drawn, actual] of [...judge(), ['frame'] as const]) {
        counts[kind] = (counts[kind] ?? 0) + 1;
        if (drawn !== actual)
          falsehoods.push(
            `${kind} of ${of} is ${drawn}, not ${actual}, at ${view.player.shownUs()} µs`,
          );
      }
    }
    expect(falsehoods).toEqual([]);
  },
);

// A judge finds nothing to refute once its shapes have been renamed.
it('has judged every kind of mark', async ({ annotate }) => {
  await annotate(JSON.stringify(counts));
  expect(KINDS.filter((kind) => (counts[kind] ?? 0) < 5)).toEqual([]);
});
