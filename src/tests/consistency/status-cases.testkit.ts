import type { EntityKind } from '../../app/store/app-store.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView, GroupView, HostView, InstanceView } from '../../sim/aurora/view/view.ts';

/**
 * A test case: an entity in a given status, and a function that runs a cluster until the entity has
 * that status.
 */
interface StatusCase {
  readonly kind: EntityKind;
  readonly id: string;
  readonly label: string;
  buildView(): ClusterView;
}

type TimedAct = readonly [ms: number, act: Act];

interface StatusSetup {
  readonly label: string;
  readonly acts: readonly TimedAct[];
  /**
   * The stop condition. After the last act, the cluster runs until this returns true. By default,
   * it stops right after the last act.
   */
  readonly until?: (view: ClusterView) => boolean;
  readonly changes?: ConfigOverrides;
}

const crash = (target: string): Act => ({ op: 'crash', target });
const restore = (target: string): Act => ({ op: 'restore', target });
const slow = (target: string): Act => ({ op: 'slow', target, on: true });
const isolate = (target: string): Act => ({ op: 'isolate', target, on: true });
const partition = (from: string, to: string): Act => ({
  op: 'partition',
  from: [from],
  to: [to],
  on: true,
});

const hostMatches =
  (predicate: (host: HostView) => boolean) =>
  ({ hosts }: ClusterView): boolean =>
    hosts.some((each) => each.id === 'A1' && predicate(each));
const instanceMatches =
  (id: string, predicate: (instance: InstanceView) => boolean) =>
  ({ instances }: ClusterView): boolean =>
    instances.some((each) => each.id === id && predicate(each));
const segmentMatches =
  (predicate: (segment: GroupView['segments'][number]) => boolean) =>
  ({ groups }: ClusterView): boolean =>
    groups[0]?.segments.some((each) => each.slot === 'a' && predicate(each)) ?? false;

/** Detects failures within 500 ms and uses small segments. */
const FAST_DETECTION: ConfigOverrides = {
  detection: {
    on: true,
    heartbeatUs: 100_000,
    instanceUs: 500_000,
    segmentUs: 500_000,
    endpointUs: 500_000,
  },
  segmentBytes: 100_000_000,
};

const CRASH_AND_RESTART: readonly TimedAct[] = [
  [5, crash('A1')],
  [60, restore('A1')],
];

const NODE_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'destroyed', acts: [[5, { op: 'lose', target: 'A1' }]] },
  {
    label: 'partitioned, then destroyed',
    acts: [
      [4, isolate('A1')],
      [5, { op: 'lose', target: 'A1' }],
    ],
  },
  {
    label: 'empty',
    acts: [
      [5, { op: 'lose', target: 'A1' }],
      [6, restore('A1')],
    ],
    until: hostMatches(({ state }) => state === 'up'),
  },
  {
    label: 'about to be patched',
    acts: [[5, { op: 'patch', target: 'A1' }]],
    until: hostMatches(({ patching }) => patching),
  },
  {
    label: 'being patched',
    acts: [[5, { op: 'patch', target: 'A1' }]],
    until: hostMatches(({ patching, state }) => patching && state !== 'up'),
  },
  { label: 'down', acts: [[5, crash('A1')]] },
  {
    label: 'slow, then down',
    acts: [
      [4, slow('A1')],
      [5, crash('A1')],
    ],
  },
  {
    label: 'restarting',
    acts: CRASH_AND_RESTART,
    until: hostMatches(({ state }) => state === 'restarting'),
  },
  { label: 'partitioned', acts: [[5, isolate('A1')]] },
  {
    label: 'partitioned and slow',
    acts: [
      [4, slow('A1')],
      [5, isolate('A1')],
    ],
  },
  { label: 'slow', acts: [[5, slow('A1')]] },
  {
    label: 'slow and partly partitioned',
    acts: [
      [4, slow('A1')],
      [5, partition('A1', 'W')],
    ],
  },
  { label: 'partly partitioned', acts: [[5, partition('A1', 'W')]] },
  {
    label: 'catching up',
    acts: CRASH_AND_RESTART,
    until: segmentMatches(({ state }) => state === 'catching up'),
  },
  {
    label: 'about to miss a message',
    acts: [[5, { op: 'drop-next', target: 'A1' }]],
    until: hostMatches(({ dropNext }) => dropNext),
  },
];

const WRITER_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'down', acts: [[5, crash('W')]] },
  {
    label: 'restarting',
    acts: [
      [5, crash('W')],
      [6, restore('W')],
    ],
    until: instanceMatches('W', ({ state }) => state === 'restarting'),
  },
  {
    label: 'recovering',
    acts: [
      [5, crash('W')],
      [6, restore('W')],
    ],
    until: instanceMatches('W', ({ state }) => state === 'recovering'),
  },
  { label: 'partitioned', acts: [[5, isolate('W')]] },
  { label: 'partly partitioned', acts: [[5, partition('W', 'control')]] },
  {
    label: 'replaced while partitioned',
    acts: [[5, isolate('W')]],
    until: instanceMatches('W', ({ role }) => role === 'zombie'),
    changes: FAST_DETECTION,
  },
  {
    label: 'fenced',
    acts: [[5, { op: 'promote', target: 'R1' }]],
    until: instanceMatches('W', ({ state }) => state === 'fenced'),
    // With detection, a requested failover stops the old writer instead.
    changes: { detection: { ...idleConfig(FAST_DETECTION).detection, on: false } },
  },
];

