/** The strip gives the details of one action. With those of all, its labels would collide. */

import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import type { Stretch } from '../../../analysis/account/clients/experience.ts';
import { type Phase, phasesOf } from '../../../analysis/failover/phases.ts';
import { comparePositions, type Micros, type Position } from '../../../sim/engine/time.ts';

export interface Selection {
  readonly entry: AccountEntry;
  /** When the next action applies. */
  readonly untilUs: Micros;
}

/** Selects the action that is left out, or else the latest one up to the playhead, or else the first. */
export function selectAction(entries: readonly AccountEntry[], at: Position): Selection | null {
  const actions = entries.filter(({ action }) => action);
  const entry =
    actions.find(({ action }) => action?.status === 'chosen') ??
    actions.findLast((each) => comparePositions(each.at, at) <= 0) ??
    actions[0];
  if (!entry) return null;
  // Leaving an action out can change everything after it.
  const next = entry.action?.status === 'chosen' ? null : actions[actions.indexOf(entry) + 1];
  return { entry, untilUs: next?.at.timeUs ?? Infinity };
}

/** Keeps the phases of the failovers during the selected action. Any other is drawn as one outage. */
export function withSelectedPhases(
  { failovers, writes }: Pick<Account, 'failovers' | 'writes'>,
  selection: Selection | null,
): { readonly stretches: readonly Stretch[]; readonly phases: readonly Phase[] } {
  const [fromUs, untilUs] = [selection?.entry.at.timeUs ?? 0, selection?.untilUs ?? Infinity];
  const kept = failovers.filter(
    (each) => each.fromUs < untilUs && (each.isOpen || fromUs <= each.toUs),
  );
  const isKept = (phase: Phase): boolean =>
    kept.some((each) => phase.fromUs <= each.toUs && each.fromUs <= phase.toUs);
  const stretches = writes.map((stretch): Stretch => {
    const { phases, ...whole } = stretch;
    return !selection || !phases || phases.some(isKept) ? stretch : whole;
  });
  return { stretches, phases: phasesOf({ failovers: kept, writes: stretches }) };
}
