import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createToyKernel, FAULT_SCHEDULE, runEvents, toyAct } from './kernel.testkit.ts';

describe('a fork', () => {
  it('produces the same events as the original run, given the same interventions', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 300 }), (before) => {
        const kernel = createToyKernel(FAULT_SCHEDULE.slice(0, 2));
        runEvents(kernel, before);
        const later = FAULT_SCHEDULE.slice(kernel.applied, 2);
        const fork = kernel.fork(later);
        expect(runEvents(fork, 200)).toEqual(runEvents(kernel, 200));
        expect(fork.hash()).toBe(kernel.hash());
      }),
      { numRuns: 30 },
    );
  });

  it('does not affect the original run', () => {
    const kernel = createToyKernel(FAULT_SCHEDULE);
    const control = createToyKernel(FAULT_SCHEDULE);
    runEvents(kernel, 120);
    runEvents(control, 120);
    const at = kernel.position;
    const fork = kernel.fork([toyAct(at.timeUs, at.n, 'KILL', 'W')]);
    for (let turn = 0; turn < 20; turn++) {
      runEvents(fork, 13);
      runEvents(kernel, 7);
      runEvents(control, 7);
      expect(kernel.hash()).toBe(control.hash());
    }
    expect(fork.hash()).not.toBe(kernel.hash());
  });

  it("drops the original run's future interventions", () => {
    const kernel = createToyKernel([
      toyAct(90, 0, 'KILL', 'S1'),
      toyAct(5_000_000, 0, 'KILL', 'S2'),
    ]);
    runEvents(kernel, 100);
    const fork = kernel.fork([]);
    expect(kernel.applied).toBe(1);
    expect(runEvents(fork, 2_000).some(({ timeUs }) => timeUs === 5_000_000)).toBe(false);
    expect(fork.applied).toBe(1);
  });
});
