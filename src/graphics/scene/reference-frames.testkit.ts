/**
 * The reference frames for the cluster diagram's tests: fixed cluster views with their display
 * options.
 */

import type {
  ClusterView,
  FlightView,
  GroupView,
  PageRebuildView,
} from '../../sim/aurora/view/view.ts';
import {
  type Az,
  azOfSlot,
  type SegmentId,
  type Slot,
  segmentId,
} from '../../sim/aurora/volume/topology.ts';
import { DEFAULT_DISPLAY_OPTIONS, type DisplayOptions } from './drawing/display-options.ts';
import {
  membershipChangeView,
  mixedFaultsView,
  promotingView,
  recoveringView,
  zombieWriterView,
} from './failures.testkit.ts';
import {
  DEFAULT_CLUSTER_SHAPE,
  hostOfSlot,
  idleClusterView,
  LATEST_LSN,
  makeFlightView,
  makeSegmentView,
} from './fixtures.testkit.ts';
import { allStatesView, largeClusterView } from './states.testkit.ts';

interface SlotProgress {
  readonly slot: Slot;
  readonly state: 'acked' | 'stored' | 'sent' | 'down';
  /**
   * The message in flight for this slot: its kind, and the fraction of its route covered at the
   * view's time.
   */
  readonly inFlight: readonly ['redo' | 'ack', number] | null;
}

const SENT_US = 12_400;
const HOP_US: Readonly<Record<Az, number>> = { A: 250, B: 800, C: 860 };

function inFlightMessages(
  view: ClusterView,
  slots: readonly SlotProgress[],
): readonly FlightView[] {
  return slots.flatMap(({ slot, inFlight }, k) => {
    if (!inFlight) return [];
    const [kind, fraction] = inFlight;
    // All six redo messages are sent at the same time and differ only in latency.
    const sentUs =
      kind === 'redo' ? SENT_US : Math.round(view.timeUs - fraction * HOP_US[azOfSlot(slot)]);
    const hop =
      kind === 'redo' ? Math.round((view.timeUs - SENT_US) / fraction) : HOP_US[azOfSlot(slot)];
    const id: SegmentId = segmentId(0, slot);
    const host = hostOfSlot(0, slot, DEFAULT_CLUSTER_SHAPE);
    const ends =
      kind === 'redo'
        ? { from: 'W', to: id, fromHost: 'W', toHost: host }
        : { from: id, to: 'W', fromHost: host, toHost: 'W' };
    return [
      makeFlightView({
        id: 100 + k,
        kind,
        ...ends,
        sentUs,
        dueUs: sentUs + hop,
        ...(kind === 'redo' ? { first: 1040, count: 3 } : { label: '4 of 6' }),
      }),
    ];
  });
}

/** Adds an in-progress write of LSNs 1040 to 1042 to PG 0, with each segment in the given state. */
function withRecord(view: ClusterView, slots: readonly SlotProgress[]): ClusterView {
  const acked = slots.filter(({ state }) => state === 'acked').length;
  const groups = view.groups.map((each): GroupView => {
    if (each.id !== 0) return each;
    return {
      ...each,
      pgcl: acked >= 4 ? LATEST_LSN : 1039,
      tail: LATEST_LSN,
      healthy: slots.filter(({ state }) => state !== 'down').length,
      segments: each.segments.map((one) => {
        const progress = slots.find(({ slot }) => slot === one.slot);
        const isStored = progress?.state === 'acked' || progress?.state === 'stored';
        return isStored ? one : makeSegmentView(0, one.slot, DEFAULT_CLUSTER_SHAPE, 3);
      }),
      meter: {
        lsn: LATEST_LSN,
        slots: each.segments.map(({ slot, member, host }) => ({
          slot,
          member,
          host,
          state: slots.find((progress) => progress.slot === slot)?.state ?? 'missing',
        })),
        acked,
        needed: 4,
        durable: acked >= 4,
      },
    };
  });
  const vdl = acked >= 4 ? LATEST_LSN : 1039;
  return {
    ...view,
    groups,
    volume: { ...view.volume, vcl: vdl, vdl },
    flights: [...view.flights, ...inFlightMessages(view, slots)],
  };
}

const WAITING_COMMITS = [{ txn: 17, lsn: LATEST_LSN, sinceUs: 12_400 }];

