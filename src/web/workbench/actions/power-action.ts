import type { WriteMilestone } from '../../../app/reading/moment-of.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ActionProvider, Deed } from '../../../scenario/acts/act-kind.ts';
import { ACTION_PROVIDERS } from '../../../scenario/acts/acts.ts';
import {
  togglePartitionAction,
  toggleZonePartitionAction,
} from '../../../scenario/acts/network.ts';
import { killOrRestartAction, killOrRestartZoneAction } from '../../../scenario/acts/power.ts';
import { clickActionFor } from '../../../scenario/acts/press.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findZoneView } from '../../../status/components/zones.ts';

export type ActionGroup = 'Fault' | 'Heal' | 'Change' | 'Workload' | 'Inspect';

/** One thing that can be done to what is selected. */
export interface Action {
  readonly id: string;
  readonly group: ActionGroup;
  readonly label: string;
  /** The same in two words, where the thing itself is named beside it. */
  readonly short?: string | undefined;
  readonly keys?: string | undefined;
  /** What it does, in a sentence, where its name does not say it all. */
  readonly description?: string | undefined;
  /** Why it cannot be done now; it stays visible and says so. */
  readonly blocked?: string | undefined;
  readonly does:
    | { readonly act: Act | null }
    | { readonly select: EntityRef }
    | { readonly focusGroup: number }
    | { readonly follow: number }
    | { readonly goTo: WriteMilestone };
}

/** A deed as an action; what is on already is healed by doing it again. */
export const actionOf = (
  { id, group, keys }: Pick<ActionProvider, 'id' | 'group' | 'keys'>,
  { title: label, act, reason, on, shortTitle, description }: Deed,
): Action => ({
  id,
  group: on ? 'Heal' : group,
  label,
  short: shortTitle,
  keys,
  description,
  blocked: reason ?? undefined,
  does: { act },
});

/** By the act that a press does, what gives it its name. */
const NAMED = {
  isolate: togglePartitionAction,
  'isolate-zone': toggleZonePartitionAction,
} as const;

/** What is offered under a name, done to one thing; null where there is nothing to do it to. */
export function offered(view: ClusterView, name: string, id: string): Action | null {
  const offer = ACTION_PROVIDERS.find((each) => each.id === name);
  const action = offer?.action(view, id);
  return offer && action ? actionOf(offer, action) : null;
}

/** The power button of a machine or a zone: it does what a press does in every picture. */
export function powerAction(view: ClusterView, id: string): Action {
  const op = clickActionFor(view, id).act?.op;
  const usual = findZoneView(view, id) ? killOrRestartZoneAction : killOrRestartAction;
  const createAction = op === 'isolate' || op === 'isolate-zone' ? NAMED[op] : usual;
  return actionOf({ id: 'power', group: 'Fault' }, createAction(view, id));
}
