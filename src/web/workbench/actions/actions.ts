/**
 * Builds the list of actions for a selected entity, for use in the context menu, the inspector and
 * the command palette.
 *
 * Each `MenuAction` either applies an act to the run or navigates to a related entity or moment.
 * The acts come from `ACTION_PROVIDERS`, and `power-action.ts` converts them to menu actions.
 */
import type { WriteMilestone } from '../../../app/selectors/milestone-position.ts';
import { findSegment, findSegments } from '../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ActionTargetKind } from '../../../scenario/acts/act-definition.ts';
import { actionsFor } from '../../../scenario/acts/acts.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findHostView, findInstanceView } from '../../../status/components/nodes.ts';
import { type MenuAction, powerMenuAction, toMenuAction } from './power-action.ts';

function inspectAction(id: string, label: string, effect: MenuAction['effect']): MenuAction {
  return { id, group: 'Inspect', label, effect };
}

const selectAction = (kind: EntityRef['kind'], id: string | number, name: string): MenuAction => ({
  ...inspectAction(`select ${kind}`, `Select ${name}`, { select: { kind, id: String(id) } }),
  shortLabel: name,
});

const openAction = (id: string) => inspectAction('open', 'Look inside', { open: id });

const goToAction = (label: string, goTo: WriteMilestone) =>
  inspectAction(`go to ${goTo.kind}`, label, { goTo });

const actionsForKinds = (view: ClusterView, id: string, ...kinds: readonly ActionTargetKind[]) =>
  actionsFor(view, id, kinds).map(({ provider, action }) => toMenuAction(provider, action));

/** The actions to list first. The rest keep their default order. */
const PRIORITY_ACTION_IDS: Readonly<Partial<Record<EntityRef['kind'], readonly string[]>>> = {
  node: ['crash', 'slow', 'isolate'],
  instance: ['crash', 'fail-over', 'promote', 'isolate'],
  segment: ['crash', 'replace', 'corrupt'],
};

/** Returns the actions for an entity, with the most commonly used first. */
export function menuActionsFor(view: ClusterView, entity: EntityRef): readonly MenuAction[] {
  const all = unsortedActionsFor(view, entity);
  const first = (PRIORITY_ACTION_IDS[entity.kind] ?? []).flatMap(
    (name) => all.find(({ id }) => id === name) ?? [],
  );
  return [...first, ...all.filter((action) => !first.includes(action))];
}

/** True for the actions that have buttons in the inspector. The rest are in its menu. */
export const isQuickAction = ({ id }: MenuAction, index: number): boolean =>
  index < 3 || id === 'open';

/** True for the kinds of entity that have their own state machine. */
export const hasStatechart = ({ kind }: EntityRef): boolean =>
  ['node', 'instance', 'segment', 'client', 'service'].includes(kind);

function unsortedActionsFor(view: ClusterView, { kind, id }: EntityRef): readonly MenuAction[] {
  switch (kind) {
    case 'node': {
      const host = findHostView(view, id);
      if (!host) return [];
      const [segment, ...others] = findSegments(view, host.segments);
      return [
        ...actionsForKinds(view, id, 'node'),
        selectAction('zone', host.az, `AZ ${host.az}`),
        // Offer this only for a node with one segment. If there are several, the user can select
        // each in the diagram.
        ...(segment && others.length === 0
          ? [selectAction('segment', segment.id, 'its copy')]
          : []),
        openAction(id),
      ];
    }
    case 'instance': {
      const instance = findInstanceView(view, id);
      if (!instance) return [];
      const { az, role } = instance;
      return [
        ...actionsForKinds(view, id, 'instance', role),
        selectAction('zone', az, `AZ ${az}`),
        openAction(id),
      ];
    }
    case 'segment':
      return segmentActions(view, id);
    case 'group':
      return groupActions(view, Number(id));
    case 'transaction':
      return [
        inspectAction('follow', 'Follow this write', { follow: Number(id) }),
        goToAction('Go to the client’s reply', { kind: 'reply', txn: Number(id) }),
      ];
    case 'record':
      return [
        goToAction('Go to when it is sent', { kind: 'sending', lsn: Number(id) }),
        goToAction('Go to when it is durable', { kind: 'durability', lsn: Number(id) }),
      ];
    case 'zone':
      return actionsForKinds(view, id, 'zone');
    case 'service':
      return id === 'control' || id === 'S3' ? actionsForKinds(view, id, id) : [];
    case 'page':
      return pageActions(view, Number(id));
    case 'client':
      return [];
  }
}

/**
 * Drops the short label from an action that targets an entity other than the selected one, because
 * only the full label names the target.
 */
const withoutShortLabel = (action: MenuAction): MenuAction => ({
  ...action,
  shortLabel: undefined,
});

function segmentActions(view: ClusterView, id: string): readonly MenuAction[] {
  const segment = findSegment(view, id);
  if (!segment) return [];
  const directActions = actionsForKinds(view, id, 'segment');
  return [
    selectAction('node', segment.host, `node ${segment.host}`),
    selectAction('group', segment.group, `group ${segment.group}`),
    openAction(segment.host),
    ...directActions,
    ...actionsForKinds(view, segment.host, 'node')
      .filter(
        ({ group, id: name }) =>
          ['Fault', 'Heal'].includes(group) && directActions.every((action) => action.id !== name),
      )
      .map(withoutShortLabel),
  ];
}

/**
 * Returns actions that select the page's protection group and the last redo record applied to it in
 * any instance's cache.
 */
function pageActions({ groups, instances }: ClusterView, id: number): readonly MenuAction[] {
  const group = groups.find(({ firstPage, lastPage }) => firstPage <= id && id <= lastPage);
  const cached = instances.flatMap(({ cache }) => cache.filter(({ page }) => page === id));
  const newest = Math.max(0, ...cached.map(({ lsn }) => lsn));
  return [
    ...(group ? [selectAction('group', group.id, `group ${group.id}`)] : []),
    ...(newest > 0 ? [selectAction('record', newest, `LSN ${newest}`)] : []),
  ];
}

function groupActions(view: ClusterView, id: number): readonly MenuAction[] {
  const powerActions = (view.groups[id]?.segments ?? []).map(({ host }) => ({
    ...withoutShortLabel(powerMenuAction(view, host)),
    id: `power ${host}`,
  }));
  return [
    inspectAction('focus', 'Show in the diagram', { focusGroup: id }),
    ...actionsForKinds(view, String(id), 'group'),
    // Offer one node to restore and one to kill.
    ...(['Heal', 'Fault'] as const).flatMap(
      (actionGroup) => powerActions.find(({ group }) => group === actionGroup) ?? [],
    ),
  ];
}
