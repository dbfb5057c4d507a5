import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { Account } from './account.ts';
import { RunRecording } from './run-recording.ts';

/** Simulates a run from its start. To do that in slices, use a `RunRecording`. */
export function computeAccount(run: Run, until: Position): Account {
  const recording = RunRecording.start(run, createWorld(run));
  recording.advanceTo(until, Number.POSITIVE_INFINITY);
  return recording.accountAt(until);
}
