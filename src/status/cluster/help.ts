import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import { isStarting } from '../components/machines.ts';
import { hostsOfZone, zoneStatus } from '../components/zones.ts';
import { awayIn, cutFrom, lackIn } from './reach.ts';

/** What a reader can do to end a wait: what it is called, the act, and where its sign of power is. */
export interface Help {
  readonly label: string;
  readonly act: Act;
  readonly target: string;
}

/** A deed, and the storage nodes that it would bring back. */
interface RestoreOption {
  readonly help: Help;
  readonly back: readonly string[];
}

/** Whom a sentence is about: the first writer by what it does. */
export const called = (id: string): string => (id === 'W' ? 'the writer' : id);

export const bringBack = (target: string): Help => ({
  label: `Restart ${called(target)}`,
  act: { op: 'restore', target },
  target,
});

export const reconnect = (target: string): Help => ({
  label: `Reconnect ${called(target)}`,
  act: { op: 'isolate', target, on: false },
  target,
});

export const restoreZone = (az: Az): Help => ({
  label: `Restart AZ ${az}`,
  act: { op: 'restore-zone', az },
  target: az,
});

/** Whole zones that are dead or cut off: their machines come back together. */
function zoneRestoreOptions(view: ClusterView): readonly RestoreOption[] {
  return view.zones.flatMap((zone): readonly RestoreOption[] => {
    const { az } = zone;
    const { name } = zoneStatus(view, zone);
    const back = hostsOfZone(view, az).map(({ id }) => id);
    if (name === 'down') return [{ help: restoreZone(az), back }];
    if (name !== 'isolated') return [];
    const act: Act = { op: 'isolate-zone', az, on: false };
    return [{ help: { label: `Reconnect AZ ${az}`, act, target: az }, back }];
  });
}

/** Every link that carries nothing although both ends are well. */
export function suggestReconnectLinks({ hosts, instances }: ClusterView): Help {
  const cut = [...hosts, ...instances].filter((node) => node.cutFrom.length > 0);
  const ends = [...new Set(cut.flatMap(({ id, cutFrom: deaf }) => [id, ...deaf]))];
  return {
    label: 'Reconnect all links',
    act: { op: 'partition', from: ends, to: ends, on: false },
    target: cut[0]?.id ?? '',
  };
}

function linkRestoreOptions(
  view: ClusterView,
  asker: InstanceView | undefined,
): readonly RestoreOption[] {
  const back = asker ? cutFrom(view, asker) : [];
  return back.length > 0 ? [{ help: suggestReconnectLinks(view), back }] : [];
}

/** All that could bring copies back, single machines first. */
function allRestoreOptions(
  view: ClusterView,
  asker: InstanceView | undefined,
): readonly RestoreOption[] {
  const zones = zoneRestoreOptions(view);
  const together = zones.flatMap(({ back }) => back);
  const alone = view.hosts
    .filter((host) => !together.includes(host.id) && !isStarting(host))
    .flatMap((host): readonly RestoreOption[] => {
      if (host.state === 'down') return [{ help: bringBack(host.id), back: [host.id] }];
      return host.isolated ? [{ help: reconnect(host.id), back: [host.id] }] : [];
    });
  return [...alone, ...linkRestoreOptions(view, asker), ...zones];
}

/** Whom to bring back first, so that the fewest copies are missing; null where nobody can be. */
export function suggestSegmentRestore(view: ClusterView, asker?: InstanceView): Help | null {
  const sum = (count: (group: GroupView) => number): number =>
    view.groups.reduce((all, group) => all + count(group), 0);
  const lack = (back: readonly string[]): number =>
    sum((group) => lackIn(view, group, asker, back));
  const away = (back: readonly string[]): number =>
    sum((group) => awayIn(view, group, asker, back));
  // Nobody waits: then whoever is away comes back all the same.
  const missing = lack([]) > 0 ? lack : away;
  let [best, fewest]: [Help | null, number] = [null, missing([])];
  for (const { help, back } of allRestoreOptions(view, asker)) {
    const left = missing(back);
    if (left < fewest) [best, fewest] = [help, left];
    if (missing === away && best) break;
  }
  return best;
}

export const CONTROL_BACK: Help = {
  label: 'Restart the control plane',
  act: { op: 'control', on: true },
  target: 'control',
};
