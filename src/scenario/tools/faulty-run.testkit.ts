import * as fc from 'fast-check';
import type { AuroraEnvelope } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros, millis } from '../../sim/engine/time.ts';
import { DemonstrationRunner } from '../demonstrations/demonstration.testkit.ts';
import { type NodeEvent, toNodeEvents } from './node-events.ts';

/** Faults to inject while clients are writing, and the acts that undo them. */
const ACTS: readonly Act[] = [
  { op: 'crash', target: 'B1' },
  { op: 'restore', target: 'B1' },
  { op: 'crash', target: 'W' },
  { op: 'isolate', target: 'C1', on: true },
  { op: 'isolate', target: 'C1', on: false },
  { op: 'loss', ppm: 200_000 },
  { op: 'duplicate', ppm: 300_000 },
  { op: 'promote', target: null },
  { op: 'crash-zone', az: 'A' },
  { op: 'restore-zone', az: 'A' },
];

/** Generates short runs in which nodes fail and recover, and messages are lost or duplicated. */
export const faultyRunArbitrary: fc.Arbitrary<DemonstrationRunner> = fc
  .record({
    seed: fc.nat(0xffff_ffff),
    acts: fc.array(fc.record({ ms: fc.nat(6), act: fc.constantFrom(...ACTS) }), { maxLength: 6 }),
  })
  .map(({ seed, acts }) => {
    const sorted = acts.toSorted((a, b) => a.ms - b.ms);
    const interventions = sorted.map(({ ms, act }) => ({ at: endOfInstant(millis(ms)), act }));
    return new DemonstrationRunner('busy', { seed, interventions }).runToMs(8);
  });

/** At 1 TB, segments are scattered, and a repair moves a dead node's segments to other nodes. */
export function terabyteRepair(): DemonstrationRunner {
  const acts: readonly Act[] = [
    { op: 'crash', target: 'B6' },
    { op: 'replace', target: 'B6', reason: 'suspected' },
  ];
  const interventions = acts.map((act, k) => ({ at: endOfInstant(millis(k)), act }));
  return new DemonstrationRunner('terabyte', { interventions }).runToMs(100);
}

export const nodeEventsOf = (
  { events, run }: DemonstrationRunner,
  fromUs: Micros = 0,
): readonly NodeEvent[] => [...toNodeEvents(events, run.scenario, fromUs)];

/**
 * Returns a message's destination host according to the network model, or null if the message does
 * not cross the network.
 */
export function destinationHost(
  { timeline }: DemonstrationRunner,
  { from, to }: AuroraEnvelope,
): string | null {
  const { cluster } = timeline.kernel.network;
  const { host } = cluster.placeOf(to);
  return from === 'outside' || host === cluster.placeOf(from).host ? null : host;
}
