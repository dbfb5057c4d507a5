/** The sweep's random runs. A family and a seed determine a run. */

import { range } from 'd3-array';
import { QUORUM_OPTIONS } from '../../../app/sandbox/quorum/quorum-rules.ts';
import { addInstanceAct, clickActionFor } from '../../../scenario/acts/click-action.ts';
import { BASE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import { createTerabyteRun, TERABYTE_PRESET } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import {
  insertOrdersStatement,
  ORDERS_TABLE,
  partitionAct,
  sqlAct,
} from '../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { AZS, CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { randomSmallCluster } from '../../../verify/fuzz/cluster.ts';
import * as f from '../../../verify/fuzz/faults.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';

/** The sweep applies the acts, waits, and then judges what the app says. */
export type Step = readonly [acts: readonly Act[], waitMs: number];

export interface Script {
  readonly config: ClusterConfig;
  readonly seed: number;
  steps(view: () => ClusterView): Iterable<Step>;
}

export const kill = (target: string): Act => ({ op: 'crash', target });
export const destroy = (target: string): Act => ({ op: 'lose', target });
export const restart = (target: string): Act => ({ op: 'restore', target });

/** Inserts a row that nothing else changes, so a read shows whether its commit survived. */
export const insertRow = (id: number): Act =>
  sqlAct(FIRST_CONSOLE_SESSION + 1, CLUSTER_ENDPOINT, insertOrdersStatement([[id, 'marker']]));

export const LOCK_HOT_ROW = sqlAct(
  FIRST_CONSOLE_SESSION,
  CLUSTER_ENDPOINT,
  { kind: 'begin' },
  {
    kind: 'delete',
    table: ORDERS_TABLE,
    where: [{ column: 'id', is: '=', value: 1900 }],
  },
);
export const UNLOCK = sqlAct(FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT, { kind: 'rollback' });

/** The first screen's cluster, with shorter waits, because most of a sweep's time goes into them. */
export const ONE_GROUP: ClusterConfig = {
  ...HOME_PRESET.config,
  detection: { ...HOME_PRESET.config.detection, segmentUs: seconds(4) },
  segmentBytes: 3_000_000_000,
};
/** Four groups on twelve nodes. The cache is small, so that a scan must read from storage. */
export const MANY_GROUPS: ClusterConfig = {
  ...BASE_CONFIG,
  cachePages: 20,
  segmentBytes: ONE_GROUP.segmentBytes,
  workload: { ...BASE_CONFIG.workload, perSecond: 10 },
};

function randomConfig(rng: SeededRng): ClusterConfig {
  const base = rng.pick([ONE_GROUP, MANY_GROUPS]);
  const rules = [...QUORUM_OPTIONS.map(([, rule]) => rule), { quorumModel: 'full-tail' } as const];
  return {
    ...base,
    ...(rng.chancePermille(500) && rng.pick(rules)),
    hostsPerZone: rng.pick([base.groups > 1 ? 3 : 2, 4, 4]),
    workload: { ...base.workload, on: rng.chancePermille(700) },
  };
}

/** The first screen's terabyte, with the same shorter waits. */
const TERABYTE: ClusterConfig = {
  ...createTerabyteRun().scenario.config,
  detection: { ...TERABYTE_PRESET.config.detection, segmentUs: ONE_GROUP.detection.segmentUs },
  segmentBytes: ONE_GROUP.segmentBytes,
};

/** A few groups on so many nodes that most failures touch only some of them. */
const scatteredConfig = (rng: SeededRng): ClusterConfig => ({
  ...MANY_GROUPS,
  placement: 'scattered',
  detection: TERABYTE.detection,
  groups: rng.pick([6, 8]),
  maxGroups: 12,
  hostsPerZone: rng.pick([5, 6, 8]),
  workload: { ...MANY_GROUPS.workload, on: rng.chancePermille(700) },
});

const nodesOfRandomGroup = (rng: SeededRng, { groups }: ClusterView): readonly string[] =>
  rng.pick(groups)?.segments.map(({ host }) => host) ?? [];

function randomActs(rng: SeededRng, view: ClusterView, rowId: number): readonly Act[] {
  const nodes = rng.sample(nodesOfRandomGroup(rng, view), rng.pick([1, 1, 2, 3]));
  const { writer } = view.endpoint;
  const instance = rng.pick(view.instances)?.id ?? writer;
  const failed = [...view.hosts, ...view.instances].flatMap(({ id, state, isolated }) =>
    isolated || state === 'down' || state === 'lost' ? id : [],
  );
  const az = rng.pick(AZS) ?? 'C';
  const click = (ids: readonly string[]) => ids.flatMap((id) => clickActionFor(view, id).act ?? []);
  const choices: readonly (readonly [weight: number, acts: readonly Act[]])[] = [
    [6, click(nodes)],
    [5, click(rng.sample(failed, rng.between(1, 3)))],
    [2, click([writer])],
    [1, click([instance])],
    [2, click([az])],
    [2, nodes.map(destroy)],
    [1, nodes.map((target) => ({ op: 'isolate', target, on: true }))],
    [1, [{ op: 'isolate', target: instance, on: true }]],
    [1, [{ op: 'isolate-zone', az, on: true }]],
    [1, [rng.pick([partitionAct([writer], nodes), partitionAct(nodes, [writer])])]],
    [2, [{ op: 'loss', ppm: rng.pick([0, 50_000, 300_000, 1_000_000]) }]],
    [2, [rng.pick([LOCK_HOT_ROW, LOCK_HOT_ROW, UNLOCK])]],
    [1, [{ op: 'promote', target: null }]],
    [1, [{ op: 'control', on: rng.chancePermille(400) }]],
    [2, [insertRow(rowId)]],
  ];
  return rng.pick(choices.flatMap(([weight, acts]) => Array<typeof acts>(weight).fill(acts))) ?? [];
}

/** Ends within a commit, a restart, gossip, a failover or a copy, and sometimes after a repair. */
const randomWaitMs = (rng: SeededRng): number =>
  rng.chancePermille(30) ? 15_000 : rng.pick([0, 0, 2, 60, 300, 300, 1_500, 1_500, 5_500, 8_000]);

/** What a user does in the sandbox. */
function sandboxScript(seed: number, chooseConfig = randomConfig): Script {
  const rng = new SeededRng(seed);
  return {
    config: chooseConfig(rng),
    seed,
    *steps(view) {
      yield [[insertRow(1)], 200];
      for (let left = rng.between(3, 6); left > 0; left--)
        yield [randomActs(rng, view(), 1 + left), randomWaitMs(rng)];
    },
  };
}

/** Commits without some nodes, and then takes away the others, or destroys three or more disks. */
function lossScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const isUnsafe = rng.chancePermille(500);
  const rule = isUnsafe && ({ quorumModel: '4/6', mutations: ['three-writes'] } as const);
  return {
    config: { ...randomConfig(rng), ...rule },
    seed,
    *steps(view) {
      const nodes = rng.sample(nodesOfRandomGroup(rng, view()), 6);
      const stale = nodes.slice(0, isUnsafe ? 3 : rng.between(0, 2));
      const current = nodes.slice(stale.length).slice(0, rng.between(3, 6));
      yield [[...stale.map(kill), insertRow(1)], 300];
      yield [current.map(isUnsafe ? rng.pick([kill, destroy]) : destroy), rng.pick([0, 300])];
      yield [stale.map(restart), randomWaitMs(rng)];
      if (rng.chancePermille(600)) yield [[kill('W')], 8_000];
      yield [randomActs(rng, view(), 2), randomWaitMs(rng)];
    },
  };
}

