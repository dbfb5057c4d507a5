/** Maps each `PartId` to the display items that draw it. An item's ID is its owner, a dot and a name. */
import type { ClusterModel, RecordMark } from '../../../../analysis/cluster/model.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import { type MessagePartKind, type PartId, splitPart } from '../../../../text/subject.ts';
import type { DisplayItem } from '../../drawing/display-list.ts';

/** One thing in the picture. A part such as `pages` has several. */
export interface Selector {
  readonly owner: string;
  /** The names of its items. The default is all of the owner's. */
  readonly names?: RegExp | undefined;
  /** The names of the items at which a label points. Null keeps the color, but takes no label. */
  readonly anchor?: RegExp | null;
  /** The key of the picture's box at which a label points if `anchor` finds nothing. */
  readonly box?: string;
}

export const nameOf = ({ id, of = '' }: DisplayItem): string => id.slice(of.length + 1);

/** The hexagons and their sectors, the lanes of a log, and each route's stream have owners of their own. */
export const ownerOf = ({ of = '' }: DisplayItem): string =>
  of.startsWith('seat') || of === 'wave'
    ? 'group'
    : of.replace(/\.lane-\d+$|^(stream:.*?):.*/, '$1');

const FLIGHT_KINDS: Readonly<Record<MessagePartKind, readonly FlightView['kind'][]>> = {
  redo: ['redo'],
  ack: ['ack'],
  stream: ['stream'],
  read: ['page-request', 'page', 'refusal'],
  gossip: ['gossip', 'gossip-fill', 'hydration'],
  recovery: ['recovery', 'recovery-answer'],
};

const INSIDE: Readonly<Record<string, Omit<Selector, 'owner'>>> = {
  queue: { names: /^queue/ },
  log: { names: /^(log|record|lsn|worked|stem|change|ribbon)/, anchor: /^(log|record|lsn)/ },
  record: { names: /^(logged|queued|record)/ },
  cache: { names: /^(cached|page|built)/ },
  'stored page': { names: /^(stored|version|page|coalescing)/ },
  'built page': { names: /^(built|cached-row|base|ribbon|stem|change)/, anchor: /^(built|cached)/ },
};
const GROUPS: Readonly<Record<string, string>> = {
  nodes: 'machine',
  pages: 'page',
  logs: 'log',
  records: 'record',
  wires: 'wire',
};
const LOG_NAMES = /^(log|record|missing|scl|gossip|rebuil|built|arrow|cop)/;
const GAP = /^gossip-frame|missing/;
const UNFOLLOWED_MARKS: readonly RecordMark[] = ['none', 'earlier', 'collected'];

const along = (owner: string, names?: RegExp): Selector => ({ owner, names, anchor: null });
const nodesOf = ({ zones }: ClusterModel) => zones.flatMap(({ nodes }) => nodes);

function inside({ opened }: ClusterModel, name: string): Selector {
  const [owner, interior] = ['inside', opened?.interior];
  if (interior?.kind !== 'node') return { owner, ...INSIDE[name === 'queue' ? 'log' : name] };
  const page = interior.row?.page ?? interior.lastRun?.page;
  if (name === 'stored page' && page != null)
    return {
      owner,
      names: new RegExp(`^(stored|coalescing|(version|lane)-${page}\\b)`),
      anchor: /^(stored|version)/,
    };
  const hasQueued = interior.queuedColumns.length > 0 || interior.row?.queued;
  return { owner, ...INSIDE[name], ...(name === 'queue' && hasQueued && { anchor: /^queued/ }) };
}

/** What a dead node stores would outshine its failure. */
const cardNames = (model: ClusterModel, id: string): RegExp | undefined =>
  nodesOf(model).some((node) => node.id === id && node.health === 'down')
    ? /^(plate|name|state|missing)/
    : undefined;

function recordSelector(model: ClusterModel, id: string): Selector {
  const { columns, valueRecord } = model.log;
  const { marks, gossip } = nodesOf(model).find((node) => node.id === id) ?? {};
  // A value after a durable one belongs to another write.
  const lastLsn = valueRecord?.isDurable ? valueRecord.lsn : Infinity;
  const followed = columns.filter(
    ({ lsn, value }, k) =>
      lsn === valueRecord?.lsn ||
      (gossip && gossip.first <= lsn && lsn <= gossip.last) ||
      (!UNFOLLOWED_MARKS.includes(marks?.[k] ?? 'none') && !(value && lsn > lastLsn)),
  );
  const names = ['missing', 'gossip', ...followed.map(({ lsn }) => `record-${lsn}\\b`)];
  return { owner: id, names: new RegExp(`^(${names.join('|')})`), anchor: /^record/ };
}

