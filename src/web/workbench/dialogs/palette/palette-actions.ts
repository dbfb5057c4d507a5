import { nextReplicaZone } from '../../../../analysis/cluster/replicas/offer.ts';
import type { Command } from '../../../../app/commands/command.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { nodeStatus } from '../../../../status/components/nodes.ts';
import { zoneStatus } from '../../../../status/components/zones.ts';
import { menuActionsFor } from '../../actions/actions.ts';
import type { MenuAction } from '../../actions/power-action.ts';

interface PaletteAction {
  readonly id: string;
  readonly action: MenuAction;
}

const actionsOn = (view: ClusterView, entity: EntityRef): readonly PaletteAction[] =>
  menuActionsFor(view, entity).map((action) => ({
    id: `${entity.id} ${action.id}`.toLowerCase(),
    action,
  }));

const isAddition = ({ action }: PaletteAction): boolean => action.id === 'add-instance';

/** The replica goes where the picture would put it. If no zone can take one, the action says why. */
function additions(view: ClusterView): readonly PaletteAction[] {
  const zone = nextReplicaZone(view, view.zones) ?? view.zones.at(-1);
  return zone ? actionsOn(view, { kind: 'zone', id: zone.az }).filter(isAddition) : [];
}

/**
 * Returns the actions for the entity that the query names, or else for the selection. Actions that
 * duplicate a command are omitted. Adding a replica needs no target, so it is always among them.
 */
export function findPaletteActions(
  view: ClusterView,
  query: string,
  { selection, commands }: { selection: EntityRef | null; commands: readonly Command[] },
): readonly PaletteAction[] {
  const target = findEntityInQuery(view, query) ?? selection;
  const titles = new Set(commands.map(({ title }) => title()));
  const own = (target ? [target] : defaultTargets(view, query)).flatMap((entity) =>
    actionsOn(view, entity),
  );
  const actions =
    target?.kind === 'zone'
      ? own
      : [...own.filter((each) => !isAddition(each)), ...additions(view)];
  return actions.filter(
    ({ action: { effect, label } }, i) =>
      'act' in effect &&
      !titles.has(label) &&
      actions.findIndex(({ action }) => action.label === label) === i,
  );
}

/** For a query that names no entity: one of each kind, with a healthy AZ and node if possible. */
function defaultTargets(view: ClusterView, query: string): readonly EntityRef[] {
  if (query.trim() === '') return [];
  const { hosts, instances, zones } = view;
  const zone = zones.findLast((each) => zoneStatus(view, each).tone === 'healthy') ?? zones[0];
  const host = hosts.findLast((each) => nodeStatus(each).tone === 'healthy');
  const writer = instances.find(({ role }) => role === 'writer');
  const replica = instances.find(({ role }) => role === 'replica');
  return [
    ...(zone ? [{ kind: 'zone', id: zone.az } as const] : []),
    ...(host ? [{ kind: 'node', id: host.id } as const] : []),
    ...[writer, replica].flatMap((each) =>
      each ? [{ kind: 'instance', id: each.id } as const] : [],
    ),
    { kind: 'service', id: 'control' },
    { kind: 'service', id: 'S3' },
  ];
}

export function findEntityInQuery(
  { hosts, instances, zones }: ClusterView,
  query: string,
): EntityRef | null {
  const words = query.toUpperCase().split(/\s+/);
  const isNamed = ({ id }: { readonly id: string }): boolean => words.includes(id);
  const host = hosts.find(isNamed);
  if (host) return { kind: 'node', id: host.id };
  const instance = instances.find(isNamed);
  if (instance) return { kind: 'instance', id: instance.id };
  // A letter alone is not a name, because "a" is also an article.
  const zone = zones.find(({ az }) =>
    words.some((word, i) => (word === 'AZ' || word === 'ZONE') && words[i + 1] === az),
  );
  return zone ? { kind: 'zone', id: zone.az } : null;
}
