import { expect, it } from 'vitest';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { seconds } from '../../sim/engine/time.ts';
import { createTimeline } from '../open.ts';
import { DEFAULT_RUN, findPreset } from '../presets.ts';

/** Yields every note of the `latency-check` preset's run, with its time. */
function* notesUntil(untilUs: number): Generator<readonly [AuroraNote, number]> {
  const scenario = findPreset('latency-check') ?? DEFAULT_RUN.scenario;
  const timeline = createTimeline({ ...DEFAULT_RUN, scenario });
  for (;;) {
    const event = timeline.stepForward();
    if (event === null || event.timeUs > untilUs) return;
    for (const note of event.notes) yield [note, event.timeUs];
  }
}

/**
 * Returns, in ascending order, the time from each record's mini-transaction to the ack that made
 * the record durable.
 */
function latenciesUs(untilUs: number): readonly number[] {
  const issuedAt = new Map<number, number>();
  const latencies: number[] = [];
  for (const [note, timeUs] of notesUntil(untilUs)) {
    if (note.type === 'mtr-closed') {
      for (const { lsn } of note.records) issuedAt.set(lsn, timeUs);
    }
    if (note.type === 'pgcl') latencies.push(timeUs - (issuedAt.get(note.to) ?? 0));
  }
  return latencies.toSorted((a, b) => a - b);
}

it('commit latency in a healthy cluster matches the sum of its hops', () => {
  const latencies = latenciesUs(seconds(50));
  const at = (permille: number) =>
    latencies[Math.floor((latencies.length * permille) / 1_000)] ?? 0;
  expect(latencies.length).toBeGreaterThan(900);
  // Each pair is a percentile (in thousandths) and its reference latency in microseconds. The
  // references come from 200,000 samples of the same hops, with a 4 of 6 quorum and the writer in
  // AZ A.
  for (const [permille, reference] of [
    [500, 1_030],
    [900, 1_270],
    [990, 1_510],
  ] as const) {
    expect(Math.abs(at(permille) / reference - 1)).toBeLessThan(0.05);
  }
}, 60_000);
