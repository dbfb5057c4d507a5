import { describe, expect, it, vi } from 'vitest';
import type { AnyStateMachine, StateValue } from 'xstate';
import {
  startMachine as born,
  createCompiledDriver,
  createInterpretedDriver,
} from '../../engine/charts/driver.ts';
import { actorSpecFor } from '../aurora.ts';
import type { AuroraEvent } from '../aurora-event.ts';
import { objectStoreMachine } from '../backup/object-store-chart.ts';
import { restoredVolumeMachine } from '../backup/restored-chart.ts';
import { clientMachine } from '../client/client.ts';
import { loadGeneratorMachine } from '../client/load-generator.ts';
import { controlMachine } from '../control/control.ts';
import { writerMachine } from '../instance/instance-chart.ts';
import { segmentMachine } from '../storage/segment-chart.ts';
import { storageNodeMachine } from '../storage/storage-node-chart.ts';
import {
  CLIENT_TRANSITIONS,
  CONTROL_PLANE_EVENTS,
  INSTANCE_LIFECYCLE_SCRIPTS,
  INSTANCE_TRANSITIONS,
  injectRareInstanceMessages,
} from './charts-instances.testkit.ts';
import { injectRareMembershipMessages, MEMBERSHIP_SCRIPTS } from './charts-membership.testkit.ts';
import { CHART_COVERAGE_SCRIPTS } from './charts-scripts.testkit.ts';
import { TestCluster, testConfig } from './test-cluster.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

/** The maintenance events that a segment handles while its storage node is up. */
const MAINTENANCE =
  'POINTS COALESCE BACK_UP STAGED COLLECT SCRUB REPAIR_AGAIN FETCH_BLOCK BLOCK CORRUPT';

/** Events that every active segment handles, mostly those that take it out of service. */
const LEAVING = 'ASK_MEMBERSHIP ERASE→absent LOST→absent HOST_DOWN→down';
const MEMBER = `MEMBERSHIP JOIN COPY REFUSED RETIRED→retired ${LEAVING}`;

/**
 * The expected transitions of every chart: each state, the events it accepts, and their targets.
 * The scripted scenarios must take every transition listed here, so deleting a transition or adding
 * an untested one fails a test.
 */
const CHARTS: readonly (readonly [AnyStateMachine, Readonly<Record<string, string>>])[] = [
  [
    segmentMachine,
    {
      absent: 'FOUND→complete JOIN→hydrating',
      hydrating: `WRITE DISK_DONE READ_PAGE POINTS MEMBERSHIP JOIN COPY_PART PART_DONE COPY_AGAIN
        COPIED→catchingUp ${LEAVING}`,
      complete: `WRITE DISK_DONE READ_PAGE APPLY_NEXT GOSSIP RECOVERY_READ TRUNCATE GOSSIP_FILL
        GOSSIP_TICK FOUND ${MAINTENANCE} ${MEMBER}`,
      catchingUp: `WRITE DISK_DONE READ_PAGE APPLY_NEXT GOSSIP RECOVERY_READ TRUNCATE GOSSIP_FILL
        GOSSIP_TICK ${MAINTENANCE} CAUGHT_UP→complete ${MEMBER}`,
      retired: `WRITE READ_PAGE GOSSIP RETIRE_AGAIN ${LEAVING}`,
      down: 'CORRUPT LOST→absent HOST_UP→retired HOST_UP→hydrating HOST_UP→catchingUp',
    },
  ],
  [
    storageNodeMachine,
    {
      up: 'DISK DISK_READY BACKGROUND_READY HOST CARRY GONE READY HEALTH_CHECK CRASH→down LOSE→lost TAKE_DOWN→restarting',
      'up.speed.normal': 'SLOW→slow',
      'up.speed.slow': 'NORMAL→normal RESTORE→normal',
      'up.link.connected': 'ISOLATE→isolated',
      'up.link.isolated': 'CONNECT→connected RESTORE→connected',
      down: 'RESTORE→restarting LOSE→lost',
      restarting: 'STARTED→up CRASH→down LOSE→lost SLOW NORMAL ISOLATE CONNECT RESTORE',
      lost: 'RESTORE→restarting',
    },
  ],
  [writerMachine, INSTANCE_TRANSITIONS],
  [
    controlMachine,
    {
      available: `${CONTROL_PLANE_EVENTS} SUSPECT ANSWERS REPLACE JOINED RECORDED RETIRING ROUND EXTENDED_LOSS
        PATCH PATCHED PATCH_NEXT HOST_LOST HOST_MISSED ADD_INSTANCE ZONE_STATUS HEALTH_CHECK_DUE HEALTHY
        CONTROL_DOWN→unavailable`,
      unavailable: 'HOST_LOST ZONE_STATUS CONTROL_UP→available',
    },
  ],
  [objectStoreMachine, { available: 'STAGE RESTORE_VOLUME' }],
  [
    restoredVolumeMachine,
    {
      absent: 'QUERY RESTORE→assembling',
      assembling: 'QUERY RESTORE BUILD READY→ready',
      ready: 'QUERY RESTORE→assembling',
    },
  ],
  [clientMachine, CLIENT_TRANSITIONS],
  [
    loadGeneratorMachine,
    {
      ready: `SET_WORKLOAD TICK BURST PACED_WRITE READ_ONCE RESERVE_ROW ENDPOINT RAW REPLY
        REPLICA_OPEN INSTANCE_RESPONDS PARTITIONED READ_FAILED RETRY_READ`,
    },
  ],
];

