/**
 * Writes the reader's word as the app does, and applies faults within microseconds of each stage of
 * that write. After every move, all views must agree with an oracle on what the client knows and what
 * storage holds. Each run ends with a seek back, an Undo, or its link in a new page.
 *
 * The oracle reads the client's replies and the segments' state, and a SELECT on a recovered copy of
 * the run must bear it out. A view may say "lost" only of a confirmed write that is gone, and then
 * must say so.
 */
import { range, rollup } from 'd3-array';
import { expect, it } from 'vitest';
import type { FateVerdict } from './driver.testkit.ts';
import { type Family, sweep, type Variant } from './runs.testkit.ts';
import { VIEWS } from './views.testkit.ts';

/** A seed's remainder by nine is the stage of the write at which the first fault strikes. */
const SEEDS: Record<Family, readonly number[]> = {
  crash: [0, 1, 3, 5, 6, 7],
  race: [0, 4],
  'second failover': [0, 4, 7],
  partition: [9, 21, 16],
  'bad network': [3, 5],
  'no quorum': [2, 5],
  'no writer': [1, 2],
  'destroyed disks': [4, 17, 25],
  repair: [7],
  'unsafe rule': [4, 7, 17],
};
const OTHER_VARIANTS: readonly (readonly [Family, Variant, number])[] = [
  ['crash', 'engine 8', 5],
  ['unsafe rule', 'engine 8', 8],
  ['crash', '1 TB', 4],
  ['destroyed disks', '1 TB', 17],
];

/** `FATE_SEEDS=100..199` adds those seeds to every family. A few of them get another variant. */
const [first = 0, last = -1] = process.env['FATE_SEEDS']?.split('..').map(Number) ?? [];
const variantOf = (seed: number): Variant =>
  seed % 20 === 0 ? '1 TB' : seed % 5 === 0 ? 'engine 8' : '10 GB';

const runs = (Object.keys(SEEDS) as Family[]).flatMap((family) => [
  ...SEEDS[family].map((seed) => [family, '10 GB', seed] as const),
  ...range(first, last + 1).map((seed) => [family, variantOf(seed), seed] as const),
]);

const OUTCOMES = ['durable', 'recovered', 'discarded', 'destroyed'];
/**
 * A client's link loses no message. Its outcome is unknown only if the writer crashed before it had
 * confirmed the write, or if another has opened the volume. Neither leaves it pending or just durable.
 */
const POSSIBLE_FATES = Object.entries({
  waiting: ['unlogged', 'open', 'pending', 'undecided', ...OUTCOMES],
  unknown: ['unlogged', 'open', 'undecided', 'recovered', 'discarded', 'destroyed'],
  committed: OUTCOMES,
  failed: ['unlogged'],
}).flatMap(([client, states]) => states.map((storage) => `${client} ${storage}`));

const verdicts: FateVerdict[] = [];

it.each([...runs, ...OTHER_VARIANTS])(
  'gives the word one fate in all views: %s, %s, run %i',
  async (family, variant, seed) => {
    const found = await sweep(family, variant, seed);
    verdicts.push(...found);
    expect(found.flatMap(({ falsehood }) => falsehood ?? [])).toEqual([]);
  },
);

it('has reached every possible fate, and no other', () => {
  expect(new Set(verdicts.map(({ fate }) => fate))).toEqual(new Set(POSSIBLE_FATES));
});

// If this fails after a rewording, add the new phrase to `judge.testkit.ts`.
it('has judged each view, and a SELECT, on words that are kept and words that are lost', async ({
  annotate,
}) => {
  const counts = rollup(
    verdicts,
    (same) => same.length,
    ({ kind }) => kind,
  );
  await annotate(JSON.stringify(Object.fromEntries(counts)));
  const unjudged = [...Object.keys(VIEWS), 'marks', 'select'].flatMap((kind) =>
    // Metrics gives a fate only to a write that got no answer.
    [
      /recovered/,
      kind === 'metrics' ? /unknown discarded/ : /committed (discarded|destroyed)/,
    ].flatMap((fates) =>
      verdicts.some((each) => each.kind === kind && fates.test(each.fate))
        ? []
        : `${kind} ${fates}`,
    ),
  );
  expect(unjudged).toEqual([]);
});
