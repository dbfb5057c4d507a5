import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate';
import { startMachine as born, createCompiledDriver } from '../../engine/charts/driver.ts';
import type { Message } from '../../engine/effect.ts';
import { actorSpecFor } from '../aurora.ts';
import type { Client } from '../client/client-connection.ts';
import { getClient } from '../view/view-actors.ts';
import { INITIAL_EPOCHS } from '../volume/epochs.ts';
import { hostIds } from '../volume/topology.ts';
import { begin, selectOrders, update } from './faults.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  idleConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from './test-cluster.testkit.ts';

const RUNNING_TRANSITIONS = 'HEARTBEAT_DUE CRASH→down';

/**
 * The expected transitions of the instance chart. Maps each state to the events that it accepts. An
 * arrow after an event names the target state.
 */
export const INSTANCE_TRANSITIONS: Readonly<Record<string, string>> = {
  open: `${RUNNING_TRANSITIONS} QUERY RUN RAW FLUSH ACK PAGE READ_REFUSED→fenced READ_REFUSED OVERDUE SEND_STREAM
    PROBE FEEDBACK ATTACH FORWARD FORWARD_DUE PURGE RESEND TELL_POINTS GEOMETRY ASK_AGAIN_TO_GROW READY_AGAIN ENDPOINT→fenced ENDPOINT
    ASK_SILENT WATCH MEMBERSHIP ASK_MEMBERSHIP REFUSED→fenced REFUSED STREAM→fenced SHUT_DOWN→restarting PATCH→restarting PATCH`,
  recovering: `${RUNNING_TRANSITIONS} QUERY REFUSED→fenced REFUSED MEMBERSHIP ASK_MEMBERSHIP
    SHUT_DOWN→restarting VOLUME_REFUSED→restarting`,
  'recovering.claiming': 'VOLUME_OPENED→polling RECOVERY_AGAIN',
  'recovering.polling': 'RECOVERY_STATE RECOVERY_AGAIN GRACE_OVER→truncating',
  'recovering.truncating': 'RANGE_RECORDED TRUNCATED RECOVERY_AGAIN TRUNCATION_DONE→completing',
  'recovering.completing': 'ACK TRUNCATED RECOVERY_AGAIN COMPLETED→opening',
  'recovering.opening':
    'PAGE READ_REFUSED→#instance.fenced READ_REFUSED OVERDUE OPENED→#instance.open',
  fenced: `${RUNNING_TRANSITIONS} QUERY START_OVER→restarting`,
  following: `${RUNNING_TRANSITIONS} STREAM→attaching STREAM REDO_APPLIED QUERY RUN PAGE READ_REFUSED→attaching READ_REFUSED OVERDUE FEEDBACK_DUE
    FORWARDED FORWARD_DUE MEMBERSHIP ASK_MEMBERSHIP STREAM_GAP→attaching PARTITIONED FALLEN_BEHIND→restarting ENDPOINT→attaching TAKE_OVER→restarting TAKE_OVER→recovering`,
  attaching: `${RUNNING_TRANSITIONS} ATTACHED→following RESUMED→following PARTITIONED FALLEN_BEHIND→restarting STREAM QUERY MEMBERSHIP ATTACH_AGAIN FORWARDED FORWARD_DUE ENDPOINT TAKE_OVER→restarting TAKE_OVER→recovering`,
  down: 'QUERY RESTORE→restarting',
  restarting: `${RUNNING_TRANSITIONS} QUERY REGISTER_DUE ROLE ROLE→recovering ROLE→attaching`,
  absent: 'QUERY TAKE_OVER→restarting LAUNCH→restarting',
};

/**
 * The control plane events for failover, opening the volume, endpoint lookups and volume growth.
 */
export const CONTROL_PLANE_EVENTS =
  'ASK_GEOMETRY HOSTED GROW GROW_NEXT GROW_AGAIN REGISTER OPEN_VOLUME RECORD_RANGE VOLUME_READY RESOLVE HEARTBEAT WATCH PROMOTE ASK_AGAIN RECONNECTED';

export const CLIENT_TRANSITIONS: Readonly<Record<string, string>> = {
  idle: 'SUBMIT→waiting REPLY PATIENCE_OVER SIMULATION',
  waiting:
    'SUBMIT REPLY REPLY REPLY→reconnecting REPLY REPLY→idle PATIENCE_OVER SIMULATION ENDPOINT READ_TIMEOUT',
  reconnecting: 'SUBMIT REPLY LOOK_UP→waiting LOOK_UP ENDPOINT→waiting PATIENCE_OVER SIMULATION',
};

/** Failure detection settings with heartbeats and failover ten times faster than the defaults. */
export const FAST_DETECTION = {
  on: true,
  heartbeatUs: 100_000,
  instanceUs: 500_000,
  segmentUs: 1_000_000,
  endpointUs: 500_000,
} as const;

