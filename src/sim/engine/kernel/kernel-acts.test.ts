import { describe, expect, it } from 'vitest';
import { arm } from '../effect.ts';
import {
  armTimerA,
  createScriptedKernel,
  createToyKernel,
  FAULT_SCHEDULE,
  respondByType,
  runAndListReceived,
  runEvents,
  toyAct,
} from './kernel.testkit.ts';

describe('an intervention', () => {
  const threeTimers = respondByType({
    GO: [armTimerA(5), arm('b', 5, { type: 'B' }), arm('c', 5, { type: 'C' })],
  });
  const kill = (timeUs: number, n: number) => toyAct(timeUs, n, 'KILL', 'it');

  it('runs at exactly its position among the events of a microsecond', () => {
    const at = (n: number) => runAndListReceived(createScriptedKernel(threeTimers, [kill(5, n)]));
    expect(at(0)).toEqual(['GO 0', 'A 5', 'B 5', 'C 5', 'KILL 5']);
    const orderOf = (n: number) =>
      runEvents(createScriptedKernel(threeTimers, [kill(5, n)]), 9).map(
        ({ envelope }) => envelope.type,
      );
    expect(orderOf(0)).toEqual(['GO', 'INTERVENTION', 'A', 'B', 'C', 'KILL']);
    expect(orderOf(1)).toEqual(['GO', 'A', 'INTERVENTION', 'B', 'C', 'KILL']);
    expect(orderOf(2)).toEqual(['GO', 'A', 'B', 'INTERVENTION', 'C', 'KILL']);
    expect(orderOf(3)).toEqual(['GO', 'A', 'B', 'C', 'INTERVENTION', 'KILL']);
    expect(orderOf(99)).toEqual(['GO', 'A', 'B', 'C', 'INTERVENTION', 'KILL']);
  });

  it('keeps its order among other interventions in the same microsecond', () => {
    const kernel = createScriptedKernel(threeTimers, [
      kill(5, 1),
      kill(5, 1),
      kill(5, 1),
      kill(5, 2),
    ]);
    const events = runEvents(kernel, 20);
    expect(events.map(({ envelope, n }) => `${n} ${envelope.type}`)).toEqual([
      '1 GO',
      '1 A',
      '2 INTERVENTION',
      '3 INTERVENTION',
      '4 INTERVENTION',
      '5 INTERVENTION',
      '6 B',
      '7 C',
      '8 KILL',
      '9 KILL',
      '10 KILL',
      '11 KILL',
    ]);
    expect([kernel.applied, kernel.network]).toEqual([4, 4]);
  });

  it('runs at its scheduled time even if no other event is due then or later', () => {
    const kernel = createScriptedKernel(threeTimers, [kill(3, 0), kill(50, 7)]);
    const times = runEvents(kernel, 20).map(({ timeUs, envelope }) => `${timeUs} ${envelope.type}`);
    expect(times).toEqual([
      '0 GO',
      '3 INTERVENTION',
      '3 KILL',
      '5 A',
      '5 B',
      '5 C',
      '50 INTERVENTION',
      '50 KILL',
    ]);
    expect(kernel.nextUs()).toBeNull();
  });

  it('waits for the preceding intervention even if it is scheduled earlier', () => {
    const kernel = createScriptedKernel(threeTimers, [kill(4, 0), kill(2, 0)]);
    const times = runEvents(kernel, 20).map(({ timeUs, envelope }) => `${timeUs} ${envelope.type}`);
    const late = createScriptedKernel(threeTimers, [kill(4, 0), kill(2, 0)]);
    expect(runEvents(late, 2).map(({ timeUs }) => timeUs)).toEqual([0, 4]);
    expect(late.nextUs()).toBe(4);
    expect(times.slice(1, 5)).toEqual(['4 INTERVENTION', '4 INTERVENTION', '4 KILL', '4 KILL']);
  });

  it('is recorded as an event with its own notes', () => {
    const events = runEvents(createToyKernel(FAULT_SCHEDULE), 500);
    const interventions = events.filter(({ envelope }) => envelope.type === 'INTERVENTION');
    expect(interventions.slice(0, 2).map(({ notes, accepted }) => [notes, accepted])).toEqual([
      [[{ type: 'CHOKE' }], true],
      [[{ type: 'KILL' }], true],
    ]);
    expect(interventions[0]?.envelope.message).toEqual({
      type: 'INTERVENTION',
      intervention: FAULT_SCHEDULE[0],
    });
  });
});
