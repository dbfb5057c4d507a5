import { expect } from 'vitest';
import { startMachine as born, createCompiledDriver } from '../../engine/charts/driver.ts';
import { actorSpecFor } from '../aurora.ts';
import { initialMembership } from '../volume/membership.ts';
import { beginReplacement, completeReplacement } from '../volume/membership-steps.ts';
import { actAt, TestCluster, testConfig } from './test-cluster.testkit.ts';

const stopWorkloadAt = (ms: number) =>
  actAt(ms, { op: 'workload', workload: { ...testConfig().workload, on: false } });

const fastRepairConfig = () =>
  testConfig({
    copyMbps: 800_000,
    workload: { perSecond: 100, readPermille: 300 },
    detection: { ...testConfig().detection, segmentUs: 60_000 },
  });

/**
 * Scenarios that cover segment replacement (completed and rolled back), storage node patching, and
 * the extended loss of an AZ.
 */
export const MEMBERSHIP_SCRIPTS: readonly (readonly [ms: number, script: () => TestCluster])[] = [
  // One storage node is lost, two crash and restart, and one segment is replaced because its node
  // is hot.
  [
    3_000,
    () =>
      new TestCluster(fastRepairConfig(), [
        actAt(100, { op: 'lose', target: 'C1' }),
        actAt(100, { op: 'crash', target: 'B2' }),
        actAt(300, { op: 'crash', target: 'B3' }),
        actAt(320, { op: 'restore', target: 'B3' }),
        actAt(340, { op: 'restore', target: 'B2' }),
        actAt(900, { op: 'replace', target: '0/b', reason: 'hot' }),
        actAt(950, { op: 'control', on: false }),
        actAt(960, { op: 'lose', target: 'A4' }),
        actAt(1_000, { op: 'control', on: true }),
        actAt(1_500, { op: 'restore', target: 'C1' }),
        stopWorkloadAt(2_000),
      ]),
  ],
  // The writer asks a dead node's segments for an ack, and then suspects them.
  [
    150,
    () => {
      const config = fastRepairConfig();
      const detection = { ...config.detection, on: true };
      return new TestCluster({ ...config, detection }, [actAt(1, { op: 'crash', target: 'B2' })]);
    },
  ],
  // The storage node of a replacement segment crashes and restarts. Later, the node of another
  // replacement is lost.
  [
    3_200,
    () =>
      new TestCluster(testConfig({ copyMbps: 160_000, workload: { perSecond: 60 } }), [
        actAt(20, { op: 'replace', target: '0/f', reason: 'suspected' }),
        actAt(120, { op: 'crash', target: 'C3' }),
        actAt(122, { op: 'crash', target: 'C4' }),
        actAt(200, { op: 'restore', target: 'C3' }),
        actAt(202, { op: 'restore', target: 'C4' }),
        actAt(1_200, { op: 'replace', target: '1/a', reason: 'hot' }),
        actAt(1_300, { op: 'isolate', target: 'B1', on: true }),
        actAt(1_310, { op: 'isolate', target: 'C3', on: true }),
        actAt(2_000, { op: 'isolate', target: 'B1', on: false }),
        actAt(2_000, { op: 'isolate', target: 'C3', on: false }),
        actAt(3_000, { op: 'crash', target: 'B4' }),
        actAt(3_010, { op: 'lose', target: 'B4' }),
        actAt(3_100, { op: 'crash', target: 'A4' }),
        actAt(3_110, { op: 'restore', target: 'A4' }),
        actAt(3_120, { op: 'lose', target: 'A4' }),
      ]),
  ],
  // One AZ is patched. Another is declared lost for an extended period and is then restored.
  [
    2_700,
    () =>
      new TestCluster(testConfig({ workload: { perSecond: 60 } }), [
        actAt(50, { op: 'patch', target: 'A' }),
        actAt(60, { op: 'crash', target: 'R1' }),
        actAt(70, { op: 'restore', target: 'R1' }),
        actAt(1_000, { op: 'crash-zone', az: 'C' }),
        actAt(1_050, { op: 'extended-loss', az: 'C', on: true }),
        actAt(2_000, { op: 'restore-zone', az: 'C' }),
        actAt(2_200, { op: 'extended-loss', az: 'C', on: false }),
        stopWorkloadAt(2_500),
      ]),
  ],
];

type InjectedMessage = readonly [
  id: string,
  machine: string,
  state: string,
  message: { readonly type: string },
  leads?: string,
  knows?: object,
];

const originalMembership = initialMembership({ quorumModel: '4/6', mutations: [] }, 0);
const joiningMembership = beginReplacement(originalMembership, 'f', '0/g@C3', 'suspected');
const finalMembership = completeReplacement(joiningMembership, 'f');
const epochs = { volume: 1, membership: 1, geometry: 1 };
const newerEpochs = { volume: 1, membership: 3, geometry: 1 };
const copyOrder = { membership: originalMembership, kind: 'full', sources: ['0/a'], copyUs: 16 };
const membershipRequest = { type: 'ASK_MEMBERSHIP', group: 0 };
const membershipMessage = {
  type: 'MEMBERSHIP',
  membership: finalMembership,
  geometry: 1,
  volume: 1,
};
const writeMessage = { type: 'WRITE', group: 0, batch: 1, records: [], epochs, ranges: [] };
const readMessage = {
  type: 'READ_PAGE',
  request: 1,
  page: 1,
  readPoint: 1,
  tail: 1,
  epochs,
  ranges: [],
};
const gossipMessage = { type: 'GOSSIP', segment: '0/a', scl: 1, epochs, ranges: [] };
const staleEpochRefusal = { type: 'REFUSED', group: 0, segment: '0/a', epochs: newerEpochs };
const joinMessage = { type: 'JOIN', order: copyOrder };
const founding = { membership: originalMembership, lsn: 1, epochs, ranges: [], pages: [] };
const bareMessage = (type: string) => ({ type });

