/**
 * Applies random faults to volumes of one to 100 protection groups, under every quorum rule. Some
 * runs aim at losing data. After each step, a copy of the run tests the diagnosis, and the English
 * of the sandbox's caption, the lessons' fallback caption and the account's summary.
 *
 * "Writes continue" requires that an INSERT and a record for every group commit within 2 s.
 * "R2 and R3 answer the reads" requires that those two, and no others, answer a burst of reads.
 * Following a suggested remedy must end in a commit. "No commit was lost" requires that, after
 * restarts and a crash, the log has all confirmed redo and a read returns each row's last commit. If
 * no spare node lets the volume reopen, only the log is checked.
 *
 * `planted.slow.test.ts` shows that the sweep refutes a false claim of each kind.
 */
import { range, rollup } from 'd3-array';
import { expect, it } from 'vitest';
import { BLAME_KINDS } from './blame.testkit.ts';
import { CLAIM_KINDS, type ClaimKind } from './read-claims.testkit.ts';
import { FAMILIES } from './runs.testkit.ts';
import { listFalsehoods, sweep, type Verdict } from './sweep.testkit.ts';

type Family = keyof typeof FAMILIES;

/** After each range come the seeds that once exposed a false claim. */
const SEEDS: Record<Family, readonly number[]> = {
  sandbox: [...range(1, 11), 38, 122, 157, 222, 262],
  scattered: [...range(1, 5), 13],
  // One run takes as long as twenty others, so only `CLAIM_SEEDS` adds any.
  terabyte: [],
  unequal: range(1, 4),
  loss: [...range(1, 11), 16, 22, 32, 42, 217],
  ruin: range(1, 5),
  replicas: range(1, 9),
  fuzzer: [
    ...range(5_000, 5_050),
    ...[15, 19, 38, 44, 51, 55, 71, 121, 149, 223, 257, 262, 431, 641, 680, 846, 913, 968, 972],
    ...[218, 286, 488, 1_031, 1_141, 1_267, 1_281, 1_580, 1_744, 1_814, 10_028, 10_094],
  ],
};

/** `CLAIM_SEEDS=100..199` adds those seeds to every family. */
const [first = 0, last = -1] = process.env['CLAIM_SEEDS']?.split('..').map(Number) ?? [];

const COMMON: readonly ClaimKind[] = [
  'can-commit',
  'would-block',
  'stop',
  'copies',
  'reads-work',
  'reads-fail',
  'lost',
  'unrecoverable',
];
const EXPECTED_KINDS: Record<Verdict['source'], readonly Verdict['kind'][]> = {
  diagnosis: [...COMMON, 'readers', 'delayed', 'remedy', 'automatic'],
  sandbox: [...COMMON, 'readers', 'cause', 'delayed', 'wait', 'kept', 'prompt', 'all-counted'],
  lesson: [...COMMON, 'readers', 'cause', 'delayed', 'wait', 'kept'],
  summary: [...COMMON, 'cause', 'wait', 'kept', ...BLAME_KINDS],
};
const MIN_PER_SOURCE = 2;
const MIN_PER_KIND = 25;

const verdicts: Verdict[] = [];
const runs = (Object.keys(SEEDS) as Family[]).flatMap((family) =>
  [...SEEDS[family], ...range(first, last + 1)].map((seed) => [family, seed] as const),
);

it.each(runs)('says only what the engine bears out in %s run %i', async (family, seed) => {
  const found = await sweep(FAMILIES[family](seed));
  verdicts.push(...found);
  expect(listFalsehoods(found)).toEqual([]);
});

// If this fails after a rewording, add the new phrase to `read-claims.testkit.ts`.
it('has found every kind of claim in those runs, from every source that makes it', () => {
  const counts = rollup(
    verdicts,
    (same) => same.length,
    ({ source, kind }) => `${source} ${kind}`,
  );
  const expected = Object.entries(EXPECTED_KINDS).flatMap(([source, kinds]) =>
    kinds.map((kind) => `${source} ${kind}`),
  );
  expect(expected.filter((key) => (counts.get(key) ?? 0) < MIN_PER_SOURCE)).toEqual([]);
  // Only a volume of many groups has a prompt to break one.
  for (const kind of CLAIM_KINDS.filter((each) => each !== 'breaks'))
    expect(verdicts.filter((each) => each.kind === kind).length, kind).toBeGreaterThanOrEqual(
      MIN_PER_KIND,
    );
});