type Script = readonly [ms: number, script: () => TestCluster];

const smallConfig = { groups: 1, pagesPerGroup: 31, replicas: 0, connections: 1 } as const;
const clusterEndpointQuery = sqlAct(101, [selectOrders(1_000)], 'cluster');
const hosts = ['A1', 'A2', 'A3', 'A4', 'B1', 'B2', 'B3', 'B4'];

/**
 * Scenarios in which the writer crashes, is replaced, is partitioned, or restarts. Each entry is a
 * duration and a cluster factory.
 */
export const INSTANCE_LIFECYCLE_SCRIPTS: readonly Script[] = [
  // The only instance goes down with its zone, and the user adds another.
  [
    1_000,
    () =>
      new TestCluster(idleConfig({ ...smallConfig, detection: FAST_DETECTION }), [
        actAt(1, { op: 'crash-zone', az: 'A' }),
        actAt(2, { op: 'add-instance', az: 'B' }),
        actAt(500, { op: 'control', on: false }),
        actAt(600, { op: 'restore-zone', az: 'A' }),
      ]),
  ],
  // A failover's target is killed while it restarts.
  [
    1_500,
    () =>
      new TestCluster(idleConfig({ ...smallConfig, replicas: 1, detection: FAST_DETECTION }), [
        actAt(1, { op: 'promote', target: 'R1' }),
        actAt(100, { op: 'crash', target: 'R1' }),
        actAt(110, { op: 'restore', target: 'R1' }),
      ]),
  ],
  // A patch waits for an open transaction, and a statement waits for the patch.
  [
    200,
    () =>
      new TestCluster(idleConfig(smallConfig), [
        actAt(1, sqlAct(101, [begin])),
        actAt(5, { op: 'patch', target: 'W' }),
        actAt(10, sqlAct(101, [{ kind: 'commit' }])),
        actAt(50, clusterEndpointQuery),
      ]),
  ],
  // The writer crashes and recovers in place while the control plane and most storage nodes are
  // down.
  [
    6_000,
    () =>
      new TestCluster(
        testConfig({ groups: 2, pagesPerGroup: 31, connections: 2, workload: { perSecond: 30 } }),
        [
          actAt(200, { op: 'crash', target: 'W' }),
          actAt(250, sqlAct(101, [selectOrders(1_000)])),
          actAt(300, { op: 'restore', target: 'W' }),
          actAt(310, sqlAct(102, [selectOrders(1_000)])),
          actAt(390, { op: 'control', on: false }),
          actAt(900, { op: 'control', on: true }),
          ...hosts.map((target) => actAt(901, { op: 'crash', target })),
          actAt(1_300, clusterEndpointQuery),
          ...hosts.map((target) => actAt(1_800, { op: 'restore', target })),
          actAt(3_000, { op: 'crash', target: 'W' }),
          actAt(3_010, { op: 'restore', target: 'W' }),
          actAt(3_050, { op: 'crash', target: 'W' }),
          actAt(3_060, { op: 'restore', target: 'W' }),
          actAt(3_162, { op: 'crash', target: 'W' }),
          actAt(3_200, { op: 'restore', target: 'W' }),
        ],
      ),
  ],
  // The writer is replaced while it is partitioned. Several manual failovers follow.
  [
    9_000,
    () =>
      new TestCluster(
        testConfig({
          detection: FAST_DETECTION,
          groups: 2,
          pagesPerGroup: 31,
          connections: 2,
          workload: { perSecond: 20 },
        }),
        [
          actAt(100, sqlAct(101, [begin, update(1_000, 'anvil')], 'cluster')),
          actAt(200, { op: 'isolate', target: 'W', on: true }),
          actAt(400, sqlAct(102, [update(1_040, 'anvil')], 'cluster')),
          actAt(2_300, { op: 'isolate', target: 'W', on: false }),
          actAt(2_350, sqlAct(103, [selectOrders(1_000)])),
          actAt(2_600, sqlAct(101, [update(1_000, 'bell')], 'cluster')),
          actAt(3_500, { op: 'promote', target: 'R2' }),
          actAt(4_500, { op: 'control', on: false }),
          actAt(5_000, { op: 'promote', target: 'W' }),
          actAt(5_500, { op: 'control', on: true }),
          actAt(6_000, { op: 'isolate', target: 'R1', on: true }),
          actAt(6_050, { op: 'promote', target: 'R1' }),
          actAt(7_000, { op: 'isolate', target: 'R1', on: false }),
        ],
      ),
  ],
  // The writer crashes with no replica to promote, so a new instance is launched much later.
  [
    20_000,
    () =>
      new TestCluster(idleConfig({ ...smallConfig, detection: FAST_DETECTION }), [
        actAt(100, { op: 'crash', target: 'W' }),
        actAt(110, clusterEndpointQuery),
        actAt(15_000, clusterEndpointQuery),
      ]),
  ],
  // No instance becomes the writer, so the client times out.
  [
    64_000,
    () =>
      new TestCluster(idleConfig(smallConfig), [
        actAt(100, { op: 'crash', target: 'W' }),
        actAt(110, clusterEndpointQuery),
        actAt(120, clusterEndpointQuery),
      ]),
  ],
];

