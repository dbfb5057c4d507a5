import { expect, it } from 'vitest';
import type { AnyStateMachine, StateValue } from 'xstate';
import type { Statement } from '../database/statements/statement.ts';
import { createInterpretedDriver } from '../engine/charts/driver.ts';
import { Timeline } from '../engine/timeline.ts';
import type { BaselineAct } from './act.ts';
import {
  BASELINE_TEST_CONFIG,
  type BaselineTimeline,
  createBaselineTimeline,
  seconds,
} from './baseline.testkit.ts';
import { createBaselineModel } from './baseline.ts';
import { blockVolumeMachine } from './block-volume.ts';
import { clientMachine } from './client.ts';
import { loadGeneratorMachine } from './load-generator.ts';
import { activeInstanceMachine, standbyInstanceMachine } from './server/mysql-chart.ts';

/**
 * The expected transitions of each state machine: for each state, the events it accepts and their
 * target states. The runs below exercise every transition, so the tests fail if one is removed, or
 * added without coverage.
 */
const INSTANCE = {
  '': 'SET_LOG_SIZE',
  open: `QUERY RUN RAW WRITTEN STAGED PAGE_READ FLUSH PURGE GIVE_UP BEAT HELLO READY ALL_READ SYNCED
    VOLUME_UP SEND_SNAPSHOT SEND_BINLOG STEP_DOWN→starting CRASH→down`,
  recovering: `QUERY LOG_READ PAGE_READ REPLAY WRITTEN OPEN→open BEAT HELLO VOLUME_UP CRASH→down
    SERVER_STARTED STEP_DOWN→starting DEMOTE→starting`,
  'standing by': `QUERY STAGE WRITTEN HEARTBEAT HELLO VOLUME_UP SILENCE→recovering PREPARE→resyncing
    STORAGE_FAILED TAKE_OVER→recovering CRASH→down`,
  resyncing: `QUERY PREPARE STAGE WRITTEN SYNC COPIED HELLO VOLUME_UP IN_SYNC→standing_by CRASH→down
    TAKE_OVER→recovering`,
  starting: `QUERY SAY_HELLO HELLO ROLE→recovering ROLE→resyncing PREPARE→resyncing CRASH→down
    TAKE_OVER→recovering`,
  booting: 'QUERY BOOTED→recovering BOOTED→starting CRASH→down',
  down: 'QUERY STILL_DOWN DEMOTE RESTORE→booting RESTORE→recovering RESTORE→starting',
};
const VOLUME = {
  up: `WRITE_BLOCK MIRROR_BLOCK MIRRORED READ_VOLUME READ_SNAPSHOT SNAPSHOT_PART BANDWIDTH VOLUME_UP
    CRASH→down`,
  'up.normal': 'SLOW→slow',
  'up.slow': 'NORMAL→normal RESTORE→normal',
  down: 'STILL_DOWN RESTORE→up',
};
const CLIENT = {
  idle: 'SUBMIT→waiting',
  waiting: 'SUBMIT REPLY→looking REPLY REPLY→idle TIMEOUT→idle TIMEOUT',
  looking: 'SUBMIT TRY_AGAIN→waiting',
};
const LOAD = { ready: 'SET_WORKLOAD TICK BURST PACED_WRITE READ_ONCE RESERVE_ROW ENDPOINT' };

