import type { WriteMilestone } from '../../../app/reading/moment-of.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ActionTargetKind } from '../../../scenario/acts/act-kind.ts';
import { ACTION_PROVIDERS } from '../../../scenario/acts/acts.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { findHostView } from '../../../status/components/machines.ts';
import { type Action, actionOf, powerAction } from './power-action.ts';
import { segmentOf, segmentsOf } from './segments.ts';

const selects = (kind: EntityRef['kind'], id: string | number, name: string): Action => ({
  id: `select ${kind}`,
  group: 'Inspect',
  label: `Select ${name}`,
  short: name,
  does: { select: { kind, id: String(id) } },
});

const goes = (label: string, goTo: WriteMilestone): Action => ({
  id: `go to ${goTo.kind}`,
  group: 'Inspect',
  label,
  does: { goTo },
});

/** Acts that can be done to a thing of these kinds. */
const acts = (
  view: ClusterView,
  id: string,
  ...kinds: readonly ActionTargetKind[]
): readonly Action[] =>
  ACTION_PROVIDERS.filter(({ targets }) => kinds.some((kind) => targets.includes(kind))).flatMap(
    (offer) => {
      const action = offer.action(view, id);
      return action ? [actionOf(offer, action)] : [];
    },
  );

/** What goes before all else, by the names of acts; everything else is offered in the order of its kind. */
const FIRST: Readonly<Partial<Record<EntityRef['kind'], readonly string[]>>> = {
  node: ['crash', 'slow', 'isolate'],
  instance: ['crash', 'fail-over', 'promote', 'isolate'],
  segment: ['crash', 'replace', 'corrupt'],
};

/** So many stand beside its facts; the others are one press further. */
export const AT_HAND = 3;

/** What can be done to a thing, the most wanted first. */
export function actionsFor(view: ClusterView, entity: EntityRef): readonly Action[] {
  const all = actionsOf(view, entity);
  const first = (FIRST[entity.kind] ?? []).flatMap(
    (name) => all.find(({ id }) => id === name) ?? [],
  );
  return [...first, ...all.filter((action) => !first.includes(action))];
}

function actionsOf(view: ClusterView, { kind, id }: EntityRef): readonly Action[] {
  switch (kind) {
    case 'node': {
      const host = findHostView(view, id);
      if (!host) return [];
      const [segment, ...others] = segmentsOf(view, host.segments);
      return [
        ...acts(view, id, 'node'),
        selects('zone', host.az, `AZ ${host.az}`),
        // Of several each has its place in the picture.
        ...(segment && others.length === 0 ? [selects('segment', segment.id, 'its segment')] : []),
      ];
    }
    case 'instance': {
      const instance = view.instances.find((each) => each.id === id);
      if (!instance) return [];
      const { az, role } = instance;
      return [...acts(view, id, 'instance', role), selects('zone', az, `AZ ${az}`)];
    }
    case 'segment':
      return segmentActions(view, id);
    case 'group':
      return groupActions(view, Number(id));
    case 'transaction':
      return [
        {
          id: 'follow',
          group: 'Inspect',
          label: 'Follow this write',
          does: { follow: Number(id) },
        },
        goes('Go to the client’s reply', { kind: 'answer', txn: Number(id) }),
      ];
    case 'record':
      return [
        goes('Go to when it is sent', { kind: 'sending', lsn: Number(id) }),
        goes('Go to when it is durable', { kind: 'durability', lsn: Number(id) }),
      ];
    case 'zone':
      return acts(view, id, 'zone');
    case 'service':
      return id === 'control' || id === 'S3' ? acts(view, id, id) : [];
    case 'page':
      return pageActions(view, Number(id));
    case 'client':
      return [];
  }
}

/** Done to another thing than the one that is looked at: its name has to say to which. */
const byFullName = (action: Action): Action => ({ ...action, short: undefined });

function segmentActions(view: ClusterView, id: string): readonly Action[] {
  const segment = segmentOf(view, id);
  if (!segment) return [];
  const directActions = acts(view, id, 'segment');
  return [
    selects('node', segment.host, `node ${segment.host}`),
    selects('group', segment.group, `PG ${segment.group}`),
    ...directActions,
    ...acts(view, segment.host, 'node')
      .filter(
        ({ group, id: name }) =>
          ['Fault', 'Heal'].includes(group) && directActions.every((action) => action.id !== name),
      )
      .map(byFullName),
  ];
}

/** To who stores it, and to what changed it last, as far as any instance knows. */
function pageActions({ groups, instances }: ClusterView, id: number): readonly Action[] {
  const group = groups.find(({ firstPage, lastPage }) => firstPage <= id && id <= lastPage);
  const cached = instances.flatMap(({ cache }) => cache.filter(({ page }) => page === id));
  const newest = Math.max(0, ...cached.map(({ lsn }) => lsn));
  return [
    ...(group ? [selects('group', group.id, `PG ${group.id}`)] : []),
    ...(newest > 0 ? [selects('record', newest, `LSN ${newest}`)] : []),
  ];
}

function groupActions(view: ClusterView, id: number): readonly Action[] {
  const powers = (view.groups[id]?.segments ?? []).map(({ host }) => ({
    ...byFullName(powerAction(view, host)),
    id: `power ${host}`,
  }));
  return [
    { id: 'focus', group: 'Inspect', label: 'Show in the diagram', does: { focusGroup: id } },
    ...acts(view, String(id), 'group'),
    // One to bring back, and one to break.
    ...(['Heal', 'Fault'] as const).flatMap(
      (actionGroup) => powers.find(({ group }) => group === actionGroup) ?? [],
    ),
  ];
}
