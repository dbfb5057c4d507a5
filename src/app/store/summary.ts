import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { NarrationLine } from '../../sim/aurora/narration/narration-line.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { SuggestedAction } from '../../status/cluster/suggested-actions.ts';
import type { LoopRange } from '../run/playback-bounds.ts';
import type { PlayerState } from '../run/player-interface.ts';
import type { RunBranch, SeekProgress, SkippedRange } from '../run/run-player.ts';
import { type CheckerVerdict, EMPTY_VERDICT } from '../selectors/verdict.ts';
import type { SliceCreator } from './slice.ts';

/** One row of the Events panel: an account, and where it belongs. */
export interface EventListRow extends NarrationLine {
  /** Unique within a run: event number, then row within the event. */
  readonly key: string;
  readonly position: Position;
  readonly count: number;
  /** After the present position: computed before, dimmed. */
  readonly future: boolean;
}

/** A contradiction inside the engine, as the page reports it. */
export interface EngineFault {
  readonly message: string;
  readonly details: string;
}

/** What the cluster does and waits for, as the workbench says it. */
export interface StatusSummary {
  readonly headline: string;
  /** One line more; empty where what happens is worth more. */
  readonly detail: string;
  readonly action: SuggestedAction | null;
  /** Time alone changes how the cluster stands. */
  readonly awaits: boolean;
  /** The machine or zone that everybody waits for; null while nobody has to. */
  readonly awaited: string | null;
}

const EMPTY_STATUS: StatusSummary = {
  headline: '',
  detail: '',
  action: null,
  awaits: false,
  awaited: null,
};

/** What React shows of the player: a copy, at most ten times a second while playing. */
export interface PlayerSummary {
  readonly state: PlayerState;
  readonly position: Position;
  readonly shownUs: number;
  readonly edge: Position;
  readonly rateUs: number;
  /** How many times slower than asked the simulation runs; 1 when it keeps up. */
  readonly slowBy: number;
  /** A long way under way, and how far it has come; null mostly. */
  readonly seeking: SeekProgress | null;
  /** What guided pace skipped last; null when nothing was since time began to run. */
  readonly skipped: SkippedRange | null;
  /** At the very end of a script: playing begins it anew. */
  readonly replays: boolean;
  readonly loop: LoopRange | null;
  readonly count: number;
  readonly view: ClusterView | null;
  readonly scenarioId: string;
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  readonly branches: readonly RunBranch[];
  /** What the cluster does and waits for, and what ends the wait. */
  readonly status: StatusSummary;
  /** What just happened, in a sentence: the last beat at or before the position. */
  readonly caption: string;
  /** What the last step back undid, in a sentence; empty after anything else. */
  readonly undoCaption: string;
  /** The engine contradicted itself: our bug, with what a report needs. */
  readonly fault: EngineFault | null;
  /** Rows around the position that pass the filter, oldest first. */
  readonly eventRows: readonly EventListRow[];
  /** True when rows older than the window were not searched. */
  readonly eventRowsClipped: boolean;
  /** Which rules of the protocol were checked, and which of them this run has broken: in a run without mutations, our bug. */
  readonly checker: CheckerVerdict;
}

export interface SummarySlice {
  readonly summary: PlayerSummary;
  setSummary(summary: PlayerSummary): void;
}

const EMPTY_SUMMARY: PlayerSummary = {
  state: 'paused',
  position: START_POSITION,
  shownUs: 0,
  edge: START_POSITION,
  rateUs: 1_000,
  slowBy: 1,
  seeking: null,
  skipped: null,
  replays: false,
  loop: null,
  count: 0,
  view: null,
  scenarioId: '',
  seed: 0,
  interventions: [],
  branches: [],
  status: EMPTY_STATUS,
  caption: '',
  undoCaption: '',
  fault: null,
  eventRows: [],
  eventRowsClipped: false,
  checker: EMPTY_VERDICT,
};

export const summarySlice: SliceCreator<SummarySlice> = (set) => ({
  summary: EMPTY_SUMMARY,
  setSummary: (summary) => set({ summary }),
});
