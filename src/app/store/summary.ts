import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { NarrationLine } from '../../sim/aurora/narration/narration-line.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { RemedyAction } from '../../status/cluster/condition.ts';
import type { LoopRange } from '../run/playback-bounds.ts';
import type { RunBranch } from '../run/run-history.ts';
import type { PlayerState, SkippedRange } from '../run/run-player.ts';
import { type CheckerVerdict, EMPTY_VERDICT } from '../selectors/verdict.ts';
import type { SetState } from './slice.ts';

/** One row of the Events panel: a line of narration and its position in the run. */
export interface EventListRow extends NarrationLine {
  /** Unique within a run. Made of the event number and the row's index within that event. */
  readonly key: string;
  readonly position: Position;
  readonly count: number;
  /** True if the event is after the playhead. Such rows are dimmed. */
  readonly future: boolean;
}

export interface EngineFault {
  readonly message: string;
  readonly details: string;
  /** True if the run has only reached one of its limits, which is no bug. */
  readonly isLimit: boolean;
}

/** The cluster's status, from which the workbench takes its suggested action. */
export interface StatusSummary {
  readonly action: (RemedyAction & { readonly label: string }) | null;
  /** True if the status will change without user action as time advances. */
  readonly isAwaiting: boolean;
  /**
   * The node, instance or Availability Zone that must be restored for writes to resume, or null if
   * there is none.
   */
  readonly awaited: string | null;
}

/**
 * A snapshot of the player's state for React. It is updated at most ten times per second during
 * playback.
 */
export interface PlayerSummary {
  readonly state: PlayerState;
  readonly position: Position;
  readonly shownUs: number;
  readonly edge: Position;
  readonly rateUs: number;
  /**
   * The factor by which playback is slower than the requested rate; 1 when the simulation keeps up.
   */
  readonly slowBy: number;
  /**
   * The idle range that guided pace mode skipped most recently, or null if it has skipped none
   * since playback started.
   */
  readonly skipped: SkippedRange | null;
  readonly loop: LoopRange | null;
  readonly count: number;
  readonly view: ClusterView | null;
  readonly scenarioId: string;
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  readonly branches: readonly RunBranch[];
  readonly status: StatusSummary;
  /** A sentence that describes the last key event at or before the playhead. */
  readonly caption: string;
  /** A sentence that describes what the last backward step undid. Empty after any other command. */
  readonly undoCaption: string;
  /** An internal engine error, with the details needed for a bug report, or null. */
  readonly fault: EngineFault | null;
  /** The event rows near the playhead that match the filter, oldest first. */
  readonly eventRows: readonly EventListRow[];
  /** True if the search for matching rows stopped before the start of the run. */
  readonly eventRowsClipped: boolean;
  /** Returns all the rows of any event of the run. */
  rowsOf(event: AuroraEvent): readonly EventListRow[];
  /**
   * The invariant check results. Unless the run deliberately mutates the protocol, a violation is a
   * simulator bug.
   */
  readonly checker: CheckerVerdict;
}

const EMPTY_SUMMARY: PlayerSummary = {
  state: 'paused',
  position: START_POSITION,
  shownUs: 0,
  edge: START_POSITION,
  rateUs: 1_000,
  slowBy: 1,
  skipped: null,
  loop: null,
  count: 0,
  view: null,
  scenarioId: '',
  seed: 0,
  interventions: [],
  branches: [],
  status: { action: null, isAwaiting: false, awaited: null },
  caption: '',
  undoCaption: '',
  fault: null,
  eventRows: [],
  eventRowsClipped: false,
  rowsOf: () => [],
  checker: EMPTY_VERDICT,
};

export const summarySlice = (set: SetState<{ summary: PlayerSummary }>) => ({
  summary: EMPTY_SUMMARY,
  setSummary: (summary: PlayerSummary) => set({ summary }),
});
