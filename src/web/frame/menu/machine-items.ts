/** Lists what the menu of a machine or a zone offers: the common acts in plain words, and then the rest. */

import type { EntityRef } from '../../../app/store/app-store.ts';
import type { Action, ActionTargetKind } from '../../../scenario/acts/act-definition.ts';
import { actionsFor } from '../../../scenario/acts/acts.ts';
import { failoverUnderWayReason } from '../../../scenario/acts/preconditions.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import type { MenuContent, MenuItem } from './menu.tsx';

export interface MachineHandlers {
  act(act: Act): void;
  lookInside(id: string): void;
  inspect(subject: EntityRef): void;
  /** Set among tiles, where a node's menu also lists its protection groups. */
  readonly pickGroup?: ((group: GroupId) => void) | undefined;
}

const partitionLabel = ({ on }: Action): string => (on ? 'Reconnect it' : 'Cut it off the network');

/** The labels of the common actions, by provider and in the menu's order. */
const COMMON_LABELS: Readonly<Record<string, (action: Action) => string>> = {
  crash: ({ title }) => title,
  'crash-zone': ({ title }) => title,
  slow: ({ on }) => (on ? 'Restore its speed' : 'Slow it down'),
  isolate: partitionLabel,
  'isolate-zone': partitionLabel,
  lose: () => 'Destroy its disk',
  promote: () => 'Fail over to it',
  'fail-over': () => 'Fail over',
  'add-instance': () => 'Add a replica',
};

export const isMachineOrZone = ({ kind }: EntityRef): boolean =>
  kind === 'node' || kind === 'instance' || kind === 'zone';

function targetKinds(view: ClusterView, { kind, id }: EntityRef): readonly ActionTargetKind[] {
  if (kind === 'node' || kind === 'zone') return [kind];
  const instance = findInstanceView(view, id);
  return instance ? ['instance', instance.role] : [];
}

/** The group picker serves a node with more copies than this. */
const MAX_LISTED_GROUPS = 24;

function groupItems(view: ClusterView, id: string, { pickGroup }: MachineHandlers): MenuItem[] {
  if (!pickGroup) return [];
  const groups = view.groups.filter(({ segments }) => segments.some(({ host }) => host === id));
  return groups.length > MAX_LISTED_GROUPS
    ? []
    : groups.map((group) => ({ label: `Show group ${group.id}`, run: () => pickGroup(group.id) }));
}

export function machineItems(
  view: ClusterView,
  subject: EntityRef,
  handlers: MachineHandlers,
): MenuContent {
  const actions = actionsFor(view, subject.id, targetKinds(view, subject));
  const toItem = ({ title, act, reason }: Action, label = title): MenuItem => ({
    label,
    disabledReason: reason ?? undefined,
    run: () => act && handlers.act(act),
  });
  const common = Object.entries(COMMON_LABELS).flatMap(([id, labelOf]) => {
    const action = actions.find(({ provider }) => provider.id === id)?.action;
    // The first item names the subject. The reasons against a replica or a failover are news.
    const stays = id.startsWith('crash') || id === 'add-instance';
    const isPending = action?.reason === failoverUnderWayReason(view, subject.id);
    return action && (action.act || stays || isPending) ? { action, label: labelOf(action) } : [];
  });
  const lookInside = { label: 'Look inside', run: () => handlers.lookInside(subject.id) };
  return {
    items: [
      ...common.map(({ action, label }) => toItem(action, label)),
      ...(subject.kind === 'zone' ? [] : [lookInside]),
      { label: 'Inspect', run: () => handlers.inspect(subject) },
    ],
    more: actions
      .filter(({ action }) => common.every((each) => each.action !== action))
      .map(({ action }): MenuItem => ({ ...toItem(action), description: action.description }))
      .toSorted((a, b) => Number(!!a.disabledReason) - Number(!!b.disabledReason))
      .concat(groupItems(view, subject.id, handlers)),
  };
}
