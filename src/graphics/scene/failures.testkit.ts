/** Cluster view fixtures for recovery, failover, membership changes, backup and restore. */

import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import type {
  FailoverView,
  RecoveryView,
  TruncationRangeView,
} from '../../sim/aurora/volume/control-views.ts';
import { segmentId } from '../../sim/aurora/volume/topology.ts';
import {
  DEFAULT_CLUSTER_SHAPE,
  hostOfSlot,
  idleClusterView,
  makeFlightView,
  makeSegmentView,
} from './fixtures.testkit.ts';

const TRUNCATION_RANGE: TruncationRangeView = { epoch: 4, above: 1039, upTo: 2039 };

export const withInstance = (
  view: ClusterView,
  id: string,
  patch: Partial<InstanceView>,
): ClusterView => ({
  ...view,
  instances: view.instances.map((each) => (each.id === id ? { ...each, ...patch } : each)),
});

export const withGroup = (
  view: ClusterView,
  id: number,
  change: (group: GroupView) => Partial<GroupView>,
): ClusterView => ({
  ...view,
  groups: view.groups.map((each) => (each.id === id ? { ...each, ...change(each) } : each)),
});

const recoveryState = (
  phase: RecoveryView['phase'],
  replyCounts: readonly number[],
): RecoveryView => ({
  phase,
  sinceUs: 12_000,
  epoch: 4,
  groups: replyCounts.map((count, id) => ({
    id,
    answered:
      idleClusterView()
        .groups[id]?.segments.slice(1, 1 + count)
        .map((s) => s.id) ?? [],
    needed: phase === 'polling' ? 3 : 4,
    complete: count >= (phase === 'polling' ? 3 : 4),
  })),
  hangs: false,
  vcl: phase === 'polling' ? null : 1041,
  vdl: phase === 'polling' ? null : 1039,
  range: phase === 'polling' ? null : TRUNCATION_RANGE,
});

/**
 * Returns a view in which the restarted writer is polling a read quorum of every protection group.
 */
export function recoveringView(): ClusterView {
  const view = withInstance(idleClusterView(), 'W', {
    state: 'recovering',
    chart: 'recovering › polling',
    recovery: recoveryState('polling', [2, 3, 3, 1]),
    cache: [],
    epoch: 4,
  });
  const request = { kind: 'recovery', from: 'W', first: null, last: null, count: 0 } as const;
  return {
    ...view,
    endpoint: { writer: 'W', sinceUs: 0, moving: true },
    clients: view.clients.map((client) => ({ ...client, waitingSinceUs: 12_000 })),
    flights: [
      makeFlightView({ ...request, id: 700, to: '0/f', toHost: 'C2', label: 'epoch 4' }),
      makeFlightView({
        ...request,
        id: 701,
        kind: 'recovery-answer',
        from: '0/d',
        fromHost: 'B2',
        to: 'W',
        sentUs: 12_600,
        label: 'complete to 1041',
      }),
    ],
  };
}

const failoverState = (patch: Partial<FailoverView>): FailoverView => ({
  phase: 'detecting',
  from: 'W',
  target: null,
  sinceUs: 11_000,
  phaseSinceUs: 12_000,
  ...patch,
});

/** Returns a view in which the old writer is down and R1 is truncating the log to take over. */
export function promotingView(): ClusterView {
  const dead = withInstance(idleClusterView(), 'W', { state: 'down', role: 'replica', cache: [] });
  const view = withInstance(dead, 'R1', {
    role: 'writer',
    state: 'recovering',
    chart: 'recovering › truncating',
    recovery: recoveryState('truncating', [4, 3, 2, 4]),
    epoch: 4,
  });
  return {
    ...view,
    volume: {
      ...view.volume,
      epoch: 4,
      vdl: 1039,
      vcl: 1041,
      allocated: 1041,
      ranges: [TRUNCATION_RANGE],
    },
    endpoint: { writer: 'R1', sinceUs: 12_000, moving: true },
    control: {
      ...view.control,
      failover: failoverState({ phase: 'recovering', target: 'R1' }),
      suspects: ['W'],
    },
    clients: view.clients.map((client, k) => ({
      ...client,
      waitingSinceUs: k < 3 ? 12_000 : null,
    })),
  };
}

/**
 * Returns a view in which R1 is the writer in epoch 4 and is rolling back two transactions, while
 * the old writer still acts as a writer.
 */
export function zombieWriterView(): ClusterView {
  const old = withInstance(idleClusterView(), 'W', {
    role: 'zombie',
    refusedBy: 4,
    cutFrom: ['control'],
    readPoint: 1036,
    waitingCommits: [{ txn: 17, lsn: 1041, sinceUs: 12_000 }],
  });
  const view = withInstance(old, 'R1', { role: 'writer', epoch: 4, undoLeft: 2, readPoint: 2042 });
  return {
    ...view,
    volume: {
      ...view.volume,
      epoch: 4,
      vdl: 2042,
      vcl: 2042,
      allocated: 2043,
      ranges: [TRUNCATION_RANGE],
    },
    endpoint: { writer: 'R1', sinceUs: 12_000, moving: false },
    groups: view.groups.map((group) => ({
      ...group,
      tail: 2042,
      segments: group.segments.map((one) => ({
        ...one,
        ranges: one.slot === 'f' ? [] : [TRUNCATION_RANGE],
        recent:
          one.slot === 'f'
            ? [...one.recent.slice(-7), 1041]
            : [...one.recent.filter((lsn) => lsn <= 1039), 2040, 2042],
        scl: one.slot === 'f' ? 1041 : 2042,
        epochs: { ...one.epochs, volume: one.slot === 'f' ? 3 : 4 },
      })),
    })),
    clients: view.clients.map((client, k) => ({ ...client, endpoint: k === 0 ? 'W' : 'R1' })),
    flights: [
      makeFlightView({
        id: 710,
        kind: 'refusal',
        from: '0/c',
        fromHost: 'B1',
        to: 'W',
        first: null,
        last: null,
        label: 'stale volume epoch',
      }),
    ],
  };
}

