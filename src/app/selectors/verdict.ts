import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import { formatClockTime } from '../../text/time.ts';
import type { Violation } from '../../verify/invariants/invariant.ts';

export interface CheckerVerdict {
  /** The number of invariants being checked; 0 until the checker has loaded. */
  readonly invariantCount: number;
  /** The first violation of each invariant, in the order they were found. */
  readonly violations: readonly Violation[];
  /** The position up to which the run has been checked. It may lag behind the playhead. */
  readonly upTo: Position;
  /** True if the run is too long to be checked beyond `upTo`. */
  readonly stopped: boolean;
}

export const EMPTY_VERDICT: CheckerVerdict = {
  invariantCount: 0,
  violations: [],
  upTo: START_POSITION,
  stopped: false,
};

export const noViolationsText = ({ invariantCount, upTo, stopped }: CheckerVerdict): string =>
  stopped
    ? `All ${invariantCount} invariants held up to ${formatClockTime(upTo.timeUs)}, where checking stopped`
    : `All ${invariantCount} invariants hold`;
