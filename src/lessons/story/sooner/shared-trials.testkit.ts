/**
 * Every test that opens this question would simulate the same dozens of failovers again. Under Vitest,
 * `scripts/test/node-hooks.ts` gives the question this module instead of `endings.ts`, so a worker
 * simulates each distinct run once. The tests of `endings.ts` still call it directly.
 */
import { runWithFaults } from './crash-run.ts';
import { simulateTrials as simulateAfresh, type Trial } from './endings.ts';

/** A trial depends only on its run, so the whole run is the key. */
const recordings = new Map<string, { readonly trial: Trial; readonly sliceCount: number }>();

/** Yields as often as the simulation did, so that a test cannot tell whether a trial was shared. */
export const simulateTrials: typeof simulateAfresh = function* (
  baseline,
  faults,
  instantsUs = baseline.instantsUs,
  known = new Map(),
) {
  for (const fromUs of instantsUs.filter((each) => !known.has(each))) {
    const key = JSON.stringify([fromUs, runWithFaults(baseline, faults, fromUs)]);
    let recording = recordings.get(key);
    if (!recording) {
      const found = new Map<number, Trial>();
      const sliceCount = [...simulateAfresh(baseline, faults, [fromUs], found)].length;
      recording = { trial: found.get(fromUs)!, sliceCount };
      recordings.set(key, recording);
    }
    for (let slice = 0; slice < recording.sliceCount; slice++) yield;
    known.set(fromUs, recording.trial);
  }
  return yield* simulateAfresh(baseline, faults, instantsUs, known);
};
