import type { StallError } from '../sim/engine/stall.ts';
import type { Violation } from './invariants/invariant.ts';

/** What stands in `Violation.invariant` for a run that stopped making progress. */
export const STALL_VIOLATION_ID = 'stall';

/** A stall as a violation. `completed` is the number of events before the one that stalls. */
export const stallToViolation = ({ message, at }: StallError, completed: number): Violation => ({
  says: message,
  evidence: {},
  invariant: STALL_VIOLATION_ID,
  title: 'The run stopped making progress',
  at,
  count: completed + 1,
});
