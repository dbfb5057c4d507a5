import type { WriteMilestone } from '../../../app/selectors/milestone-position.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { Action, ActionProvider } from '../../../scenario/acts/act-definition.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import {
  togglePartitionAction,
  toggleZonePartitionAction,
} from '../../../scenario/acts/network.ts';
import { killOrRestartAction, killOrRestartZoneAction } from '../../../scenario/acts/power.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findZoneView } from '../../../status/components/zones.ts';

export type MenuActionGroup = 'Fault' | 'Heal' | 'Change' | 'Workload' | 'Inspect';

/** An action offered for the selected entity. */
export interface MenuAction {
  readonly id: string;
  readonly group: MenuActionGroup;
  readonly label: string;
  /** A label of about two words, for places that already show the entity's name. */
  readonly shortLabel?: string | undefined;
  readonly keys?: string | undefined;
  /** A one-sentence explanation, if the label is not enough. */
  readonly description?: string | undefined;
  /**
   * Why the action is currently unavailable. A disabled action stays visible and shows this reason.
   */
  readonly disabledReason?: string | undefined;
  readonly effect:
    | { readonly act: Act | null }
    | { readonly select: EntityRef }
    | { readonly focusGroup: number }
    | { readonly open: string }
    | { readonly follow: number }
    | { readonly goTo: WriteMilestone };
}

/**
 * Converts an `Action` to a `MenuAction`. If the fault is already active, the action reverts it and
 * goes in the 'Heal' group.
 */
export const toMenuAction = (
  { id, group, keys }: Pick<ActionProvider, 'id' | 'group' | 'keys'>,
  { title: label, act, reason, on, shortTitle, description }: Action,
): MenuAction => ({
  id,
  group: on ? 'Heal' : group,
  label,
  shortLabel: shortTitle,
  keys,
  description,
  disabledReason: reason ?? undefined,
  effect: { act },
});

/** The action builder for each act type that partitions or reconnects a node or an AZ. */
const ISOLATION_ACTIONS = {
  isolate: togglePartitionAction,
  'isolate-zone': toggleZonePartitionAction,
} as const;

/**
 * Returns the action for the power button of a node, instance or AZ. It does the same as a click on
 * that entity in a diagram.
 */
export function powerMenuAction(view: ClusterView, id: string): MenuAction {
  const op = clickActionFor(view, id).act?.op;
  const defaultAction = findZoneView(view, id) ? killOrRestartZoneAction : killOrRestartAction;
  const createAction =
    op === 'isolate' || op === 'isolate-zone' ? ISOLATION_ACTIONS[op] : defaultAction;
  return toMenuAction({ id: 'power', group: 'Fault' }, createAction(view, id));
}