/** Destroys four or five of Aurora's six copies. A disk still has each commit, but no quorum does. */
function ruinScript(seed: number): Script {
  const rng = new SeededRng(seed);
  return {
    config: { ...randomConfig(rng), quorumModel: '4/6', mutations: [] },
    seed,
    *steps(view) {
      yield [[insertRow(1)], 200];
      yield [rng.sample(nodesOfRandomGroup(rng, view()), rng.between(4, 5)).map(destroy), 300];
      yield [randomActs(rng, view(), 2), randomWaitMs(rng)];
    },
  };
}

/** Leaves many groups with different numbers of copies, while several connections write to them. */
function unequalScript(seed: number): Script {
  const rng = new SeededRng(seed);
  return {
    config: {
      ...TERABYTE,
      connections: rng.pick([1, 4, 4]),
      hostsPerZone: rng.pick([8, 16]),
      // A probe writes to every group at once, so the cache must hold a page of each.
      cachePages: rng.pick([200, 512]),
    },
    seed,
    *steps(view) {
      const fail = (node: string): Act => rng.pick([kill, kill, destroy])(node);
      const failSome = (count: number) =>
        rng.sample(nodesOfRandomGroup(rng, view()), count).map(fail);
      const waitMs = (): number => rng.pick([0, 60, 300, 1_500]);
      yield [
        rng.chancePermille(500) ? [{ op: 'crash-zone', az: 'C' }, ...failSome(1)] : failSome(3),
        waitMs(),
      ];
      yield [failSome(rng.between(1, 4)), waitMs()];
      yield [randomActs(rng, view(), 1), randomWaitMs(rng)];
      const down = view().hosts.flatMap(({ id, state }) => (state === 'up' ? [] : id));
      yield [rng.sample(down, 2).map(restart), 1_500];
    },
  };
}

