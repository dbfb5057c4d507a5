import { describe, expect, it } from 'vitest';
import { checkLoopLimit, MAX_EVENTS_PER_INSTANT, StallError } from '../stall.ts';
import {
  armTimerA,
  createScriptedKernel,
  runEvents,
  type ScriptedSystem,
  toyAct,
} from './kernel.testkit.ts';
import type { Kernel } from './kernel.ts';

function stallOf(kernel: Kernel<ScriptedSystem>): StallError {
  try {
    while (kernel.step() !== null);
  } catch (error) {
    if (error instanceof StallError) return error;
    throw error;
  }
  throw new Error('the run ended without a stall');
}

/** Arms a 5 µs timer on GO, and loops forever when the timer fires. */
function loopsOnTimer(type: string) {
  if (type === 'A') for (let steps = 0; ; steps++) checkLoopLimit(steps, 'the rule');
  return type === 'GO' ? [armTimerA(5)] : [];
}

describe('an endless loop inside one event', () => {
  it('is reported with the seed, the position and the actor', () => {
    expect(stallOf(createScriptedKernel(loopsOnTimer))).toMatchObject({
      seed: 1,
      at: { timeUs: 5, n: 1 },
      message:
        'The run with seed 1 stopped making progress at 0.005 ms: the rule is in an endless loop on it.',
    });
  });

  it('leaves the kernel before that event, where it stalls again', () => {
    const kernel = createScriptedKernel(loopsOnTimer);
    runEvents(kernel, 1);
    const before = kernel.save();
    const first = stallOf(kernel);
    expect(kernel.save()).toEqual(before);
    expect(stallOf(kernel).at).toEqual(first.at);
  });

  it('does not block an intervention that is scheduled before the looping event', () => {
    const kernel = createScriptedKernel(loopsOnTimer);
    stallOf(kernel);
    kernel.reschedule([toyAct(2, 0, 'KILL', 'it')]);
    expect(runEvents(kernel, 2).map(({ envelope }) => envelope.type)).toEqual([
      'INTERVENTION',
      'KILL',
    ]);
  });
});

describe('endless events at one instant', () => {
  /**
   * Returns a kernel with a pending timer, as if `n` events had already run in the current
   * microsecond.
   */
  function busyKernel(n: number, delayUs: number): Kernel<ScriptedSystem> {
    const kernel = createScriptedKernel(() => [armTimerA(delayUs)]);
    runEvents(kernel, 1);
    kernel.restore({ ...kernel.save(), position: { timeUs: 0, n } });
    return kernel;
  }

  it('are stopped at the limit', () => {
    const kernel = busyKernel(MAX_EVENTS_PER_INSTANT - 10, 0);
    expect(stallOf(kernel)).toMatchObject({
      at: { timeUs: 0, n: MAX_EVENTS_PER_INSTANT + 1 },
      message: expect.stringContaining('without any simulated time passing'),
    });
    expect(kernel.count).toBe(11);
  });

  it('are not reported if time advances', () => {
    expect(runEvents(busyKernel(MAX_EVENTS_PER_INSTANT, 1), 3)).toHaveLength(3);
  });
});