/** Messages for races that are too rare to script. The test delivers them directly to the actor. */
const INJECTIONS: readonly InjectedMessage[] = [
  ...['idle', 'waiting', 'reconnecting'].map(
    (state): InjectedMessage => ['you1', 'client', state, bareMessage('SIMULATION')],
  ),
  ...['complete', 'catchingUp'].flatMap((state): readonly InjectedMessage[] => [
    ['0/f', 'segment', state, joinMessage],
    ['0/f', 'segment', state, membershipRequest],
    ['0/f', 'segment', state, membershipMessage],
    ['0/f', 'segment', state, staleEpochRefusal],
    ['0/f', 'segment', state, { type: 'COPY', segment: '0/g@C3', part: 0 } as InjectedMessage[3]],
    ['0/f', 'segment', state, bareMessage('RETIRED'), 'retired'],
    ['0/f', 'segment', state, bareMessage('ERASE'), 'absent'],
    ['0/f', 'segment', state, bareMessage('LOST'), 'absent'],
  ]),
  ['0/g@C3', 'segment', 'hydrating', joinMessage],
  ['0/g@C3', 'segment', 'hydrating', membershipRequest],
  ['0/g@C3', 'segment', 'hydrating', readMessage],
  ['0/g@C3', 'segment', 'hydrating', bareMessage('LOST'), 'absent'],
  ['0/g@C3', 'segment', 'hydrating', bareMessage('ERASE'), 'absent'],
  ['0/g@C3', 'segment', 'hydrating', bareMessage('COPY_AGAIN')],
  ['0/f', 'segment', 'retired', membershipRequest],
  ['0/f', 'segment', 'retired', writeMessage],
  ['0/f', 'segment', 'retired', readMessage],
  ['0/f', 'segment', 'retired', gossipMessage],
  ['0/f', 'segment', 'retired', bareMessage('RETIRE_AGAIN')],
  ['0/f', 'segment', 'retired', bareMessage('ERASE'), 'absent'],
  ['0/f', 'segment', 'retired', bareMessage('LOST'), 'absent'],
  ['0/f', 'segment', 'retired', bareMessage('HOST_DOWN'), 'down'],
  ['0/f', 'segment', 'down', bareMessage('HOST_UP'), 'retired', { retired: true }],
  ['W', 'instance', 'open', membershipRequest],
  ['W', 'instance', 'open', staleEpochRefusal],
  ['W', 'instance', 'recovering', membershipRequest],
  ['W', 'instance', 'recovering', staleEpochRefusal],
  ['W', 'instance', 'recovering', membershipMessage],
  ['R1', 'instance', 'following', membershipRequest],
  ['R1', 'instance', 'following', membershipMessage],
  ['R1', 'instance', 'attaching', membershipMessage],
  ['A1', 'storage node', 'restarting', bareMessage('LOSE'), 'lost'],
  [
    'control',
    'control plane',
    'available',
    { type: 'RETIRING', group: 0, segment: '0/f' } as InjectedMessage[3],
  ],
  ['control', 'control plane', 'available', bareMessage('PATCH_NEXT')],
  [
    'control',
    'control plane',
    'available',
    { type: 'SUSPECT', segment: '0/f' } as InjectedMessage[3],
  ],
  [
    'control',
    'control plane',
    'available',
    { type: 'HOST_MISSED', host: 'A1' } as InjectedMessage[3],
  ],
  ['0/f', 'segment', 'complete', { type: 'FOUND', founding } as InjectedMessage[3]],
  [
    'control',
    'control plane',
    'unavailable',
    { type: 'HOST_LOST', host: 'A1' } as InjectedMessage[3],
  ],
];

/** Returns the top-level state of a state value. Nested states are covered by other tests. */
const topLevelState = (value: unknown): unknown =>
  typeof value === 'object' && value !== null ? Object.keys(value)[0] : value;

/** Delivers each injected message and returns the transitions that were taken. */
export function injectRareMembershipMessages(): readonly string[] {
  const { cluster } = new TestCluster(testConfig()).kernel.network;
  return INJECTIONS.map(([id, name, value, message, targetState, contextOverrides]) => {
    const { machine, input } = actorSpecFor(cluster, id);
    const context = { ...(born(machine, input).context as object), ...contextOverrides };
    const snapshot = machine.resolveState({ value, context });
    const event = {
      type: message.type,
      message,
      from: '0/a',
      to: id,
      atUs: 0,
      sentUs: 0,
      random: 0,
    };
    const { accepted, snapshot: after } = createCompiledDriver()(machine, snapshot, context, event);
    expect([id, value, message.type, accepted]).toEqual([id, value, message.type, true]);
    expect(topLevelState(after.value)).toBe(targetState ?? value);
    return `${name}: ${value} ${message.type}${targetState === undefined ? '' : `→${targetState}`}`;
  });
}
