import type { Run, Scenario } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';

export type Grain = 'event' | 'beat' | 'commit';
export type StepDirection = 1 | -1;

/** What the player is doing, a state of its chart. */
export type PlayerState = 'paused' | 'playing' | 'stepping' | 'seeking';

/**
 * The one object that owns a run in the page: time, playback and interventions. React and the console
 * API use it alike. Nothing here renders; a painter reads `view()` by reference in its own frame.
 */
export interface Player {
  run(): Run;
  position(): Position;
  /** Time as shown: between two events while playing or stepping, never beyond the next event. */
  shownUs(): number;
  /** The furthest position computed so far. */
  edge(): Position;
  state(): PlayerState;
  /** Simulated microseconds per second of the wall clock. */
  rateUs(): number;
  /** Plain data of the current position; the same object until an event changes it. */
  view(): ClusterView;
  /** Events already computed, oldest first; `from`/`to` inclusive, default everything kept. */
  events(from?: Position, to?: Position): readonly AuroraEvent[];
  /** Number of events up to the position. */
  count(): number;
  hash(): string;
  /**
   * Goes elsewhere. What is near is there at once; what takes longer than a slice of a frame goes on
   * frame by frame, in the state `seeking`, and whatever is asked next ends it. The same holds for `step`
   * and for changes of the past: `settled` tells when. A run that is opened up to `endUs` is played that far, and
   * then anew from where it was opened, until somebody changes it.
   */
  open(run: Run, at?: Position, endUs?: Micros | null): void;
  seek(to: Position): void;
  step(grain: Grain, direction: StepDirection): void;
  play(): void;
  pause(): void;
  setRate(rateUs: number): void;
  /** Applies an act at the present position; events after it are recomputed. Returns its sentence, or why it was not done. */
  intervene(act: Act): string;
  /** Takes back the last intervention (or brings it back), keeping the present time. False when there is none. */
  undo(): boolean;
  redo(): boolean;
  canUndo(): boolean;
  canRedo(): boolean;
  /** Called after every change of state, position or run; at most once per animation frame while playing. */
  subscribe(listener: () => void): () => void;
  scenarios(): readonly Scenario[];
}