/**
 * A message delivered directly to an actor in a given state, for a transition that a scenario would
 * reach only if two rare events coincided.
 */
interface InjectedMessage {
  readonly row: string;
  readonly to: string;
  readonly message: Message;
  /**
   * A cluster in which the actor is already in that state. If omitted, a newly created actor is
   * forced into the state.
   */
  readonly testCluster?: TestCluster;
  /** The settings of that newly created actor. */
  readonly config?: ConfigOverrides;
}

const NEWER_EPOCHS = { ...INITIAL_EPOCHS, volume: 9 };
const staleFields = { epochs: INITIAL_EPOCHS, ranges: [] };
const refused = message('REFUSED', { segment: '0/a', group: 0, epochs: NEWER_EPOCHS });
const readRefused = { request: 99, segment: '0/a', reason: 'behind' };
const stream = message('STREAM', { epoch: 9, sequence: 1, records: [], vdl: 1, vdlAtUs: 0 });
const endpoint = message('ENDPOINT', { writer: 'R2', epoch: 9 });
const takeOver = message('TAKE_OVER', { epoch: 1, launchUs: 1 });
const query = message('QUERY', { session: 1, begins: true, statement: begin, text: '' });

function message(type: string, fields: object = {}): Message {
  return { type, ...fields } as Message;
}

const INSTANCE_INJECTIONS: readonly InjectedMessage[] = [
  [
    'open READ_REFUSED→fenced',
    'W',
    message('READ_REFUSED', { ...readRefused, epochs: NEWER_EPOCHS }),
  ],
  ['open REFUSED→fenced', 'W', refused],
  ['open STREAM→fenced', 'W', stream],
  ['open READY_AGAIN', 'W', message('READY_AGAIN')],
  ['open SHUT_DOWN→restarting', 'W', message('SHUT_DOWN')],
  ['fenced CRASH→down', 'W', message('CRASH')],
  ['attaching HEARTBEAT_DUE', 'R1', message('HEARTBEAT_DUE')],
  ['attaching CRASH→down', 'R1', message('CRASH')],
  ['attaching ENDPOINT', 'R1', endpoint],
  ['attaching TAKE_OVER→restarting', 'R1', takeOver],
  ['following STREAM→attaching', 'R1', stream],
  ['following ENDPOINT→attaching', 'R1', endpoint],
  ['open FORWARD', 'W', message('FORWARD', { session: 101, epoch: 1, wants: 'vdl' })],
  ['open FORWARD_DUE', 'W', message('FORWARD_DUE')],
  ...['following', 'attaching'].flatMap((state) =>
    ['FORWARDED', 'FORWARD_DUE'].map((type) => [`${state} ${type}`, 'R1', message(type)]),
  ),
  ['absent QUERY', 'R1', query],
].map(([row, to, message]) => ({ row: `instance: ${row}`, to, message }) as InjectedMessage);

/** Engine 12 promotes a replica without a restart. */
const OLD_PROMOTION_INJECTIONS: readonly InjectedMessage[] = ['following', 'attaching'].map(
  (state) => ({
    row: `instance: ${state} TAKE_OVER→recovering`,
    to: 'R1',
    message: takeOver,
    config: { engine: 12 },
  }),
);

const SEGMENT_INJECTIONS: readonly InjectedMessage[] = [
  message('RECOVERY_READ', { group: 0, above: null, ...staleFields }),
  message('TRUNCATE', { group: 0, ...staleFields }),
].map((each) => ({ row: `segment: catchingUp ${each.type}`, to: '0/a', message: each }));

/** Crashes and restarts the writer, then runs until its recovery reaches `phase`. */
function runToRecoveryPhase(phase: string): TestCluster {
  const testCluster = new TestCluster(testConfig({ replicas: 0, groups: 2, pagesPerGroup: 31 }), [
    actAt(100, { op: 'crash', target: 'W' }),
    actAt(110, { op: 'restore', target: 'W' }),
  ]);
  if (!testCluster.runUntil(() => testCluster.stateOf('W') === `recovering › ${phase}`, 2))
    throw new Error(`the writer never reached ${phase}`);
  return testCluster;
}

