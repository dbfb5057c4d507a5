/** The runs whose pictures are judged. A family and a seed determine a run. */

import { range } from 'd3-array';
import { addInstanceAct, clickActionFor } from '../../../scenario/acts/click-action.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import {
  FAMILIES as CLAIM_FAMILIES,
  destroy,
  kill,
  ONE_GROUP,
  restart,
  type Script,
  type Step,
} from '../claims/runs.testkit.ts';

const REPLICA_ZONES = ['B', 'C', 'A'] as const;

/** Blocks some of one group's copies for a second, while their nodes' other copies work. */
const failDisks = (index: number): Act =>
  sqlAct(FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT, {
    kind: 'system',
    does: 'simulate',
    fault: { is: 'disk-failure', in: { of: 'disk', index } },
    ppm: 500_000,
    seconds: 1,
  });

/** Leaves the groups unequal: one loses up to three nodes, which the others share only in part. */
function* damageAndRepair(rng: SeededRng, view: () => ClusterView): Iterable<Step> {
  const segments = rng.pick(view().groups)?.segments ?? [];
  const nodes = rng.sample(segments, rng.between(1, 3)).map(({ host }) => host);
  const growth: readonly Act[] = rng.chancePermille(400) ? [{ op: 'grow' }] : [];
  yield [[...growth, failDisks(rng.between(0, 5))], 100];
  yield [nodes.map((node, k) => (k === 0 ? destroy : kill)(node)), 300];
  yield [rng.sample(nodes, 1).map(restart), 3_500];
  for (let left = 4; left > 0; left--) yield [[], rng.between(900, 1_400)];
}

const withRepair = (script: Script): Script => ({
  ...script,
  config: { ...script.config, connections: script.seed % 2 ? 4 : 1 },
  steps: (view) => damageAndRepair(new SeededRng(script.seed), view),
});

/** One group, whose failed nodes are soon replaced. */
const withReplacements = (seed: number): Script => ({
  config: ONE_GROUP,
  seed,
  *steps(view) {
    const nodes = new SeededRng(seed).sample(view().groups[0]?.segments ?? [], 2);
    yield [[], 3_500];
    yield [nodes.map(({ host }, k) => (k === 0 ? destroy : kill)(host)), 1_500];
    for (let left = 5; left > 0; left--) yield [[], 3_000];
  },
});

/** Several connections have writes in flight at once. */
const withLoad = ({ config, seed }: Script): Script => ({
  config: {
    ...config,
    connections: 4,
    workload: { ...config.workload, on: true, perSecond: 1_500 },
  },
  seed,
  *steps(view) {
    const rng = new SeededRng(seed);
    for (const { host } of rng.sample(rng.pick(view().groups)?.segments ?? [], 3))
      yield [[rng.pick([kill, destroy])(host)], 20];
  },
});

/** The four connections line up behind a group that loses its quorum, and then regains it. */
const withStuckGroup = (seed: number): Script => ({
  config: createTerabyteRun().scenario.config,
  seed,
  *steps(view) {
    const rng = new SeededRng(seed);
    const { id, segments } = rng.pick(view().groups)!;
    const nodes = rng.sample(segments, 3).map(({ host }) => host);
    yield [[...nodes.map(kill), { op: 'records', groups: [id] }], 60];
    yield [[], 400];
    yield [nodes.map(restart), 3_000];
  },
});

/** Adds replicas, up to 15, and then kills, slows, cuts off and promotes instances. */
function* changeReplicas(rng: SeededRng, view: () => ClusterView, count: number): Iterable<Step> {
  const added = range(1, count).map((k) => addInstanceAct(REPLICA_ZONES[k % 3]!));
  yield [added.slice(1), 3_400];
  yield [added.slice(0, 1), 3_200];
  for (let left = 6; left > 0; left--) {
    const { id: target, slow } = rng.pick(view().instances)!;
    const click = (id: string) => [clickActionFor(view(), id).act ?? []].flat();
    const acts = rng.pick<readonly Act[]>([
      click(target),
      rng.sample(view().instances, 4).flatMap(({ id }) => click(id)),
      click(rng.pick(REPLICA_ZONES)),
      [{ op: 'slow', target, on: !slow }],
      [{ op: 'isolate', target, on: true }],
      [{ op: 'promote', target: null }],
    ]);
    yield [acts, rng.pick([300, 900])];
  }
}

const withReplicas = ({ config, seed }: Script): Script => ({
  config: { ...config, workload: { ...config.workload, on: true, readPermille: 600 } },
  seed,
  steps: (view) => changeReplicas(new SeededRng(seed), view, [15, 3, 8][seed % 3]!),
});

export const FAMILIES = {
  replicas: (seed: number) => withReplicas({ ...CLAIM_FAMILIES.sandbox(seed), config: ONE_GROUP }),
  'tiles and replicas': (seed: number) => withReplicas(CLAIM_FAMILIES.scattered(seed)),
  home: (seed: number): Script => ({ ...CLAIM_FAMILIES.sandbox(seed), config: ONE_GROUP }),
  rules: CLAIM_FAMILIES.sandbox,
  tiles: CLAIM_FAMILIES.scattered,
  repair: (seed: number) => withRepair(CLAIM_FAMILIES.scattered(seed)),
  busy: (seed: number) => withLoad(CLAIM_FAMILIES.scattered(seed)),
  replaced: withReplacements,
  stuck: withStuckGroup,
  terabyte: (seed: number) => withRepair(CLAIM_FAMILIES.terabyte(seed)),
};
