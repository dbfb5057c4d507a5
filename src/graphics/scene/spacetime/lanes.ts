import type { ShownCopy } from '../../../analysis/spacetime/excerpt/excerpt.ts';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findRecoveringInstance,
  MAX_FEW_INSTANCES,
} from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import type { HitTarget } from '../drawing/picture.ts';

export interface Lane {
  readonly id: string;
  readonly name: string;
  /**
   * Text appended to the lane's name in its hit target's description, such as the instance's role.
   */
  readonly nameSuffix: string;
  readonly kind: 'clients' | 'instance' | 'member' | 'others';
  /**
   * The Availability Zone whose band contains the lane. Only storage lanes have one.
   */
  readonly zone: string | null;
  readonly entity: HitTarget['entity'];
  readonly actors: readonly string[];
  readonly y: number;
}

interface ZoneBand {
  readonly zone: string;
  readonly y: number;
  readonly h: number;
}

export interface LaneLayout {
  readonly all: readonly Lane[];
  readonly bands: readonly ZoneBand[];
  readonly writerId: string;
  /** The vertical distance between adjacent lanes. */
  readonly stepPx: number;
  /** Returns the lane of an actor or host, or null if the actor has no lane. */
  forActor(actor: string): Lane | null;
}

type UnplacedLane = Omit<Lane, 'y'>;

const ZONE_GAP_PX = 4;
/** The space for the labels above the first lane, and for the marks below the last. */
const PADDING_PX = { top: 22, bottom: 10 };

const EMPTY_LANE = { nameSuffix: '', zone: null, entity: null, actors: [] } as const;

/**
 * Arranges the lanes in the order in which a write travels: the client, the instances, and the
 * storage nodes by zone. No place depends on a role, so a failover moves no lane. Among many
 * instances, the replicas that are not `featured` share one.
 */
export function layoutLanes(
  view: ClusterView,
  copies: readonly ShownCopy[] | 'all',
  featured: readonly string[] | undefined,
  topPx: number,
  bottomPx: number,
): LaneLayout {
  const writer = findRecoveringInstance(view) ?? currentWriter(view) ?? view.instances[0];
  const members = copies === 'all' ? hostLanes(view) : copies.map(copyLane);
  const zones: readonly string[] = view.zones.map(({ az }) => az);
  const hidden = view.hosts.length - members.length;
  const nameSuffix = hidden > 0 ? `: AWS services and ${formatCount(hidden, 'more node')}` : '';
  const unplaced: readonly UnplacedLane[] = [
    { ...EMPTY_LANE, id: 'clients', name: 'Client', kind: 'clients' },
    ...instanceLanes(view, writer, featured),
    ...zones.flatMap((zone) => members.filter((lane) => lane.zone === zone)),
    { ...EMPTY_LANE, id: 'others', name: 'others', nameSuffix, kind: 'others' },
  ];
  const firstY = topPx + PADDING_PX.top;
  const stepPx = Math.max(1, (bottomPx - PADDING_PX.bottom - firstY) / (unplaced.length - 1));
  const all = unplaced.map((lane, i) => ({ ...lane, y: Math.round(firstY + i * stepPx) + 0.5 }));
  const byActor = new Map(all.flatMap((lane) => lane.actors.map((actor) => [actor, lane])));
  const sharedLane = (actor: string) =>
    actor === 'outside' ? null : all.at(/^(?:app|you|load)/.test(actor) ? 0 : -1);
  return {
    all,
    bands: zones.flatMap((zone) => zoneBand(zone, all, stepPx)),
    writerId: writer?.id ?? '',
    stepPx,
    forActor: (actor) => byActor.get(actor) ?? sharedLane(actor) ?? null,
  };
}

function zoneBand(zone: string, lanes: readonly Lane[], stepPx: number): readonly ZoneBand[] {
  const zoneLanes = lanes.filter((lane) => lane.zone === zone);
  const [first] = zoneLanes;
  if (!first) return [];
  const h = Math.round(zoneLanes.length * stepPx - Math.min(ZONE_GAP_PX, stepPx / 4));
  return [{ zone, y: Math.round(first.y - 0.6 * stepPx), h }];
}

function instanceLanes(
  { instances }: ClusterView,
  writer: InstanceView | undefined,
  featured: readonly string[] = [],
): readonly UnplacedLane[] {
  const laneOf = (each: InstanceView) => instanceLane(each, each === writer);
  if (instances.length <= MAX_FEW_INSTANCES) return instances.map(laneOf);
  const ids = [...new Set([instances[0]?.id, writer?.id, ...featured])].slice(0, MAX_FEW_INSTANCES);
  const actors = instances.flatMap(({ id }) => (ids.includes(id) ? [] : id));
  if (actors.length === 1) return instances.map(laneOf);
  const [name, nameSuffix] = [`${actors.length} more`, `: ${actors.join(', ')}`];
  return [
    ...instances.filter(({ id }) => ids.includes(id)).map(laneOf),
    { ...EMPTY_LANE, id: 'replicas', name, nameSuffix, kind: 'others', actors },
  ];
}

const instanceLane = ({ id, role }: InstanceView, isWriter: boolean): UnplacedLane => ({
  id,
  name: isWriter && id === 'W' ? 'Writer' : id,
  nameSuffix: `, ${role}`,
  kind: 'instance',
  zone: null,
  entity: { kind: 'instance', id },
  actors: [id],
});

const copyLane = ({ id, host, az }: Pick<ShownCopy, 'id' | 'host' | 'az'>): UnplacedLane => ({
  id,
  name: host,
  nameSuffix: '',
  kind: 'member',
  zone: az,
  entity: { kind: id === host ? 'node' : 'segment', id },
  actors: [id, host],
});

const hostLanes = ({ hosts }: ClusterView): readonly UnplacedLane[] =>
  hosts.map(({ id, az, segments }) => ({
    ...copyLane({ id, host: id, az }),
    actors: [id, ...segments],
  }));
