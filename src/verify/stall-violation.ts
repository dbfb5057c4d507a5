import type { StallError } from '../sim/engine/stall.ts';
import type { Violation } from './invariants/invariant.ts';

/** The value of `Violation.invariant` for a run that stopped making progress. */
export const STALL_VIOLATION_ID = 'stall';

/**
 * Converts a stall to a violation. `completed` is the number of events that ran before the stalled
 * one.
 */
export const stallToViolation = ({ message, at }: StallError, completed: number): Violation => ({
  says: message,
  evidence: {},
  invariant: STALL_VIOLATION_ID,
  title: 'The run stopped making progress',
  at,
  count: completed + 1,
});
