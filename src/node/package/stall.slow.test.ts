import { expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { scheduleForSeed } from '../../verify/fuzz/batch.ts';
import { open } from './redoscope.ts';

it('throws an error with the seed and link when a run stalls, and stays usable', () => {
  const task = { faults: 'reading', mutations: ['2017-eviction-as-printed'], engine: 6 } as const;
  const { config, seed, interventions } = scheduleForSeed(task, 207);
  const run = open({ scenario: { ...DEFAULT_RUN.scenario, config }, seed, interventions });
  expect(() => run.seek(50_000)).toThrow(
    expect.objectContaining({
      name: 'StalledRunError',
      message: expect.stringContaining('seed 207 stopped making progress at 45.052 ms'),
      link: expect.stringMatching(/^#v1\./),
    }),
  );
  expect(run.position().timeUs).toBe(45_042);
  run.intervene({ op: 'crash', target: 'W' });
  run.seek(50_000);
  expect(run.position().timeUs).toBe(50_000);
});
