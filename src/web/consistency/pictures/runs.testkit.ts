/** The runs whose pictures are judged. A family and a seed determine a run. */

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

export const FAMILIES = {
  home: (seed: number): Script => ({ ...CLAIM_FAMILIES.sandbox(seed), config: ONE_GROUP }),
  rules: CLAIM_FAMILIES.sandbox,
  tiles: CLAIM_FAMILIES.scattered,
  repair: (seed: number) => withRepair(CLAIM_FAMILIES.scattered(seed)),
  busy: (seed: number) => withLoad(CLAIM_FAMILIES.scattered(seed)),
  stuck: withStuckGroup,
  terabyte: (seed: number) => withRepair(CLAIM_FAMILIES.terabyte(seed)),
};
