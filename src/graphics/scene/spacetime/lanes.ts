import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { currentWriter, findRecoveringInstance } from '../../../status/components/machines.ts';
import { formatCount } from '../../../text/format.ts';
import type { HitTarget } from '../drawing/picture.ts';

export interface Lane {
  readonly id: string;
  readonly name: string;
  /** What is said of it after its name. */
  readonly more: string;
  readonly kind: 'clients' | 'instance' | 'member' | 'others';
  /** The zone whose band it lies in; null outside the bands. */
  readonly zone: string | null;
  readonly entity: HitTarget['entity'];
  readonly actors: readonly string[];
  readonly y: number;
}

interface Band {
  readonly zone: string;
  readonly y: number;
  readonly h: number;
}

export interface Lanes {
  readonly all: readonly Lane[];
  readonly bands: readonly Band[];
  /** The lane that all others lie around. */
  readonly writer: string;
  /** Distance from one to the next. */
  readonly stepPx: number;
  /** The lane of an actor or a host; null for who stands on none. */
  of(actor: string): Lane | null;
}

type Draft = Omit<Lane, 'y'>;

/** Replicas beyond these stand with the others. */
const MAX_REPLICAS = 4;
const ZONES_APART_PX = 8;
/** The lane of the others, and the clients' distance from the writer, in steps. */
const OTHERS = 0.6;
const CLIENTS = 0.58;

/**
 * The hexagon unrolled around whoever writes: the copies of its own zone on either side, another zone above and one
 * below, replicas outermost in theirs.
 */
export function lanesOf(view: ClusterView, group: number | 'all', heightPx: number): Lanes {
  const writer = findRecoveringInstance(view) ?? currentWriter(view) ?? view.instances[0];
  const members =
    group === 'all' && view.groups.length > 1 ? hostLanes(view) : memberLanes(view, group);
  const others = view.instances.filter((each) => each !== writer).slice(0, MAX_REPLICAS);
  const at = view.zones.findIndex(({ az }) => az === writer?.az);
  const zones: readonly string[] = [-1, 0, 1].map(
    (by) => view.zones.at((at + by) % view.zones.length)?.az ?? '',
  );
  const drafts = zones.flatMap((zone, i) => {
    const storageLanes = members.filter((lane) => lane.zone === zone);
    const instances = others
      .filter(({ az }) => az === zone)
      .map((each) => instanceLane(each, false));
    if (i === 0) return [...instances, ...storageLanes];
    const middle = i === 1 && writer ? [instanceLane(writer, true)] : [];
    return [
      ...storageLanes.toSpliced(Math.ceil(storageLanes.length / 2), 0, ...middle),
      ...instances,
    ];
  });
  const stepPx = Math.max(1, (heightPx - 2 * ZONES_APART_PX) / (drafts.length + OTHERS));
  const placed = drafts.map((draft, i): Lane => {
    const y = (i + 0.5) * stepPx + zones.indexOf(draft.zone ?? '') * ZONES_APART_PX;
    return { ...draft, y: Math.round(y) + 0.5 };
  });
  const writerY = placed.find(({ id }) => id === writer?.id)?.y ?? 0;
  const clients: Lane = {
    ...NOBODY,
    id: 'clients',
    name: '',
    kind: 'clients',
    y: writerY - CLIENTS * stepPx,
  };
  const hidden = view.hosts.length + view.instances.length - drafts.length;
  const rest: Lane = {
    ...NOBODY,
    ...{
      id: 'others',
      name: 'others',
      more:
        hidden > 0
          ? `: AWS services and ${formatCount(hidden, 'more node or instance', 'more nodes and instances')}`
          : '',
    },
    kind: 'others',
    y: Math.round(heightPx - (OTHERS * stepPx) / 2) + 0.5,
  };
  return {
    all: [...placed, clients, rest].sort((a, b) => a.y - b.y),
    bands: zones.flatMap((zone) => bandOf(zone, placed, stepPx)),
    writer: writer?.id ?? '',
    stepPx,
    of: finder(placed, clients, rest),
  };
}

const NOBODY = { more: '', zone: null, entity: null, actors: [] } as const;

function finder(lanes: readonly Lane[], clients: Lane, others: Lane): Lanes['of'] {
  const byActor = new Map(lanes.flatMap((lane) => lane.actors.map((actor) => [actor, lane])));
  return (actor) => {
    const lane = byActor.get(actor);
    if (lane || actor === 'outside') return lane ?? null;
    return /^(?:app|you|load)/.test(actor) ? clients : others;
  };
}

function bandOf(zone: string, lanes: readonly Lane[], stepPx: number): readonly Band[] {
  const here = lanes.filter((lane) => lane.zone === zone);
  const [first] = here;
  return first
    ? [{ zone, y: Math.round(first.y - 0.5 - stepPx / 2), h: Math.round(here.length * stepPx) }]
    : [];
}

const instanceLane = ({ id, role, az }: InstanceView, writes: boolean): Draft => ({
  id,
  name: writes && id === 'W' ? 'Writer' : id,
  more: `, ${role}`,
  kind: 'instance',
  zone: az,
  entity: { kind: 'instance', id },
  actors: [id],
});

const memberLanes = ({ groups }: ClusterView, group: number | 'all'): readonly Draft[] =>
  (groups[group === 'all' ? 0 : group]?.segments ?? []).map(({ id, host, az }) => ({
    id,
    name: host,
    more: '',
    kind: 'member',
    zone: az,
    entity: { kind: 'segment', id },
    actors: [id, host],
  }));

const hostLanes = ({ hosts }: ClusterView): readonly Draft[] =>
  hosts.map(({ id, az, segments }) => ({
    id,
    name: id,
    more: '',
    kind: 'member',
    zone: az,
    entity: { kind: 'node', id },
    actors: [id, ...segments],
  }));