/** Frame 1: a write in progress, with three acks received and the fourth about to arrive. */
export function firstWriteView(): ClusterView {
  const view = withRecord(idleClusterView(), [
    { slot: 'a', state: 'acked', inFlight: null },
    { slot: 'b', state: 'acked', inFlight: null },
    { slot: 'c', state: 'acked', inFlight: null },
    { slot: 'd', state: 'stored', inFlight: ['ack', 0.8] },
    { slot: 'e', state: 'sent', inFlight: ['redo', 0.72] },
    { slot: 'f', state: 'sent', inFlight: ['redo', 0.5] },
  ]);
  return {
    ...view,
    instances: view.instances.map((each) =>
      each.id === 'W'
        ? { ...each, waitingCommits: WAITING_COMMITS, readPoint: 1039 }
        : {
            ...each,
            readPoint: each.id === 'R1' ? 1039 : 1036,
            lagUs: each.id === 'R1' ? 900 : 1_700,
          },
    ),
    clients: view.clients.map((client, k) =>
      k === 0 ? { ...client, waitingSinceUs: 12_380, chart: 'waiting' } : client,
    ),
    transactions: [
      {
        txn: 17,
        session: 1,
        state: 'waiting for durability',
        first: 1040,
        last: LATEST_LSN,
        commitLsn: LATEST_LSN,
        groups: [0],
      },
    ],
    flights: [
      ...view.flights,
      makeFlightView({
        id: 300,
        kind: 'stream',
        from: 'W',
        to: 'R1',
        sentUs: 12_420,
        dueUs: 13_150,
        first: 1040,
        count: 3,
      }),
      makeFlightView({
        id: 301,
        kind: 'stream',
        from: 'W',
        to: 'R2',
        sentUs: 12_420,
        dueUs: 13_220,
        first: 1040,
        count: 3,
      }),
    ],
  };
}

const destinationOf = (slot: Slot) => {
  const id = segmentId(0, slot);
  return { to: id, toHost: hostOfSlot(0, slot, DEFAULT_CLUSTER_SHAPE) };
};

/** Returns the messages in flight while AZ C is down: a commit reply and the next redo record. */
function flightsWithZoneDown(): readonly FlightView[] {
  const next = { kind: 'redo', from: 'W', first: 1043, last: 1043, sentUs: 12_480 } as const;
  const dead = { lost: 'the host is down', dueUs: 12_866 };
  return [
    makeFlightView({
      id: 400,
      kind: 'reply',
      from: 'W',
      to: 'app2',
      sentUs: 12_600,
      dueUs: 13_000,
    }),
    makeFlightView({ ...next, ...destinationOf('a'), id: 401, sentUs: 12_730, dueUs: 12_980 }),
    makeFlightView({ ...next, ...destinationOf('b'), id: 402, sentUs: 12_730, dueUs: 12_990 }),
    makeFlightView({ ...next, ...destinationOf('c'), id: 403, dueUs: 13_080 }),
    makeFlightView({ ...next, ...destinationOf('d'), id: 404, dueUs: 13_280 }),
    makeFlightView({ ...next, ...destinationOf('e'), ...dead, id: 405, reach: 0.62 }),
    makeFlightView({ ...next, ...destinationOf('f'), ...dead, id: 406, reach: 0.6 }),
  ];
}

/** Frame 2: AZ C is down, but four acks still form a write quorum and commits succeed. */
function zoneDownView(): ClusterView {
  const slots = [...'abcdef'].map((slot, k) => ({
    slot: slot as Slot,
    state: k < 4 ? ('acked' as const) : ('down' as const),
    inFlight: null,
  }));
  const view = withRecord(idleClusterView(), slots);
  const inC = <T extends { readonly az: Az }>(list: readonly T[], patch: Partial<T>) =>
    list.map((each) => (each.az === 'C' ? { ...each, ...patch } : each));
  return {
    ...view,
    volume: { ...view.volume, allocated: 1043 },
    zones: inC(view.zones, { state: 'down' }),
    hosts: inC(view.hosts, { state: 'down', chart: 'down' }),
    instances: inC(view.instances, { state: 'down', chart: 'down', readPoint: 1036 }),
    groups: view.groups.map((each) => ({
      ...each,
      healthy: 4,
      segments: inC(each.segments, { state: 'down' }),
    })),
    clients: view.clients.map((client, k) =>
      k === 1 ? { ...client, waitingSinceUs: 12_100, chart: 'waiting' } : client,
    ),
    flights: flightsWithZoneDown(),
    counters: { ...view.counters, commits: 141, lost: 2 },
  };
}

