import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { Violation } from '../../verify/invariants/invariant.ts';

/** What the checker has to say of the run so far. */
export interface CheckerVerdict {
  /** Invariants that are watched; 0 while the checker has not come yet. */
  readonly invariantCount: number;
  /** The first violation of each invariant, in the order they were found. */
  readonly violations: readonly Violation[];
  /** Set once the run has shown a known fault of the older engine that made it. */
  readonly olderEngineNotice: string | null;
  /** How far it has looked: it follows what is shown, and may lie behind. */
  readonly upTo: Position;
}

export const EMPTY_VERDICT: CheckerVerdict = {
  invariantCount: 0,
  violations: [],
  olderEngineNotice: null,
  upTo: START_POSITION,
};
