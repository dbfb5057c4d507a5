import { describe, expect, it } from 'vitest';
import { arm, disarm, send } from '../effect.ts';
import {
  armTimerA,
  createScriptedKernel,
  respondByType,
  runAndListReceived,
  runEvents,
  timerNamesOf,
} from './kernel.testkit.ts';

describe('a timer', () => {
  it('fires once when due and is then removed', () => {
    const kernel = createScriptedKernel(respondByType({ GO: [armTimerA(5)] }));
    const armed = () => timerNamesOf(kernel.actor('it'));
    kernel.step();
    expect(armed()).toEqual(['a']);
    kernel.step();
    expect(armed()).toEqual([]);
    expect(runAndListReceived(createScriptedKernel(respondByType({ GO: [armTimerA(5)] })))).toEqual(
      ['GO 0', 'A 5'],
    );
  });

  it('leaves the other timers running when it fires or is replaced', () => {
    const timer = (name: string, delayUs: number) => arm(name, delayUs, { type: 'B' });
    const GO = [timer('a', 9), timer('b', 1), timer('c', 9), timer('d', 9), timer('a', 8)];
    const kernel = createScriptedKernel(respondByType({ GO }));
    kernel.step();
    const before = kernel.actor('it');
    kernel.step();
    expect(timerNamesOf(before)).toEqual(['a', 'd', 'c', 'b']);
    expect(timerNamesOf(kernel.actor('it'))).toEqual(['a', 'd', 'c']);
  });

  it('never fires after it is disarmed by name or by wildcard', () => {
    const b = arm('b', 2, { type: 'B' });
    expect(
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [armTimerA(5), b], B: [disarm('a')] })),
      ),
    ).toEqual(['GO 0', 'B 2']);
    expect(
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [armTimerA(5), b], B: [disarm('*')] })),
      ),
    ).toEqual(['GO 0', 'B 2']);
    expect(
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [armTimerA(2), b, disarm('a')] })),
      ),
    ).toEqual(['GO 0', 'B 2']);
    expect(
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [armTimerA(5), b], B: [disarm('x')] })),
      ),
    ).toEqual(['GO 0', 'B 2', 'A 5']);
  });

  it('restarts when it is armed again, and only the latest deadline applies', () => {
    const b = arm('b', 4, { type: 'B' });
    expect(
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [armTimerA(5), b], B: [armTimerA(5)] })),
      ),
    ).toEqual(['GO 0', 'B 4', 'A 9']);
    expect(
      runAndListReceived(createScriptedKernel(respondByType({ GO: [armTimerA(9), armTimerA(5)] }))),
    ).toEqual(['GO 0', 'A 5']);
    expect(
      runAndListReceived(
        createScriptedKernel(
          respondByType({ GO: [armTimerA(3), b], B: [disarm('*'), armTimerA(1)] }),
        ),
      ),
    ).toEqual(['GO 0', 'A 3', 'B 4', 'A 5']);
  });

  it('is not affected when another actor disarms its own timers', () => {
    const kernel = createScriptedKernel((type) =>
      type === 'GO' ? [armTimerA(5), send('other', { type: 'B' })] : [disarm('*')],
    );
    expect(runAndListReceived(kernel)).toEqual(['GO 0', 'A 5']);
  });

  it('is not pending after it is disarmed', () => {
    const kernel = createScriptedKernel(
      respondByType({ GO: [armTimerA(5), arm('b', 2, { type: 'B' })], B: [disarm('a')] }),
    );
    runEvents(kernel, 1);
    expect(kernel.pending.map(({ timer }) => timer).toSorted()).toEqual(['a', 'b']);
    runEvents(kernel, 1);
    expect(kernel.pending).toEqual([]);
    expect(kernel.nextUs()).toBeNull();
  });

  it('accepts a fixed delay, a latency table or a range', () => {
    expect(
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [armTimerA({ table: 'disk' })] })),
      ),
    ).toEqual(['GO 0', 'A 7']);
    const stretched = armTimerA({ table: 'disk', permille: 1_500, extraUs: 100 });
    expect(runAndListReceived(createScriptedKernel(respondByType({ GO: [stretched] })))).toEqual([
      'GO 0',
      'A 110',
    ]);
    const [, fired] = runAndListReceived(
      createScriptedKernel(respondByType({ GO: [armTimerA({ fromUs: 50, toUs: 60 })] })),
    );
    expect(fired).toMatch(/^A 5\d$/);
  });

  it('rejects a fractional or negative delay', () => {
    for (const delay of [0.5, -1, Number.NaN])
      expect(() =>
        runAndListReceived(createScriptedKernel(respondByType({ GO: [armTimerA(delay)] }))),
      ).toThrow('a non-negative integer');
    expect(() =>
      runAndListReceived(
        createScriptedKernel(respondByType({ GO: [send('it', { type: 'A' })] }), [], 1.5),
      ),
    ).toThrow('a non-negative integer');
  });
});