/**
 * Returns a view in which segment F is suspect and its replacement G is hydrating on C3. In PG 1, E
 * has also failed and H is replacing it.
 */
export function membershipChangeView(): ClusterView {
  const view = idleClusterView();
  const newSegment = (
    group: number,
    slot: 'e' | 'f',
    member: string,
    host: string,
    percent: number,
  ) => ({
    ...makeSegmentView(group, slot, DEFAULT_CLUSTER_SHAPE, 6),
    id: `${group}/${member}@${host}` as `${number}/f`,
    member,
    host,
    percent,
    state: 'hydrating' as const,
    chart: 'hydrating',
  });
  const g = newSegment(0, 'f', 'g', 'C3', 38);
  const h = newSegment(1, 'e', 'h', 'C1', 5);
  const g1 = newSegment(1, 'f', 'g', 'C2', 71);
  const toReplacement = (newMember: typeof g) => ({
    member: newMember.member,
    segment: newMember.id,
    host: newMember.host,
    percent: newMember.percent,
    hydrated: false,
    doneAtUs: 5_000_000,
    source: segmentId(newMember.group, 'd'),
  });
  const withReplacements = (
    group: GroupView,
    added: readonly (typeof g)[],
  ): Partial<GroupView> => ({
    membershipEpoch: 1 + added.length,
    places: group.places.map((place) => {
      const newMember = added.find(({ slot }) => slot === place.slot);
      return newMember ? { ...place, replacement: toReplacement(newMember) } : place;
    }),
    segments: [
      ...group.segments.map((one) =>
        added.some(({ slot }) => slot === one.slot) ? { ...one, state: 'suspected' as const } : one,
      ),
      ...added,
    ],
    meter: group.meter && {
      ...group.meter,
      slots: [
        ...group.meter.slots.map((slotState) => ({
          ...slotState,
          state: added.some(({ slot }) => slot === slotState.slot)
            ? ('down' as const)
            : slotState.state,
        })),
        ...added.map(({ slot, member, host }) => ({
          slot,
          member,
          host,
          state: 'stored' as const,
        })),
      ],
      acked: 4,
    },
  });
  const quorumOfFour = (members: string) => ({ k: 4, of: [...members] });
  const one = withGroup(view, 0, (group) => ({
    ...withReplacements(group, [g]),
    write: { and: [quorumOfFour('abcdef'), quorumOfFour('abcdeg')] },
    writeText: '4/6 of abcdef AND 4/6 of abcdeg',
    readText: '3/6 of abcdef',
  }));
  const two = withGroup(one, 1, (group) => ({
    ...withReplacements(group, [h, g1]),
    write: {
      and: [
        quorumOfFour('abcdef'),
        quorumOfFour('abcdeg'),
        quorumOfFour('abcdhf'),
        quorumOfFour('abcdhg'),
      ],
    },
    writeText: '4/6 of abcdef AND 4/6 of abcdeg AND 4/6 of abcdhf AND 4/6 of abcdhg',
  }));
  const newSegments = [g, h, g1];
  return {
    ...two,
    hosts: two.hosts.map((host) => ({
      ...host,
      segments: [
        ...host.segments,
        ...newSegments.filter((s) => s.host === host.id).map((s) => s.id),
      ],
      state: host.id === hostOfSlot(0, 'f', DEFAULT_CLUSTER_SHAPE) ? ('down' as const) : host.state,
    })),
    control: { ...two.control, suspects: ['C2'] },
    flights: [
      makeFlightView({
        id: 720,
        kind: 'hydration',
        from: '0/e',
        fromHost: 'C1',
        to: g.id,
        toHost: 'C3',
        first: null,
        last: null,
        label: '3.8 GB',
      }),
    ],
  };
}

/**
 * Returns a view with full and tail segments, a corrupt page, a 3/4 quorum without AZ C, a lagging
 * backup and an unavailable control plane.
 */
export function mixedFaultsView(): ClusterView {
  const view = idleClusterView();
  const first = withGroup(view, 0, (group) => ({
    write: {
      or: [
        { k: 4, of: [...'abcdef'] },
        { k: 3, of: [...'ace'] },
      ],
    },
    writeText: '4/6 of abcdef OR 3/3 of ace',
    segments: group.segments.map((one, k) => ({
      ...one,
      kind: k % 2 === 0 ? ('full' as const) : ('tail' as const),
      damage: one.slot === 'c' ? [{ page: 7, state: 'found' as const }] : [],
      backedUpTo: 1035,
    })),
  }));
  const both = withGroup(first, 1, (group) => ({
    write: { k: 3, of: [...'abcd'] },
    writeText: '3/4 of abcd',
    places: group.places.map((place) => ({ ...place, struck: 'ef'.includes(place.slot) })),
  }));
  return {
    ...both,
    volume: { ...both.volume, model: 'full-tail', geometryEpoch: 2 },
    hosts: both.hosts.map((host) => {
      if (host.id === 'B3') return { ...host, state: 'lost' as const };
      if (host.id === 'A4') return { ...host, patching: true, state: 'restarting' as const };
      return host.id === 'A1' ? { ...host, cutFrom: ['control'] } : host;
    }),
    control: { ...both.control, state: 'unavailable', chart: 'unavailable' },
    store: { backedUpTo: 1035, restorableToUs: view.timeUs - 7_000_000, behind: 7 },
    restored: { state: 'open', asOfUs: 9_000, vdl: 1031, percent: 100 },
  };
}
