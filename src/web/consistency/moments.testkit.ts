import type { EntityKind } from '../../app/store/app-store.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  TestCluster,
} from '../../sim/aurora/integration/trial.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView, GroupView, HostView, InstanceView } from '../../sim/aurora/view/view.ts';

/** A thing in one of its states, and the run that brings it there. */
interface Case {
  readonly kind: EntityKind;
  readonly id: string;
  readonly is: string;
  reach(): ClusterView;
}

type Done = readonly [ms: number, act: Act];

interface StatusSetup {
  readonly is: string;
  readonly done: readonly Done[];
  /** The first moment after all was done at which this is true; by default that is at once. */
  readonly when?: (view: ClusterView) => boolean;
  readonly changes?: ConfigOverrides;
}

const crash = (target: string): Act => ({ op: 'crash', target });
const restore = (target: string): Act => ({ op: 'restore', target });
const slow = (target: string): Act => ({ op: 'slow', target, on: true });
const cut = (target: string): Act => ({ op: 'isolate', target, on: true });
const partly = (from: string, to: string): Act => ({
  op: 'partition',
  from: [from],
  to: [to],
  on: true,
});

const host =
  (is: (host: HostView) => boolean) =>
  ({ hosts }: ClusterView): boolean =>
    hosts.some((each) => each.id === 'A1' && is(each));
const instance =
  (id: string, is: (instance: InstanceView) => boolean) =>
  ({ instances }: ClusterView): boolean =>
    instances.some((each) => each.id === id && is(each));
const segmentMatches =
  (is: (segment: GroupView['segments'][number]) => boolean) =>
  ({ groups }: ClusterView): boolean =>
    groups[0]?.segments.some((each) => each.slot === 'a' && is(each)) ?? false;

/** Failures are noticed within half a second, and copies are small. */
const SOON: ConfigOverrides = {
  detection: {
    on: true,
    heartbeatUs: 100_000,
    instanceUs: 500_000,
    segmentUs: 500_000,
    endpointUs: 500_000,
  },
  segmentBytes: 100_000_000,
};

const BEHIND: readonly Done[] = [
  [5, crash('A1')],
  [60, restore('A1')],
];

const NODE: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'lost', done: [[5, { op: 'lose', target: 'A1' }]] },
  {
    is: 'lost, cut off before',
    done: [
      [4, cut('A1')],
      [5, { op: 'lose', target: 'A1' }],
    ],
  },
  {
    is: 'about to be patched',
    done: [[5, { op: 'patch', target: 'A1' }]],
    when: host(({ patching }) => patching),
  },
  {
    is: 'being patched',
    done: [[5, { op: 'patch', target: 'A1' }]],
    when: host(({ patching, state }) => patching && state !== 'up'),
  },
  { is: 'down', done: [[5, crash('A1')]] },
  {
    is: 'down, slow before',
    done: [
      [4, slow('A1')],
      [5, crash('A1')],
    ],
  },
  { is: 'restarting', done: BEHIND, when: host(({ state }) => state === 'restarting') },
  { is: 'cut off', done: [[5, cut('A1')]] },
  {
    is: 'cut off and slow',
    done: [
      [4, slow('A1')],
      [5, cut('A1')],
    ],
  },
  { is: 'slow', done: [[5, slow('A1')]] },
  {
    is: 'slow and partly cut off',
    done: [
      [4, slow('A1')],
      [5, partly('A1', 'W')],
    ],
  },
  { is: 'partly cut off', done: [[5, partly('A1', 'W')]] },
  { is: 'catching up', done: BEHIND, when: segmentMatches(({ state }) => state === 'catching up') },
  {
    is: 'about to miss a message',
    done: [[5, { op: 'drop-next', target: 'A1' }]],
    when: host(({ dropNext }) => dropNext),
  },
];

const WRITER: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'down', done: [[5, crash('W')]] },
  {
    is: 'restarting',
    done: [
      [5, crash('W')],
      [6, restore('W')],
    ],
    when: instance('W', ({ state }) => state === 'restarting'),
  },
  {
    is: 'recovering',
    done: [
      [5, crash('W')],
      [6, restore('W')],
    ],
    when: instance('W', ({ state }) => state === 'recovering'),
  },
  { is: 'cut off', done: [[5, cut('W')]] },
  { is: 'partly cut off', done: [[5, partly('W', 'control')]] },
  {
    is: 'replaced while it was cut off',
    done: [[5, cut('W')]],
    when: instance('W', ({ role }) => role === 'zombie'),
    changes: SOON,
  },
  {
    is: 'fenced',
    done: [[5, { op: 'promote', target: 'R1' }]],
    when: instance('W', ({ state }) => state === 'fenced'),
  },
];