const flightSelectors = ({ id, fromHost, toHost }: FlightView): readonly Selector[] => [
  { owner: String(id), anchor: /^(glyph|record|tip)/ },
  along(`wire:${fromHost}-${toHost}`),
  along(`wire:${toHost}-${fromHost}`),
];

const storageWires = ({ zones }: ClusterModel, id: string): readonly Selector[] =>
  zones
    .flatMap(({ instances }) => instances.find((each) => each.id === id)?.storageWires ?? [])
    .map((node) => along(`wire:${id}-${node}`));

function machineSelectors(model: ClusterModel, kind: string, id: string): readonly Selector[] {
  const isOpen = model.opened?.id === id;
  const copies = model.copies.flatMap(({ from, to }) =>
    to === id ? [along(`wire:${from}-${to}`), along(`copy:${to}`)] : [],
  );
  const readWire = along(`wire:client-${id}`);
  switch (kind) {
    case 'machine':
      return [
        { owner: id, names: cardNames(model, id), box: id },
        readWire,
        ...copies,
        ...storageWires(model, id),
      ];
    case 'power':
      return [id, `zone:${id}`].map((owner) => ({ owner, names: /^icon-power/ }));
    case 'wire':
      return [{ owner: `wire:${model.writerId}-${id}`, anchor: /^wire/ }];
    case 'page':
      return isOpen
        ? [inside(model, 'stored page')]
        : [{ owner: id, names: /^(page|old|activity|bytes)/, anchor: /^page(-\d+)?$/ }, readWire];
    case 'log':
      return [
        isOpen
          ? inside(model, kind)
          : { owner: id, names: LOG_NAMES, anchor: /^record/, box: `log:${id}` },
        ...copies,
      ];
    case 'gap':
      return [
        isOpen ? inside(model, 'log') : { owner: id, names: LOG_NAMES, anchor: GAP },
        ...copies,
      ];
    default:
      return [isOpen ? inside(model, kind) : recordSelector(model, id), ...copies];
  }
}

export function selectorsOf(model: ClusterModel, part: PartId): readonly Selector[] {
  const [kind, id] = splitPart(part);
  const memberKind = GROUPS[kind];
  if (memberKind) {
    const all = nodesOf(model);
    const group = all.filter(({ segments }) => segments.some(({ isFollowed }) => isFollowed));
    return (group[0] ? group : all).flatMap((node) => machineSelectors(model, memberKind, node.id));
  }
  switch (kind) {
    case 'client':
      return [{ owner: 'clients', anchor: /^(client|news|request)/ }];
    case 'count':
      return [{ owner: 'group', anchor: /^outline/ }];
    case 'zone': {
      const { nodes = [], instances = [] } = model.zones.find(({ az }) => az === id) ?? {};
      return [
        { owner: part },
        ...[...nodes, ...instances].map((each) => along(each.id, cardNames(model, each.id))),
      ];
    }
    case 'segment':
      return nodesOf(model)
        .filter(({ segments }) => segments.some((each) => each.id === id))
        .map((node) => ({
          owner: node.id,
          names: model.disk.endsWith('segments') ? new RegExp(`${id}\\b`) : undefined,
          box: id,
        }));
    case 'service':
      return [{ owner: id }];
    case 'marker':
      return [{ owner: part, anchor: /^(line|frame)/ }];
    case 'messages': {
      const kinds = FLIGHT_KINDS[id as MessagePartKind];
      return [
        ...model.flights.filter((flight) => kinds.includes(flight.kind)).flatMap(flightSelectors),
        ...kinds.map((each) => along(`stream:${each}`)),
      ];
    }
    case 'message':
      return model.flights.filter((flight) => String(flight.id) === id).flatMap(flightSelectors);
    case 'inside':
      return [inside(model, id)];
    case 'figure':
      return [{ owner: id, box: id }];
    default:
      return [...machineSelectors(model, kind, id), along(id, /^(name|state)$/)];
  }
}