const makeRow = (key: number, item: string) => ({
  key,
  values: [key, item],
  txn: 9,
  undo: null,
  deleted: false,
});

/**
 * Frame 3: R1 misses page 7 in its cache, and B2 reconstructs it from an older version and the
 * later redo records.
 */
export function pageRebuildView(): ClusterView {
  const view = idleClusterView();
  const rebuild: PageRebuildView = {
    segment: '0/d',
    host: 'B2',
    instance: 'R1',
    page: 7,
    readPoint: 1041,
    baseLsn: 1031,
    hit: false,
    phase: 'applying',
    startedUs: 12_500,
    nextUs: 12_890,
    left: [
      { lsn: 1038, what: 'row 104 put', rowKey: 104 },
      { lsn: 1040, what: 'row 107 put', rowKey: 107 },
      { lsn: 1041, what: 'row 101 put', rowKey: 101 },
    ],
    done: [
      { lsn: 1033, what: 'row 105 put', rowKey: 105 },
      { lsn: 1036, what: 'row 102 put', rowKey: 102 },
    ],
    pageLsn: 1036,
    rows: [
      makeRow(101, 'lamp'),
      makeRow(102, 'blue kettle'),
      makeRow(104, 'chair'),
      makeRow(105, 'desk'),
    ],
    kind: 'leaf',
  };
  return {
    ...view,
    instances: view.instances.map((each) =>
      each.id === 'R1'
        ? { ...each, pendingReads: [{ page: 7, readPoint: 1041, segment: '0/d' }], readPoint: 1041 }
        : each,
    ),
    rebuilds: [rebuild],
    flights: [
      makeFlightView({
        id: 500,
        kind: 'stream',
        from: 'W',
        to: 'R1',
        sentUs: 12_600,
        dueUs: 13_100,
        first: 1042,
      }),
      makeFlightView({
        id: 501,
        kind: 'gossip',
        from: '2/b',
        to: '2/c',
        fromHost: 'A2',
        toHost: 'B1',
        group: 2,
        sentUs: 12_500,
        dueUs: 13_250,
        txns: [],
      }),
    ],
  };
}

export interface ReferenceFrame {
  readonly name: string;
  readonly view: ClusterView;
  readonly shownUs: number;
  readonly options: DisplayOptions;
}

export const stillFrame = (name: string, view: ClusterView): ReferenceFrame => ({
  name,
  view,
  shownUs: view.timeUs,
  options: DEFAULT_DISPLAY_OPTIONS,
});

/** Returns all reference frames. The first three are the most important. */
export function referenceFrames(): readonly ReferenceFrame[] {
  const first = firstWriteView();
  const zoneOutage = zoneDownView();
  const page = pageRebuildView();
  return [
    {
      name: '1-first-write',
      view: first,
      shownUs: first.timeUs,
      options: { ...DEFAULT_DISPLAY_OPTIONS, changed: new Set(['acked:0/c']) },
    },
    {
      name: '2-zone-down',
      view: zoneOutage,
      shownUs: zoneOutage.timeUs,
      options: { ...DEFAULT_DISPLAY_OPTIONS, changed: new Set(['acked:0/d', 'commits']) },
    },
    {
      name: '3-page-rebuild',
      view: page,
      shownUs: page.timeUs + 6,
      options: { ...DEFAULT_DISPLAY_OPTIONS, followedRead: { instance: 'R1', page: 7 } },
    },
    stillFrame('4-states', allStatesView()),
    stillFrame('5-crowd', largeClusterView()),
    stillFrame('6-recovering', recoveringView()),
    stillFrame('7-promoting', promotingView()),
    stillFrame('8-zombie', zombieWriterView()),
    stillFrame('9-membership', membershipChangeView()),
    stillFrame('10-troubles', mixedFaultsView()),
    {
      ...stillFrame('11-all-groups', mixedFaultsView()),
      options: { ...DEFAULT_DISPLAY_OPTIONS, focusGroup: 'all' },
    },
  ];
}
