import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterView, HostView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { AZS, type Az, type HostId, hostOfSegment } from '../../../sim/aurora/volume/topology.ts';
import { segmentStatus } from '../../../status/components/copies.ts';
import { isNodeReachable } from '../../../status/components/machines.ts';

/** What has become of a copy, the furthest first. `moved`: a complete one on another node stands for it. */
const FATES = ['well', 'moved', 'catching up', 'filling', 'away'] as const;
export type Fate = (typeof FATES)[number];

/** How far the run has come in mending its copies: what a larger volume takes its shares from. */
export interface Recoveries {
  readonly hosts: Readonly<Record<HostId, readonly Fate[]>>;
  /** Of those that were away as a whole, and are back. */
  readonly zones: Readonly<Partial<Record<Az, readonly Fate[]>>>;
}

function fateOf(view: ClusterView, host: HostView, current: SegmentView): Fate {
  if (isNodeReachable(host))
    return segmentStatus(view, current).name === 'catching up' ? 'catching up' : 'well';
  const place = view.groups[current.group]?.places.find(({ segment }) => segment === current.id);
  if (place === undefined || place.replacement?.hydrated) return 'moved';
  return place.replacement ? 'filling' : 'away';
}

const inOrder = (fates: readonly Fate[]): readonly Fate[] =>
  fates.toSorted((a, b) => FATES.indexOf(a) - FATES.indexOf(b));

/** Whether the last that was done to a zone's storage was done to all of it. */
function wasLastActZoneWide(az: Az, done: readonly Intervention[]): boolean {
  const last = done.findLast(({ act }) =>
    'az' in act ? act.az === az : 'target' in act && act.target?.startsWith(az),
  );
  return last !== undefined && 'az' in last.act;
}

/** `done`: what was done to the run up to this view. */
export function recoveriesIn(view: ClusterView, done: readonly Intervention[]): Recoveries {
  // What is still on its way to a place has none of its own.
  const memberSegments = view.groups.flatMap(({ segments, places }) =>
    segments.filter(({ id }) => !places.some(({ replacement }) => replacement?.segment === id)),
  );
  // Where the places began whose copies are on another node by now.
  const left = view.groups.flatMap(({ id, places, segments }) =>
    places.flatMap(({ slot, member }) => {
      const first = hostOfSegment(view.hosts.length / AZS.length, `${id}/${slot}`);
      return member === slot || segments.some(({ host }) => host === first) ? [] : first;
    }),
  );
  const fatesOn = (host: HostView): readonly Fate[] => [
    ...memberSegments
      .filter((current) => current.host === host.id)
      .map((current) => fateOf(view, host, current)),
    ...left.filter((id) => id === host.id && !isNodeReachable(host)).map((): Fate => 'moved'),
  ];
  const hosts = Object.fromEntries(view.hosts.map((host) => [host.id, inOrder(fatesOn(host))]));
  const zones = AZS.flatMap((az) => {
    const here = view.hosts.filter((host) => host.az === az);
    const isBack = here.every(isNodeReachable) && wasLastActZoneWide(az, done);
    return isBack ? [[az, inOrder(here.flatMap(({ id }) => hosts[id] ?? []))] as const] : [];
  });
  return { hosts, zones: Object.fromEntries(zones) };
}
