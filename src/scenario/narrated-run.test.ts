import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import { keyEventKindOf } from '../sim/aurora/narration/key-events.ts';
import { narrateEvent } from '../sim/aurora/narration/narrate.ts';
import type { NarrationLine, NarrationLookups } from '../sim/aurora/narration/narration-line.ts';
import { hostOfSegment, INITIAL_WRITER_ID } from '../sim/aurora/volume/topology.ts';
import { groupOf } from '../sim/database/pages/layout.ts';
import { millis, START_POSITION, endOfInstant as wholeMicrosecond } from '../sim/engine/time.ts';
import { createTimeline } from './open.ts';
import { DEFAULT_RUN, findPreset } from './presets.ts';

const at = (ms: number, act: Act): Intervention => ({ at: wholeMicrosecond(millis(ms)), act });

/** A script that triggers nearly every kind of event. */
const interventions = [
  at(5, { op: 'crash', target: 'B2' }),
  at(8, { op: 'drop-next', target: 'A2' }),
  at(12, { op: 'crash-zone', az: 'C' }),
  at(20, { op: 'slow', target: 'B1', on: true }),
  at(25, { op: 'isolate', target: 'B3', on: true }),
  at(40, { op: 'restore', target: 'B2' }),
  at(45, { op: 'restore-zone', az: 'C' }),
  at(50, { op: 'isolate', target: 'B3', on: false }),
  at(60, { op: 'loss', ppm: 100_000 }),
  at(70, { op: 'read', target: 'R1' }),
  at(70, { op: 'write', count: 5 }),
];

const scenario = findPreset('tiny-cache') ?? DEFAULT_RUN.scenario;
const lookups: NarrationLookups = {
  hostOf: (segment) => hostOfSegment(scenario.config, segment),
  groupOf: (page) => groupOf(scenario.config, page),
  writer: INITIAL_WRITER_ID,
};

function simEvents(): readonly AuroraEvent[] {
  const timeline = createTimeline({ scenario, seed: 1, interventions });
  timeline.seek(wholeMicrosecond(millis(200)));
  return timeline.eventsBetween(START_POSITION, timeline.position);
}

describe('the narration of a run with every kind of fault', () => {
  const events = simEvents();
  const narrations = events.map((event) => narrateEvent(event, lookups));
  const lines: readonly NarrationLine[] = narrations.flat();

  it('has a short, well-formed line for every event', () => {
    expect(narrations.filter((narration) => narration.length === 0)).toEqual([]);
    const malformed = lines.filter(
      ({ sentence }) => sentence.length > 90 || /undefined|NaN/.test(sentence),
    );
    expect(malformed).toEqual([]);
    expect(lines.filter(({ why }) => !why.endsWith('.') || /undefined|NaN/.test(why))).toEqual([]);
  });

  it('marks the same key events that stepping stops at', () => {
    const beats = narrations.map((narration) => narration.some(({ beat }) => beat !== null));
    expect(events.map((event) => keyEventKindOf(event) !== null)).toEqual(beats);
  });

  it('reports exactly one deciding ack each time a PGCL advances', () => {
    const deciding = lines.filter(({ beat, minor }) => beat === 'ack' && !minor);
    const advances = lines.filter(({ beat }) => beat === 'group-durable');
    expect(deciding.length).toBe(advances.length);
    expect(deciding.every(({ sentence }) => sentence.endsWith('write quorum reached'))).toBe(true);
  });
});