function recoveryInjections(): readonly InjectedMessage[] {
  const epochs = { ...INITIAL_EPOCHS, volume: 2 };
  const replyFields = { segment: '0/a', group: 0, epochs, scl: 1 };
  return (
    [
      ['claiming', message('RECOVERY_AGAIN'), ''],
      ['claiming', message('VOLUME_REFUSED', { boot: 2 }), ' VOLUME_REFUSED→restarting'],
      ['claiming', message('SHUT_DOWN'), ' SHUT_DOWN→restarting'],
      ['polling', refused, ' REFUSED→fenced'],
      ['polling', message('HEARTBEAT_DUE'), ' HEARTBEAT_DUE'],
      ['truncating', message('RECOVERY_AGAIN'), ''],
      ['completing', message('RECOVERY_AGAIN'), ''],
      ['completing', message('TRUNCATED', replyFields), ''],
      ['completing', message('ACK', { ...replyFields, got: [] }), ''],
      ['opening', message('READ_REFUSED', { ...readRefused, epochs }), ''],
      [
        'opening',
        message('READ_REFUSED', { ...readRefused, epochs: NEWER_EPOCHS }),
        '.opening READ_REFUSED→#instance.fenced',
      ],
      ['opening', message('OVERDUE', { request: 99 }), ''],
    ] as const
  ).map(([phase, each, outer]) => ({
    row: `instance: recovering${outer === '' ? `.${phase} ${each.type}` : outer}`,
    to: 'W',
    message: each,
    testCluster: runToRecoveryPhase(phase),
  }));
}

/**
 * Returns injections for a client whose read from a replica times out: the timeout itself, and the
 * replica's late reply.
 */
function readTimeoutInjections(): readonly InjectedMessage[] {
  const workload = { readPermille: 700, skewPermille: 0 };
  const runUntil = (predicate: (client: Client, state: string) => boolean): TestCluster => {
    const testCluster = new TestCluster(testConfig({ connections: 1, cachePages: 16, workload }), [
      actAt(1, { op: 'partition', from: ['R2'], to: hostIds(4), on: true }),
      actAt(300, { op: 'crash', target: 'W' }),
    ]);
    const isReached = (): boolean =>
      predicate(getClient(testCluster.kernel, 'app1').context, testCluster.stateOf('app1'));
    if (!testCluster.runUntil(isReached, 2)) throw new Error('the read never timed out');
    return testCluster;
  };
  const late = ['idle', 'reconnecting'].map((state) => ({
    row: `client: ${state} REPLY`,
    to: 'app1',
    message: message('REPLY'),
    testCluster: runUntil(({ unresponsive }, now) => unresponsive.includes('R2') && now === state),
  }));
  const testCluster = runUntil(({ hasReadTimer }) => hasReadTimer);
  const row = 'client: waiting READ_TIMEOUT';
  return [...late, { row, to: 'app1', message: message('READ_TIMEOUT'), testCluster }];
}

/**
 * Returns the actor's machine and snapshot: taken from `testCluster` if there is one, otherwise
 * newly created in the state that `row` names.
 */
function actorSnapshotFor({
  row,
  to,
  testCluster,
  config,
}: InjectedMessage): readonly [AnyStateMachine, AnyMachineSnapshot] {
  const actor = testCluster?.kernel.actor(to);
  if (actor !== undefined) {
    const { machine, snapshot, context } = actor;
    return [machine, { ...snapshot, context } as AnyMachineSnapshot];
  }
  const { machine, input } = actorSpecFor(
    new TestCluster(idleConfig(config)).kernel.network.cluster,
    to,
  );
  const value = row.split(' ')[1] ?? '';
  const { context } = born(machine, input);
  return [machine, machine.resolveState({ value, context })];
}

/**
 * Delivers each injected message and returns the rows of the transition table that this covered.
 */
export function injectRareInstanceMessages(): readonly string[] {
  const drive = createCompiledDriver();
  const raw = {
    row: 'application: ready RAW',
    to: 'load',
    message: message('RAW', { pages: [1] }),
  };
  const reply = { ...raw, row: 'application: ready REPLY', message: message('REPLY', {}) };
  return [
    ...INSTANCE_INJECTIONS,
    ...OLD_PROMOTION_INJECTIONS,
    ...SEGMENT_INJECTIONS,
    ...recoveryInjections(),
    ...readTimeoutInjections(),
    raw,
    reply,
  ].flatMap((injection) => {
    const { row, to, message: injected } = injection;
    const [machine, before] = actorSnapshotFor(injection);
    const event = {
      type: injected.type,
      message: injected,
      from: 'R2',
      to,
      atUs: 0,
      sentUs: 0,
      random: 0,
    };
    const { accepted, snapshot } = drive(machine, before, before.context, event);
    const target = row.split('→')[1]?.replace('#instance.', '');
    const reachedTarget = target === undefined || JSON.stringify(snapshot.value).includes(target);
    return accepted && reachedTarget ? [row] : [];
  });
}