const expectedRows = (name: string, table: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(table).flatMap(([state, events]) =>
    events.split(/\s+/).map((event) => `${name}: ${state} ${event}`),
  );

const EXPECTED = [
  ...expectedRows('instance', INSTANCE),
  ...expectedRows('volume', VOLUME),
  ...expectedRows('client', CLIENT),
  ...expectedRows('load', LOAD),
];

const NAMES = new Map<AnyStateMachine, string>([
  [activeInstanceMachine, 'instance'],
  [standbyInstanceMachine, 'instance'],
  [blockVolumeMachine, 'volume'],
  [clientMachine, 'client'],
  [loadGeneratorMachine, 'load'],
]);

type Node = {
  readonly states?: Readonly<Record<string, Node>>;
  readonly on?: Readonly<Record<string, unknown>>;
};
const targetOf = (transition: unknown): string =>
  ((transition as { target?: string }).target ?? '').replace(' ', '_');

/** Lists a machine's configured transitions in the same format as `EXPECTED`. */
function configuredRows(
  name: string,
  { states = {}, on = {} }: Node,
  path = '',
): readonly string[] {
  const own = Object.entries(on).flatMap(([event, transitions]) =>
    [transitions].flat().map((transition) => row(name, path, event, targetOf(transition))),
  );
  const inner = Object.entries(states).flatMap(([state, node]) =>
    configuredRows(name, node, path === '' ? state : `${path}.${state}`),
  );
  return [...own, ...inner];
}

const row = (name: string, path: string, event: string, target: string): string =>
  `${name}: ${path} ${event}${target === '' ? '' : `→${target}`}`;

/** Returns the paths of the active states, outermost first, such as `up` and `up.slow`. */
function pathsOf(value: StateValue): readonly string[] {
  if (typeof value === 'string') return [value];
  return Object.entries(value).flatMap(([name, inner]) =>
    inner === undefined ? [name] : [name, ...pathsOf(inner).map((each) => `${name}.${each}`)],
  );
}

const nodeAt = (machine: AnyStateMachine, path: string): Node | undefined =>
  path
    .split('.')
    .filter(Boolean)
    .reduce<Node | undefined>((node, name) => node?.states?.[name], machine.config as Node);

/**
 * Returns the row for the transition from `before` to `after`, or null if no active state handles
 * the event.
 */
function rowTaken(machine: AnyStateMachine, type: string, before: StateValue, after: StateValue) {
  const path = ['', ...pathsOf(before)].findLast(
    (each) => type in (nodeAt(machine, each)?.on ?? {}),
  );
  if (path === undefined) return null;
  const moved = pathsOf(before).at(-1) !== pathsOf(after).at(-1);
  const branches = [nodeAt(machine, path)?.on?.[type]].flat().map(targetOf);
  const names = pathsOf(after).map((each) => each.split('.').at(-1)?.replace(' ', '_'));
  const target = branches.find((each) => moved && each !== '' && names.includes(each));
  return row(NAMES.get(machine) ?? '', path, type, target ?? '');
}

/** Runs the timeline up to `untilUs` and returns the transitions taken. */
function transitionsTaken(timeline: BaselineTimeline, untilUs: number): ReadonlySet<string> {
  const values = new Map<string, StateValue>();
  const taken = new Set<string>();
  for (let at = timeline.nextUs(); at !== null && at <= untilUs; at = timeline.nextUs()) {
    const event = timeline.stepForward();
    if (event === null) break;
    const { to, type } = event.envelope;
    const actor = timeline.kernel.actor(to);
    if (actor === undefined) continue;
    const { machine, snapshot } = actor;
    const before = values.get(to) ?? machine.getInitialSnapshot({} as never, {}).value;
    values.set(to, snapshot.value);
    const found = event.accepted ? rowTaken(machine, type, before, snapshot.value) : null;
    if (found !== null) taken.add(found);
  }
  return taken;
}

const TABLE = { database: 'shop', table: 'orders' } as const;
const count: Statement = {
  kind: 'select',
  table: TABLE,
  columns: 'count',
  where: [],
  limit: null,
};
const insert: Statement = {
  kind: 'insert',
  table: TABLE,
  columns: null,
  rows: [[7, 'x']],
  onDuplicate: [],
};
const countQuery = (session: number, times = 1): BaselineAct => ({
  op: 'sql',
  session,
  statements: Array.from({ length: times }, () => count),
  text: '',
});
const crash = (target: string): BaselineAct => ({ op: 'crash', target });
const restore = (target: string): BaselineAct => ({ op: 'restore', target });
const SHORT_TIMEOUTS = { failoverTimeoutUs: 400_000, standbyTimeoutUs: 150_000 };
const HEALING = {
  ...SHORT_TIMEOUTS,
  healing: { diskTimeoutUs: seconds(30), diskCopyUs: seconds(8), hostUs: seconds(120) },
  bootUs: 100_000,
};

/**
 * Runs that together exercise every transition. Each has config overrides, timed acts and a
 * duration.
 */
const RUNS: readonly (readonly [
  Parameters<typeof createBaselineTimeline>[0],
  readonly (readonly [number, BaselineAct])[],
  number,
])[] = [
  [
    { ...SHORT_TIMEOUTS, iops: 2_000, cachePages: 20 },
    [
      [50_000, { op: 'slow', target: 'ebsA', on: true }],
      [100_000, { op: 'slow', target: 'ebsA', on: false }],
      [110_000, { op: 'slow', target: 'ebsA', on: true }],
      [120_000, restore('ebsA')],
      [130_000, { op: 'write', count: 3 }],
      [140_000, { op: 'read' }],
      [200_000, crash('mirrorA')],
      [220_000, restore('mirrorA')],
      [240_000, crash('ebsA')],
      [250_000, restore('ebsA')],
      [300_000, crash('ebsB')],
      [310_000, restore('ebsB')],
    ],
    seconds(2),
  ],
  // The standby fails and restarts while the active instance is in each of its states.
  [
    SHORT_TIMEOUTS,
    [
      [200_000, { op: 'crash-zone', az: 'B' }],
      [600_000, { op: 'restore-zone', az: 'B' }],
      [604_000, countQuery(104)],
      [606_000, crash('ebsB')],
      [608_000, restore('ebsB')],
      [612_000, crash('mysqlB')],
      [700_000, restore('mysqlB')],
      [1_000_000, crash('mysqlA')],
      [1_001_000, restore('mysqlA')],
      [1_003_000, crash('mysqlB')],
      [1_003_200, restore('mysqlB')],
      [1_400_000, crash('mysqlA')],
      [1_401_000, restore('mysqlA')],
      [1_401_400, crash('mysqlA')],
      [1_402_000, restore('mysqlA')],
    ],
    seconds(3),
  ],
  // Failovers, after which clients must reconnect to the other instance.
  [
    SHORT_TIMEOUTS,
    [
      [190_000, countQuery(101, 3)],
      [200_000, { op: 'crash-zone', az: 'A' }],
      [210_000, countQuery(102, 3)],
      [220_000, countQuery(102)],
      [230_000, countQuery(103)],
      [1_500_000, { op: 'restore-zone', az: 'A' }],
      [1_500_200, countQuery(105)],
      [2_200_000, { op: 'crash-zone', az: 'B' }],
      [2_200_300, { op: 'crash-zone', az: 'A' }],
      [2_300_000, { op: 'restore-zone', az: 'B' }],
      [3_500_000, { op: 'restore-zone', az: 'A' }],
    ],
    seconds(6),
  ],
  // Both instances go down. An instance that was running without a standby recovers without asking
  // its peer for its role.
  [
    SHORT_TIMEOUTS,
    [
      [200_000, { op: 'crash-zone', az: 'B' }],
      [600_000, crash('mysqlA')],
      [700_000, restore('mysqlA')],
      [700_500, crash('mysqlA')],
      [700_600, restore('mysqlA')],
      [701_000, countQuery(106)],
      [702_000, crash('ebsA')],
      [703_000, { op: 'restore-zone', az: 'B' }],
      [760_000, restore('ebsA')],
      [900_000, crash('mysqlA')],
      [900_100, crash('mysqlB')],
      [901_000, restore('mysqlA')],
      [901_100, restore('mysqlB')],
    ],
    seconds(4),
  ],
  // The primary's storage fails while it is open, and then the new primary's while it recovers.
  [
    SHORT_TIMEOUTS,
    [
      [0, { op: 'reserve-row', id: 1 }],
      [50_000, crash('ebsA')],
      [600_000, restore('ebsA')],
      [900_000, { op: 'crash-zone', az: 'B' }],
      [910_000, restore('mysqlB')],
    ],
    1_400_000,
  ],
  [
    { keepsBinlog: true },
    [
      [0, { op: 'add-replica', launchUs: 0, bytes: 1 }],
      [300_000, { op: 'write', count: 2, perSecond: 100 }],
    ],
    400_000,
  ],
  // The old primary is restarted after a takeover, and is refused. Once, it is killed at that moment.
  ...[[], [[900_000, crash('mysqlA')] as const]].map(
    (kill) =>
      [
        SHORT_TIMEOUTS,
        [
          [50_000, crash('mysqlA')],
          [60_000, crash('ebsA')],
          [70_000, restore('mysqlA')],
          [100_000, crash('mysqlA')],
          [900_000, restore('mysqlA')],
          ...kill,
        ],
        seconds(1),
      ] as const,
  ),
  // With healing, a restarted standby takes over, while it is starting and while it is resyncing.
  [
    HEALING,
    [
      [50_000, crash('mysqlA')],
      [60_000, crash('mysqlB')],
      [70_000, restore('mysqlB')],
      [71_000, countQuery(108)],
      [80_000, crash('mysqlB')],
      [90_000, restore('mysqlB')],
      [600_000, crash('mysqlB')],
      [610_000, restore('mysqlB')],
    ],
    seconds(1),
  ],
  [
    HEALING,
    [
      [50_000, crash('mysqlA')],
      [55_000, crash('ebsA')],
      [60_000, restore('mysqlA')],
      [170_000, crash('mysqlB')],
      [180_000, restore('mysqlB')],
      [300_000, crash('mysqlA')],
    ],
    seconds(1),
  ],
  [{ source: 'records', cachePages: 16 }, [], seconds(1)],
  [
    { takeover: { heartbeatUs: 10_000, silenceUs: 70_000, startUs: 110_000 } },
    [
      [10_000, { op: 'write', count: 3, logMb: 64 }],
      [50_000, crash('mysqlA')],
    ],
    300_000,
  ],
  // A statement times out because a volume never acknowledges its write.
  [
    { ...SHORT_TIMEOUTS, standbyTimeoutUs: seconds(60) },
    [
      [100_000, crash('ebsB')],
      [200_000, { op: 'write', count: 30 }],
      [200_000, { op: 'sql', session: 107, statements: [insert], text: '' }],
    ],
    seconds(45),
  ],
];

it('the state machines have exactly the listed transitions', () => {
  const configured = [...NAMES].flatMap(([machine, name]) =>
    configuredRows(name, machine.config as Node),
  );
  expect([...new Set(configured)].toSorted()).toEqual([...new Set(EXPECTED)].toSorted());
});

it('the runs exercise every transition of every state machine', () => {
  const taken = new Set<string>();
  for (const [overrides, acts, untilUs] of RUNS)
    for (const each of transitionsTaken(createBaselineTimeline(overrides, acts), untilUs))
      taken.add(each);
  expect(EXPECTED.filter((each) => !taken.has(each))).toEqual([]);
}, 120_000);

it('the fast driver matches the XState interpreter, and seeking reproduces the same state', () => {
  for (const [overrides, acts] of RUNS.slice(0, 4)) {
    const run = acts.map(([timeUs, act]) => ({ at: { timeUs, n: 0 }, act }));
    const fast = createBaselineTimeline(overrides, acts);
    const slow = new Timeline(
      createBaselineModel({ ...BASELINE_TEST_CONFIG, ...overrides }),
      7,
      run,
      createInterpretedDriver(),
    );
    const to = { timeUs: seconds(1), n: 5 };
    fast.seek(to);
    slow.seek(to);
    const hash = fast.hash();
    expect(slow.hash()).toBe(hash);
    fast.seek({ timeUs: seconds(2), n: 0 });
    fast.seek({ timeUs: 300_000, n: 1 });
    fast.seek(to);
    expect(fast.hash()).toBe(hash);
  }
}, 120_000);
