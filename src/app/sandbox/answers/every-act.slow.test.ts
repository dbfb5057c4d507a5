import { expect, it } from 'vitest';
import { DEMONSTRATIONS } from '../../../scenario/demonstrations/demonstrations.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { PRESETS } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { pictureOf } from '../picture.testkit.ts';
import { offeredActs, openSandbox } from './sandbox.testkit.ts';

const HOME = createHomeRun();
const { config } = HOME.scenario;

/** The acts that only a panel or a program sends, and opposites that have nothing to undo. */
const OTHER_ACTS: readonly Act[] = [
  ...[0, 100_000, 1_000_000].flatMap((ppm): Act[] => [
    { op: 'loss', ppm },
    { op: 'duplicate', ppm },
  ]),
  ...[true, false].flatMap((on): Act[] => [
    { op: 'partition', from: ['W'], to: ['A1', 'B1', 'C1'], on },
    { op: 'partition', from: ['A1', 'B1', 'C1'], to: ['W'], on },
    { op: 'workload', workload: { ...config.workload, on } },
  ]),
  { op: 'restore', target: 'A1' },
  { op: 'restore-zone', az: 'C' },
  { op: 'slow', target: 'A1', on: false },
  { op: 'isolate', target: 'A1', on: false },
  { op: 'isolate-zone', az: 'C', on: false },
  { op: 'extended-loss', az: 'C', on: false },
  { op: 'control', on: true },
  { op: 'promote', target: 'W' },
  { op: 'drop-next', target: 'W' },
  { op: 'grow' },
];

it.each([...offeredActs(openSandbox().player.view()), ...OTHER_ACTS])('answers %j', async (act) => {
  const sandbox = openSandbox();
  sandbox.presenter.setOptions({ isHome: true });
  await sandbox.act(act);
  expect
    .soft(pictureOf(sandbox.presenter.screen()).items.some(({ of }) => of === 'subject'))
    .toBe(true);
  for (const us of [0, 2_000, 150_000, 800_000]) {
    await sandbox.wait(us);
    expect.soft(sandbox.problems()).toEqual([]);
    expect(sandbox.presenter.screen().links).toContain('undo');
  }
});

async function actAtRandom(run: Run, seed: number, waitsUs: readonly number[]): Promise<void> {
  const rng = new SeededRng(seed);
  const sandbox = openSandbox(run, endOfInstant(5_000));
  sandbox.presenter.setOptions({ hasTools: true });
  expect.soft(sandbox.problems()).toEqual([]);
  for (let k = 0; k < 8; k++) {
    const acts = [...offeredActs(sandbox.player.view()), ...OTHER_ACTS];
    // Without this bias, too few runs would lose their quorum or their writer.
    const outages = acts.filter((act) =>
      /"(crash|lose|restore|isolate)(-zone)?"(?!.*[ABC][34])/.test(JSON.stringify(act)),
    );
    await sandbox.act(rng.pick(rng.below(2) ? acts : outages)!);
    if (sandbox.caption().id === 'notice.refused') continue;
    expect.soft(sandbox.problems()).toEqual([]);
    await sandbox.wait(rng.pick(waitsUs)!);
    expect.soft(sandbox.problems()).toEqual([]);
  }
}

const VARIANTS: readonly Partial<ClusterConfig>[] = [
  {},
  { hostsPerZone: 2 },
  { groups: 4 },
  { replicas: 0 },
  { quorumModel: '2/3' },
  { mutations: ['three-writes'] },
  { detection: { ...config.detection, on: false } },
  { workload: { ...config.workload, on: false } },
];

it.each(Array.from({ length: 48 }, (_, seed) => seed))(
  'answers random acts, with seed %d',
  (seed) => {
    const scenario = {
      ...HOME.scenario,
      config: { ...config, ...VARIANTS[seed % VARIANTS.length] },
    };
    return actAtRandom({ ...HOME, scenario }, seed, [500, 3_000, 60_000, 150_000, 700_000]);
  },
);

it.each(PRESETS)('answers random acts on $id', (scenario) =>
  actAtRandom({ ...HOME, scenario }, 100 + PRESETS.indexOf(scenario), [500, 3_000]),
);

it.each(DEMONSTRATIONS)('is true of $scenario.id', async ({ at, ...run }) => {
  const sandbox = openSandbox(run, at);
  sandbox.presenter.setOptions({ hasTools: true });
  await sandbox.player.settled();
  await sandbox.wait(1_000);
  expect(sandbox.problems()).toEqual([]);
});