const REPLICA_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'down', acts: [[5, crash('R1')]] },
  {
    label: 'attaching',
    acts: [
      [5, crash('R1')],
      [6, restore('R1')],
    ],
    until: instanceMatches('R1', ({ state }) => state === 'attaching'),
  },
  { label: 'partitioned', acts: [[5, isolate('R1')]] },
  {
    label: 'being promoted',
    acts: [[5, { op: 'promote', target: 'R1' }]],
    until: instanceMatches('R1', ({ state }) => state === 'recovering'),
    changes: FAST_DETECTION,
  },
];

const NEW_INSTANCE_SETUP: StatusSetup = {
  label: 'being created',
  acts: [[5, { op: 'add-instance', az: 'A' }]],
  until: instanceMatches('R3', ({ state }) => state === 'restarting'),
  changes: { replicas: 2 },
};

const ZONE_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'down', acts: [[5, { op: 'crash-zone', az: 'A' }]] },
  { label: 'partly down', acts: [[5, crash('A1')]] },
  { label: 'partitioned', acts: [[5, { op: 'isolate-zone', az: 'A', on: true }]] },
  {
    label: 'restarting',
    acts: [
      [5, { op: 'crash-zone', az: 'A' }],
      [6, { op: 'restore-zone', az: 'A' }],
    ],
    until: hostMatches(({ state }) => state === 'restarting'),
  },
];

const SEGMENT_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'down', acts: [[5, crash('A1')]] },
  { label: 'partitioned', acts: [[5, isolate('A1')]] },
  {
    label: 'catching up',
    acts: CRASH_AND_RESTART,
    until: segmentMatches(({ state }) => state === 'catching up'),
  },
  { label: 'damaged', acts: [[5, { op: 'corrupt', target: '0/a', page: 4 }]] },
  {
    label: 'suspected',
    acts: [[5, { op: 'replace', target: '0/a', reason: 'suspected' }]],
    until: segmentMatches(({ state }) => state === 'suspected'),
  },
];

const GROUP_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'missing one segment', acts: [[5, crash('A1')]] },
  { label: 'without a write quorum', acts: ['A1', 'A2', 'B1'].map((id) => [5, crash(id)]) },
  { label: 'without a read quorum', acts: ['A1', 'A2', 'B1', 'B2'].map((id) => [5, crash(id)]) },
];

const CONTROL_PLANE_SETUPS: readonly StatusSetup[] = [
  { label: 'healthy', acts: [] },
  { label: 'down', acts: [[5, { op: 'control', on: false }]] },
];

const restoredVolumeSetup = (
  label: string,
  until: NonNullable<StatusSetup['until']>,
): StatusSetup => ({
  label,
  acts: [[50, { op: 'restore-volume', toUs: 30_000 }]],
  until,
  changes: { ...FAST_DETECTION, backupEveryUs: 5_000 },
});

const RESTORED_VOLUME_SETUPS: readonly StatusSetup[] = [
  restoredVolumeSetup('being restored', (view) => view.restored !== null),
  restoredVolumeSetup('healthy', (view) => view.restored?.state === 'open'),
];

/** Shorter than the duration of any status, so that polling misses none. */
const POLL_INTERVAL_MS = 0.5;

function runUntilStatus({ label, acts, until = () => true, changes }: StatusSetup): ClusterView {
  const cluster = new TestCluster(
    idleConfig(changes),
    acts.map(([ms, act]) => actAt(ms, act)),
  );
  const fromMs = Math.max(5, ...acts.map(([ms]) => ms));
  for (let ms = fromMs; ms < fromMs + 10_000; ms += POLL_INTERVAL_MS) {
    const view = buildClusterView(cluster.runTo(ms).kernel);
    if (until(view)) return view;
  }
  throw new Error(`The run never reached this status: ${label}.`);
}

const casesOf = (
  kind: EntityKind,
  id: string,
  setups: readonly StatusSetup[],
): readonly StatusCase[] =>
  setups.map((setup) => ({ kind, id, label: setup.label, buildView: () => runUntilStatus(setup) }));

/** Every kind of entity in every status that it can have. */
export const STATUS_CASES: readonly StatusCase[] = [
  ...casesOf('node', 'A1', NODE_SETUPS),
  ...casesOf('instance', 'W', WRITER_SETUPS),
  ...casesOf('instance', 'R1', REPLICA_SETUPS),
  ...casesOf('instance', 'R3', [NEW_INSTANCE_SETUP]),
  ...casesOf('zone', 'A', ZONE_SETUPS),
  ...casesOf('segment', '0/a', SEGMENT_SETUPS),
  ...casesOf('group', '0', GROUP_SETUPS),
  ...casesOf('service', 'control', CONTROL_PLANE_SETUPS),
  ...casesOf('service', 'restored', RESTORED_VOLUME_SETUPS),
];
