import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';

/** Something that the user or a scenario did. Repeats are folded, so it can have several acts. */
export interface RunAction {
  /** Counts from 1, and stays the same when an action is left out. */
  readonly number: number;
  /** The same objects as in the run's `interventions` or `leftOut`. */
  readonly interventions: readonly Intervention[];
  /** Set if the action writes the reader's word, which can follow a burst. */
  readonly word?: string;
  /** Anything but `applied` is the reason why the run lacks the action. */
  readonly status: 'applied' | 'chosen' | 'opposite' | 'inapplicable';
}

/** Returns the machines and segments that an act names. */
export function targetsOf(act: Act): readonly ActorId[] {
  if (act.op === 'partition') return [...act.from, ...act.to];
  if (act.op === 'sql') return [act.endpoint];
  return 'target' in act && act.target !== null ? [act.target] : [];
}
