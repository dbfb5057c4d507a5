/** Checks the picture of each entry of the account against the messages that the engine sent. */
import { expect, it } from 'vitest';
import { extraSeeds, FAMILIES } from '../metrics/runs.testkit.ts';
import { playScript } from './played-run.testkit.ts';
import { sweep } from './sweep.testkit.ts';

type Family = keyof typeof FAMILIES;

const SEEDS: Record<Family, readonly number[]> = {
  sandbox: [3, 29],
  scattered: [1],
  terabyte: [1],
  unequal: [1],
  loss: [1, 3],
  ruin: [1],
  fuzzer: [101, 5_005, 5_006, 5_007, 5_008, 5_028],
  replicas: [2, 3, 12],
  application: [1, 2],
  locks: [1, 2],
  busy: [3],
  word: [1, 2],
  crowd: [1, 2, 3],
};

const EXPECTED = [
  ...['legible', 'lane order', 'message', 'cross', 'no cross', 'fits', 'caption', 'own write'],
  ...['acks', 'quorum', 'no quorum', 'durable', 'committed', 'not committed', 'stop'],
  ...['missed', 'missed nothing', 'missed word', 'fetched', 'word committed', 'word survived'],
  ...['word disks', 'headline', 'restart mark', 'quorum claim', 'missed copies', 'later acks'],
  ...['write durable', 'write discarded', 'write survived'],
  ...[
    'own lane',
    'shared lane',
    'nothing unseen',
    'failed read',
    'retry',
    'first read',
    'first fetch',
    'fetch drawn',
  ],
];
/** More than the player caches. */
const LONG_RUN_EVENTS = 50_000;

const runs = (Object.keys(SEEDS) as Family[]).flatMap((family) =>
  [...SEEDS[family], ...extraSeeds()].map((seed) => [family, seed] as const),
);
const counts: Record<string, number> = {};
const totals = { runs: runs.length, checks: 0, maxEvents: 0 };

it.each(runs)('draws only what the engine did in %s run %i', (family, seed) => {
  const played = playScript(FAMILIES[family](seed), family === 'word' ? null : seed % 3);
  const verdicts = [...sweep(played)];
  for (const { kind } of verdicts) counts[kind] = (counts[kind] ?? 0) + 1;
  if (family === 'word') expect(verdicts.map(({ kind }) => kind)).toContain('word disks');
  if (family === 'crowd')
    expect(verdicts.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['retry', 'fetch drawn']),
    );
  totals.checks += verdicts.length;
  totals.maxEvents = Math.max(totals.maxEvents, played.events.length);
  expect(verdicts.flatMap(({ falsehood }) => falsehood ?? [])).toEqual([]);
});

it('has made every kind of check, also beyond the event cache', async ({ annotate }) => {
  await annotate(JSON.stringify({ ...totals, ...counts }));
  expect(EXPECTED.filter((kind) => !counts[kind])).toEqual([]);
  expect(totals.maxEvents).toBeGreaterThan(LONG_RUN_EVENTS);
});