/** Adds up to 15 replicas, and then kills, cuts off, slows and restarts instances, or adds more. */
function replicasScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const scattered = {
    ...scatteredConfig(rng),
    workload: { ...MANY_GROUPS.workload, on: true, readPermille: 400 },
  };
  return {
    config: seed % 4 === 0 ? scattered : ONE_GROUP,
    seed,
    *steps(view) {
      const add = (k: number): Act => addInstanceAct((['C', 'A', 'B'] as const)[k % 3] ?? 'C');
      yield [range(seed % 3 === 0 ? 14 : rng.between(1, 4)).map(add), rng.pick([1_500, 3_100])];
      yield [[], rng.pick([1_600, 4_000])];
      for (let left = rng.between(3, 5); left > 0; left--) {
        const { instances, endpoint } = view();
        const ids = instances.map(({ id }) => id);
        const failed = instances.flatMap(({ id, state, isolated }) =>
          isolated || state === 'down' ? id : [],
        );
        const click = (some: readonly string[]) =>
          some.flatMap((id) => clickActionFor(view(), id).act ?? []);
        const target = rng.pick(ids) ?? endpoint.writer;
        const acts = rng.pick<readonly Act[]>([
          click([target]),
          click(ids.filter((id) => id !== endpoint.writer).slice(rng.between(0, 2))),
          click(failed.slice(0, 1)),
          click([endpoint.writer]),
          click([rng.pick(AZS) ?? 'B']),
          [{ op: 'isolate', target, on: true }],
          [{ op: 'slow', target, on: true }],
          [add(left)],
          randomActs(rng, view(), left),
        ]);
        yield [acts ?? [], rng.pick([0, 2, 60, 300, 1_500, 5_500])];
      }
    },
  };
}

const FAULT_GENERATORS: readonly f.FaultGenerator[] = [
  ...[f.crashHost, f.crashHost, f.crashHost, f.restoreHost, f.destroyHost, f.destroyRestartingHost],
  ...[f.crashWriter, f.crashWriter, f.crashRandomInstance, f.restoreRandomInstance, f.crashReplica],
  ...[
    f.crashZone,
    f.crashZone,
    f.restoreZone,
    f.toggleIsolation(f.storageHostIds),
    f.toggleIsolation(f.allInstanceIds),
  ],
  ...[
    f.toggleControlPlane,
    f.toggleControlPlane,
    f.promoteReplica,
    f.replaceSegment,
    f.patchHostOrZone,
    f.toggleExtendedZoneLoss,
    f.growVolume,
    f.corruptRandomPage,
  ],
  ...[
    f.toggleSlowNode,
    f.dropNextMessage,
    f.setMessageLoss,
    f.setMessageDuplication,
    f.partitionWriter,
    f.partitionNetwork,
    f.healPartitions,
  ],
  (rng) => [
    { op: 'isolate-zone', az: rng.pick(['A', 'B', 'C'] as const), on: rng.chancePermille(700) },
  ],
];

/** The fuzzer's faults in its small clusters, which detect and repair a failure in milliseconds. */
function fuzzerScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const quorumModel = rng.pick(['4/6', '4/6', '4/6', '3/4', '2/3', 'full-tail', '6/6'] as const);
  const overrides = { detectsFailures: rng.chancePermille(850), steadyLoad: true, perSecond: 40 };
  const config = { ...randomSmallCluster(rng, overrides), quorumModel, tailPpm: 0 };
  return {
    config,
    seed,
    *steps() {
      for (let left = rng.between(1, 6); left > 0; left--)
        yield [rng.pick(FAULT_GENERATORS)?.(rng, config) ?? [], rng.pick([0, 1, 20, 200])];
    },
  };
}

export const FAMILIES = {
  sandbox: (seed: number) => sandboxScript(seed),
  scattered: (seed: number) => sandboxScript(seed, scatteredConfig),
  terabyte: (seed: number) => sandboxScript(seed, () => TERABYTE),
  unequal: unequalScript,
  loss: lossScript,
  ruin: ruinScript,
  replicas: replicasScript,
  fuzzer: fuzzerScript,
};
