import { expect, it } from 'vitest';
import { createWorld } from '../../../scenario/open.ts';
import type { MutationName } from '../../../sim/aurora/settings/mutations.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { fuzzTargetForMutation } from '../../../verify/fuzz/mutation-targets.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { WriteIndex } from '../../writes/write-index.ts';
import { ClientRecorder } from './client-recorder.ts';
import type { ClientExperience } from './experience.ts';
import { experienceOf } from './experience-of.ts';
import { checkAgainstWire, fuzzedRun } from './random-runs.testkit.ts';
import { presetWith, type TimedActs } from './record-clients.testkit.ts';

/** Three seconds on the first screen are about 33 ms, which is less than the time between two writes. */
function clickedRun(seed: number) {
  const rng = new SeededRng(seed);
  const down = new Set<string>();
  const script = Array.from({ length: 20 }, (_, i): TimedActs => {
    const target = rng.pick(['A1', 'A2', 'B1', 'C1', 'R1', i > 15 ? 'W' : 'B2']);
    const op = down.delete(target) ? 'restore' : 'crash';
    if (op === 'crash') down.add(target);
    return [210 + 33 * i, { op, target }];
  });
  return { ...presetWith('one-row', script), seed };
}

it('agrees with the clients’ queries and replies', () => {
  const profiles = [
    'swarm',
    'writer-crash',
    'zone-and-one',
    'application',
    'user-failover',
    'user-forwarding',
  ];
  const results = [
    ...Array.from({ length: 30 }, (_, seed) => clickedRun(seed)),
    ...profiles.flatMap((id) => [1, 2].map((seed) => fuzzedRun(id, seed))),
  ].map(checkAgainstWire);
  expect(results.flatMap(({ contradictions }) => contradictions)).toEqual([]);
  expect(results.every(({ outcomes }) => outcomes.keepsCommits)).toBe(true);
  expect(results.flatMap(({ outages }) => outages).length).toBeGreaterThan(30);
}, 60_000);

it.each([1, 2])('never takes back a verdict, or uses a later event (seed %i)', (seed) => {
  const run = clickedRun(seed);
  const times = run.interventions.map(({ at }) => at.timeUs);
  const world = createWorld(run);
  const moments: [Position, ClientRecorder, ClientExperience][] = [];
  let [recorder, writes] = [new ClientRecorder(), new WriteIndex()];
  for (let event = world.step(); event && event.timeUs < 1e6; event = world.step()) {
    [recorder, writes] = [recorder.copy(), writes.copy()];
    writes.read(event);
    recorder.read(event, world, writes);
    moments.push([event, recorder, experienceOf(recorder, times, event)]);
  }
  const final = checkAgainstWire(run);
  const verdicts = ({ writes }: ClientExperience) =>
    writes
      .filter(({ kind }) => kind !== 'few' && kind !== 'none')
      .map(({ kind, fromUs }) => [kind, fromUs]);
  for (const [until, copy, then] of moments) {
    expect(experienceOf(final.recorder, times, until)).toEqual(then);
    expect(experienceOf(copy, times, { timeUs: 1e6, n: 0 }).outcomes).toEqual(then.outcomes);
    expect(verdicts(final)).toEqual(expect.arrayContaining(verdicts(then)));
  }
});

it.each([
  ['a failover', () => presetWith('one-row', [[300, { op: 'crash', target: 'W' }]])],
  ['an application', () => fuzzedRun('application', 1)],
])('takes the events of %s from any replay', (_, createRun) => {
  const worlds = [createWorld(createRun()), createWorld(createRun())] as const;
  const [single, mixed] = [new ClientRecorder(), new ClientRecorder()];
  const [singleWrites, mixedWrites] = [new WriteIndex(), new WriteIndex()];
  const rng = new SeededRng(1);
  for (let count = 0; count < 5_000; count++) {
    const [first, second] = worlds.map((world) => world.step());
    if (!first || !second) break;
    singleWrites.read(first);
    single.read(first, worlds[0], singleWrites);
    const [event, world] = rng.below(2) === 0 ? [first, worlds[0]] : [second, worlds[1]];
    mixedWrites.read(event);
    mixed.read(event, world, mixedWrites);
  }
  const { position } = worlds[0];
  expect(experienceOf(mixed, [], position)).toEqual(experienceOf(single, [], position));
});

/** Its failovers leave the old writer running, and end within these short runs. */
const FENCING_ENGINE = 12;

it('finds commits that an unfenced writer confirmed beyond the annulled range', () => {
  const { outcomes } = checkAgainstWire(
    fuzzedRun('two-writers', 8, ['epoch-after-recovery-read'], FENCING_ENGINE),
  );
  expect(outcomes.lost).toBeGreaterThan(0);
});

it.each<[MutationName, number, number, 12?]>([
  ['three-writes', 19, 2],
  ['commit-at-four-acks', 6, 1],
  ['no-volume-epoch-check', 1, 2, FENCING_ENGINE],
  ['ack-before-persist', 2, 3],
])('finds the commits that %s loses', (mutation, seed, lost, engine) => {
  const outcomesWith = (...mutations: MutationName[]) =>
    checkAgainstWire(fuzzedRun(fuzzTargetForMutation(mutation).faults, seed, mutations, engine))
      .outcomes;
  expect(outcomesWith(mutation)).toMatchObject({ lost, keepsCommits: false });
  expect(outcomesWith()).toMatchObject({ lost: 0, keepsCommits: true });
});
