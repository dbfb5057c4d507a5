/**
 * Draws the first screen, live and at and between the stepper's steps, in runs with destroyed disks,
 * repairs, unequal groups, several connections and up to 15 replicas. The scene's shapes are compared with the engine's
 * actors and events: each square's state, each repair's ends and progress, the hexagon, the waiting
 * commits, the volume map, each page's word, the marks of the reader's word, and each replica's record, wire, share and lag.
 *
 * The sweep takes from the screen only which row and write to look at. It draws paused frames in the
 * light theme at a laptop's size.
 */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { FAMILIES } from './runs.testkit.ts';
import { SQUARE_STATES } from './squares.testkit.ts';
import { sweep } from './sweep.testkit.ts';

const SEEDS = [
  ['home', 'live', range(1, 4)],
  ['home', 'stepped', range(1, 4)],
  ['replicas', 'live', range(1, 5)],
  ['tiles and replicas', 'live', [1, 3]],
  ['rules', 'live', range(4, 7)],
  ['rules', 'stepped', range(4, 7)],
  ['tiles', 'live', range(1, 4)],
  ['tiles', 'stepped', range(1, 4)],
  ['tiles', 'stalled', [4, 5, 103]],
  ['repair', 'live', range(1, 5)],
  ['busy', 'live', range(1, 4)],
  ['busy', 'opened', [1, 2]],
  ['terabyte', 'opened', [1]],
  ['stuck', 'live', [1]],
  ['terabyte', 'live', [1]],
  ['terabyte', 'stepped', [1]],
  ['home', 'word', [1, 2]],
  ['rules', 'word', [4, 5]],
  ['repair', 'word', [1, 2]],
  ['replaced', 'word', [1, 2]],
] as const;

/** `PICTURE_SEEDS=100..119` adds those seeds to every row above. */
const [first = 0, last = -1] = process.env['PICTURE_SEEDS']?.split('..').map(Number) ?? [];
const runs = SEEDS.flatMap(([family, mode, seeds]) =>
  [...seeds, ...range(first, last + 1)].map((seed) => [mode, family, seed] as const),
);

const EXPECTED = [
  ...['live', 'opened group', 'step', 'between steps'],
  ...SQUARE_STATES.map((state) => `square ${state}`),
  ...[
    'repair end',
    'repair progress',
    'writer page',
    'replica page',
    'disk page',
    'reconstructed page',
  ],
  ...['acks', 'replies', 'nodes up', 'number', 'faults', 'quorum'].map((part) => `hexagon ${part}`),
  ...['node', 'hexagon', 'page', 'step', 'client', 'commit'].map((part) => `opened ${part}`),
  ...['group', 'word', 'acks', 'with quorum', 'without quorum'].map((part) => `card ${part}`),
  ...['read wire', 'read share', 'page fetch', 'failed read', 'retried read'],
  ...['replica lag', 'replica count', 'full cluster'],
  ...['durable', 'pending', 'down', 'none'].map((state) => `word mark ${state}`),
  ...['marked word', 'repaired word', 'overwritten word', 'no word mark'],
  ...['line shown', 'line length'],
  ...['columns', 'loss', 'pending', 'durable', 'lit', 'route'].map((part) => `map ${part}`),
  ...['queued', 'applied'].map((state) => `replica record ${state}`),
];
const MIN_PER_KIND = 5;

const counts: Record<string, number> = {};
function count(key: string): void {
  counts[key] = (counts[key] ?? 0) + 1;
}

it.each(runs)(
  'draws only what the engine bears out in %s %s run %i',
  async (mode, family, seed) => {
    const falsehoods: string[] = [];
    for await (const { moment, timeUs, caption, facts } of sweep(FAMILIES[family](seed), mode)) {
      count(moment);
      for (const { kind, of, drawn, allowed } of facts) {
        count(['square', 'replica record', 'word mark'].includes(kind) ? `${kind} ${drawn}` : kind);
        if (!allowed.includes(drawn))
          falsehoods.push(
            `${kind} of ${of} is “${drawn}”, not “${allowed.join('” or “')}” (${moment}, ${caption}, ${timeUs} µs)`,
          );
      }
    }
    expect(falsehoods).toEqual([]);
  },
);

// A judge finds nothing to refute once its shapes have been renamed.
it('has judged every kind of moment and of mark', async ({ annotate }) => {
  await annotate(JSON.stringify(counts));
  expect(EXPECTED.filter((key) => (counts[key] ?? 0) < MIN_PER_KIND)).toEqual([]);
});
