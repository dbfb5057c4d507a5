import type { Act } from '../../sim/aurora/intervention.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { Run } from '../run.ts';

/**
 * The action that a question or a chapter step asks the user to perform. Questions and steps each
 * extend it with their own stop condition.
 */
export interface LessonAction {
  readonly label: string;
  /**
   * The acts to apply, in order, at the current position. Omitted if the action does not change the
   * run.
   */
  readonly acts?: readonly Act[];
}

export const withActs = (run: Run, at: Position, acts: readonly Act[]): Run => ({
  ...run,
  interventions: [...run.interventions, ...acts.map((act) => ({ at, act }))],
});