const REPLICA: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'down', done: [[5, crash('R1')]] },
  {
    is: 'attaching',
    done: [
      [5, crash('R1')],
      [6, restore('R1')],
    ],
    when: instance('R1', ({ state }) => state === 'attaching'),
  },
  { is: 'cut off', done: [[5, cut('R1')]] },
  {
    is: 'taking over',
    done: [[5, { op: 'promote', target: 'R1' }]],
    when: instance('R1', ({ state }) => state === 'recovering'),
  },
];

const ADDED: StatusSetup = {
  is: 'being created',
  done: [[5, { op: 'add-instance', az: 'A' }]],
  when: instance('R3', ({ state }) => state === 'restarting'),
  changes: { replicas: 2 },
};

const ZONE: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'down', done: [[5, { op: 'crash-zone', az: 'A' }]] },
  { is: 'partly down', done: [[5, crash('A1')]] },
  { is: 'cut off', done: [[5, { op: 'isolate-zone', az: 'A', on: true }]] },
  {
    is: 'restarting',
    done: [
      [5, { op: 'crash-zone', az: 'A' }],
      [6, { op: 'restore-zone', az: 'A' }],
    ],
    when: host(({ state }) => state === 'restarting'),
  },
];

const SEGMENT_SETUPS: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'down', done: [[5, crash('A1')]] },
  { is: 'cut off', done: [[5, cut('A1')]] },
  { is: 'catching up', done: BEHIND, when: segmentMatches(({ state }) => state === 'catching up') },
  { is: 'damaged', done: [[5, { op: 'corrupt', target: '0/a', page: 4 }]] },
  {
    is: 'suspected',
    done: [[5, { op: 'replace', target: '0/a', reason: 'suspected' }]],
    when: segmentMatches(({ state }) => state === 'suspected'),
  },
];

const GROUP: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'short of one', done: [[5, crash('A1')]] },
  { is: 'without a write quorum', done: ['A1', 'A2', 'B1'].map((id) => [5, crash(id)]) },
  { is: 'without a read quorum', done: ['A1', 'A2', 'B1', 'B2'].map((id) => [5, crash(id)]) },
];

const CONTROL: readonly StatusSetup[] = [
  { is: 'well', done: [] },
  { is: 'down', done: [[5, { op: 'control', on: false }]] },
];

const restored = (is: string, when: NonNullable<StatusSetup['when']>): StatusSetup => ({
  is,
  done: [[50, { op: 'restore-volume', toUs: 30_000 }]],
  when,
  changes: { ...SOON, backupEveryUs: 5_000 },
});

const RESTORED: readonly StatusSetup[] = [
  restored('being made', (view) => view.restored !== null),
  restored('well', (view) => view.restored?.state === 'open'),
];

/** Half a millisecond is less than any state lasts. */
const POLL_INTERVAL_MS = 0.5;

function reached({ is, done, when = () => true, changes }: StatusSetup): ClusterView {
  const cluster = new TestCluster(
    idleConfig(changes),
    done.map(([ms, act]) => actAt(ms, act)),
  );
  const fromMs = Math.max(5, ...done.map(([ms]) => ms));
  for (let ms = fromMs; ms < fromMs + 10_000; ms += POLL_INTERVAL_MS) {
    const view = buildClusterView(cluster.runTo(ms).kernel);
    if (when(view)) return view;
  }
  throw new Error(`A run never comes to what is ${is}.`);
}

const casesOf = (kind: EntityKind, id: string, setups: readonly StatusSetup[]): readonly Case[] =>
  setups.map((setup) => ({ kind, id, is: setup.is, reach: () => reached(setup) }));

/** Each kind of thing in each state that it can have. */
export const CASES: readonly Case[] = [
  ...casesOf('node', 'A1', NODE),
  ...casesOf('instance', 'W', WRITER),
  ...casesOf('instance', 'R1', REPLICA),
  ...casesOf('instance', 'R3', [ADDED]),
  ...casesOf('zone', 'A', ZONE),
  ...casesOf('segment', '0/a', SEGMENT_SETUPS),
  ...casesOf('group', '0', GROUP),
  ...casesOf('service', 'control', CONTROL),
  ...casesOf('service', 'restored', RESTORED),
];
