import type { WriteMilestone } from '../../../app/selectors/milestone-position.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { Action, ActionProvider } from '../../../scenario/acts/act-definition.ts';
import { ACTION_PROVIDERS } from '../../../scenario/acts/acts.ts';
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

/** One thing that can be done to what is selected. */
export interface MenuAction {
  readonly id: string;
  readonly group: MenuActionGroup;
  readonly label: string;
  /** The same in two words, where the thing itself is named beside it. */
  readonly shortLabel?: string | undefined;
  readonly keys?: string | undefined;
  /** What it does, in a sentence, where its name does not say it all. */
  readonly description?: string | undefined;
  /** Why it cannot be done now; it stays visible and says so. */
  readonly disabledReason?: string | undefined;
  readonly effect:
    | { readonly act: Act | null }
    | { readonly select: EntityRef }
    | { readonly focusGroup: number }
    | { readonly follow: number }
    | { readonly goTo: WriteMilestone };
}

/** A deed as an action; what is on already is healed by doing it again. */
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

/** By the act that a press does, what gives it its name. */
const ISOLATION_ACTIONS = {
  isolate: togglePartitionAction,
  'isolate-zone': toggleZonePartitionAction,
} as const;

/** What is offered under a name, done to one thing; null where there is nothing to do it to. */
export function findMenuAction(view: ClusterView, actionId: string, id: string): MenuAction | null {
  const provider = ACTION_PROVIDERS.find((each) => each.id === actionId);
  const action = provider?.action(view, id);
  return provider && action ? toMenuAction(provider, action) : null;
}

/** The power button of a machine or a zone: it does what a press does in every picture. */
export function powerMenuAction(view: ClusterView, id: string): MenuAction {
  const op = clickActionFor(view, id).act?.op;
  const defaultAction = findZoneView(view, id) ? killOrRestartZoneAction : killOrRestartAction;
  const createAction =
    op === 'isolate' || op === 'isolate-zone' ? ISOLATION_ACTIONS[op] : defaultAction;
  return toMenuAction({ id: 'power', group: 'Fault' }, createAction(view, id));
}