/**
 * Expands a table into one row per transition, such as `segment: complete WRITE` or
 * `segment: down HOST_UP→catchingUp`.
 */
const rowsOf = (id: string, table: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(table).flatMap(([state, events]) =>
    events.split(/\s+/).map((event) => `${id}: ${state} ${event}`),
  );

const EXPECTED = CHARTS.flatMap(([{ id }, table]) => rowsOf(id, table));

type Node = {
  readonly states?: Readonly<Record<string, Node>>;
  readonly on?: Readonly<Record<string, unknown>>;
};

/** Returns rows in the format of `rowsOf`, read from a machine's configuration. */
function rowsIn(id: string, { states = {}, on = {} }: Node, path = ''): readonly string[] {
  const own = Object.entries(on).flatMap(([event, transitions]) =>
    [transitions].flat().map((transition) => {
      const { target } = transition as { target?: string };
      return `${id}: ${path} ${event}${target === undefined ? '' : `→${target}`}`;
    }),
  );
  const inner = Object.entries(states).flatMap(([name, node]) =>
    rowsIn(id, node, path === '' ? name : `${path}.${name}`),
  );
  return [...own, ...inner];
}

/** Returns the paths of the active states, outermost first, such as `up` and `up.speed.slow`. */
function activePaths(value: StateValue | undefined, path = ''): readonly string[] {
  if (value === undefined) return [];
  if (typeof value === 'string') return [path === '' ? value : `${path}.${value}`];
  return Object.entries(value).flatMap(([name, inner]) => {
    const here = path === '' ? name : `${path}.${name}`;
    return [here, ...activePaths(inner, here)];
  });
}

/** Collects the transitions that a run takes. */
class Coverage {
  readonly taken = new Set<string>();
  readonly #values = new WeakMap<TestCluster, Map<string, StateValue>>();
  readonly #steps = new Set<string>();

  follow(cluster: TestCluster): TestCluster {
    return cluster.watch((event) => this.#see(event, cluster));
  }

  #see({ envelope, accepted }: AuroraEvent, cluster: TestCluster): void {
    const { to, type, lost } = envelope;
    const { kernel } = cluster;
    const actor = kernel.actor(to);
    if (actor === undefined || lost !== null) return;
    const values = this.#values.get(cluster) ?? new Map<string, StateValue>();
    this.#values.set(cluster, values);
    const before = values.get(to) ?? initialStateValue(cluster, to);
    const after = actor.snapshot.value as StateValue;
    values.set(to, after);
    // Most events repeat an earlier step, so skip those rather than scan the long table again.
    const step = JSON.stringify([actor.machine.id, before, type, after]);
    if (!accepted || this.#steps.has(step)) return;
    this.#steps.add(step);
    for (const row of matchingRows(actor.machine.id, activePaths(before), type, activePaths(after)))
      this.taken.add(row);
  }
}

const initialStateValue = (cluster: TestCluster, id: string): StateValue => {
  const { machine, input } = actorSpecFor(cluster.kernel.network.cluster, id);
  return born(machine, input).snapshot.value as StateValue;
};

/**
 * Returns the expected rows that match an event of `type` moving an actor from the states `from` to
 * the states `to`.
 */
function matchingRows(
  id: string,
  from: readonly string[],
  type: string,
  to: readonly string[],
): readonly string[] {
  const leaves = to.flatMap((path) => path.split('.'));
  return EXPECTED.filter((row) => {
    const [state = '', event = ''] = row.slice(id.length + 2).split(' ');
    const [name, target] = event.split('→');
    if (!row.startsWith(`${id}: `) || !from.includes(state) || name !== type) return false;
    if (target === undefined) return to.includes(state);
    return leaves.includes(target.slice(target.lastIndexOf('.') + 1));
  });
}

/**
 * Injects a `READ_REFUSED` into the writer and returns the row that it covers. Scenarios do not
 * reliably produce one: the writer reads only from complete segments and keeps the PGMRPL below its
 * read point, so only a delayed request can be refused.
 */
function injectReadRefusal(): readonly string[] {
  const cluster = new TestCluster(testConfig({ cachePages: 16 }));
  expect(cluster.runUntil(() => cluster.writer.reads.length > 0)).toBe(true);
  const { machine, snapshot, context } = cluster.kernel.actor('W')!;
  const { request, attempts } = cluster.writer.reads[0]!;
  const { segment } = attempts[0]!;
  const { epochs } = cluster.writer.groups.at(0)!;
  const message = { type: 'READ_REFUSED', request, segment, reason: 'behind', epochs };
  const event = { type: 'READ_REFUSED', message, from: segment, to: 'W', atUs: 0 };
  const { accepted, effects } = createCompiledDriver()(machine, snapshot, context, event);
  const next = effects.flatMap((effect) => (effect.kind === 'send' ? [effect.to] : []));
  expect(next.length).toBe(1);
  expect(next).not.toContain(segment);
  return accepted ? ['instance: open READ_REFUSED'] : [];
}

const ACTORS: Readonly<Record<string, string>> = {
  'object store': 'S3',
  'restored volume': 'restored',
  segment: '0/a',
  'storage node': 'A1',
  instance: 'W',
  client: 'app1',
  application: 'load',
  'control plane': 'control',
};

const UP: readonly StateValue[] = [
  { up: { speed: 'normal', link: 'connected' } },
  { up: { speed: 'slow', link: 'isolated' } },
];

/** Every combination of a machine and one of its states. */
const BY_STATE = CHARTS.flatMap(([machine, table]) => {
  const simpleStates = Object.keys(table)
    .filter((state) => !state.startsWith('up') && state !== 'recovering')
    .map((state): StateValue => {
      const [outer = '', inner] = state.split('.');
      return inner === undefined ? outer : { [outer]: inner };
    });
  const values: readonly StateValue[] = 'up' in table ? [...simpleStates, ...UP] : simpleStates;
  return values.map((value) => [machine.id, value, machine] as const);
});

describe('the state charts', () => {
  it.each(CHARTS.map(([machine, table]) => [machine.id, machine, table] as const))(
    '%s has exactly the expected transitions',
    (id, machine, table) => {
      expect(rowsIn(id, machine.config as Node).toSorted()).toEqual(rowsOf(id, table).toSorted());
    },
  );

  it('take every transition in at least one scripted scenario', () => {
    const coverage = new Coverage();
    for (const [ms, script] of [
      ...CHART_COVERAGE_SCRIPTS,
      ...INSTANCE_LIFECYCLE_SCRIPTS,
      ...MEMBERSHIP_SCRIPTS,
    ])
      coverage.follow(script()).runTo(ms);
    for (const row of [
      ...injectReadRefusal(),
      ...injectRareInstanceMessages(),
      ...injectRareMembershipMessages(),
    ])
      coverage.taken.add(row);
    expect(EXPECTED.filter((row) => !coverage.taken.has(row))).toEqual([]);
  });

  it.each(BY_STATE)('%s in state %j ignores all other events', (id, value, machine) => {
    const machineRows = EXPECTED.filter((row) => row.startsWith(`${id}: `)).map(
      (row) => row.split(': ')[1]!,
    );
    const eventOf = (row: string): string => row.split(' ')[1]!.split('→')[0]!;
    const allowed = new Set(
      machineRows.filter((row) => activePaths(value).includes(row.split(' ')[0]!)).map(eventOf),
    );
    const { input } = actorSpecFor(
      new TestCluster(testConfig()).kernel.network.cluster,
      ACTORS[id]!,
    );
    const context = born(machine, input).context;
    const snapshot = machine.resolveState({ value, context });
    for (const type of new Set(machineRows.map(eventOf))) {
      if (allowed.has(type)) continue;
      for (const driver of [createCompiledDriver(), createInterpretedDriver()]) {
        const stepped = driver(machine, snapshot, context, { type });
        expect([type, stepped.accepted, stepped.effects]).toEqual([type, false, []]);
        expect(stepped.context).toBe(context);
        expect(stepped.snapshot.value).toEqual(value);
      }
    }
  });
});
