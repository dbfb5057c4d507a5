/** The runs in which Metrics, Log and Space-time are judged. A family and a seed determine a run. */

import { range } from 'd3-array';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { readWordAct } from '../../../lessons/story/word-requests.ts';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import type { Act, SqlAct } from '../../../sim/aurora/intervention.ts';
import { partitionAct, sqlAct } from '../../../sim/aurora/script-builders.ts';
import { DEFAULT_APPLICATION } from '../../../sim/aurora/settings/application-config.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { millis } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import {
  FAMILIES as CLAIM_FAMILIES,
  insertRow,
  kill,
  LOCK_HOT_ROW,
  MANY_GROUPS,
  ONE_GROUP,
  restart,
  type Script,
  type Step,
  UNLOCK,
} from '../claims/runs.testkit.ts';

const ZONES = ['C', 'A', 'B'] as const;

export const WORD = 'mango';
/** No script uses this session. */
const WORD_SESSION = FIRST_CONSOLE_SESSION + 2;
/** An UPDATE counts as the reader's word only if it follows this act. */
const RESERVE: Act = { op: 'reserve-row', id: 2000 };

/** Returns a fault, and the act that ends it. Most of them hit a replica. */
function replicaFault(rng: SeededRng, view: ClusterView): readonly [Act, Act?] {
  const { writer } = view.endpoint;
  const target = rng.pick(view.instances.filter(({ id }) => id !== writer))?.id ?? writer;
  const toggle = (act: Act): [Act, Act] => [act, { ...act, on: false } as Act];
  return rng.pick<readonly [Act, Act?]>([
    toggle({ op: 'slow', target, on: true }),
    toggle({ op: 'isolate', target, on: true }),
    toggle(partitionAct([writer], [target])),
    toggle(partitionAct([target], [writer])),
    toggle({ op: 'isolate-zone', az: 'B', on: true }),
    toggle({ op: 'isolate', target: writer, on: true }),
    [kill(target), restart(target)],
    [kill(writer), restart(writer)],
    [{ op: 'promote', target }],
    [
      { op: 'loss', ppm: 300_000 },
      { op: 'loss', ppm: 0 },
    ],
  ])!;
}

function* faultSteps(
  rng: SeededRng,
  view: () => ClusterView,
  waitsMs: readonly number[],
): Iterable<Step> {
  for (let left = 2; left > 0; left--) {
    const [fault, end] = replicaFault(rng, view());
    yield [[fault], rng.pick(waitsMs)!];
    yield [end && rng.chancePermille(750) ? [end] : [], rng.pick(waitsMs)!];
  }
}

function replicaScript(
  seed: number,
  configure: (rng: SeededRng) => Partial<ClusterConfig>,
): Script {
  const rng = new SeededRng(seed);
  return {
    config: { ...ONE_GROUP, replicas: rng.between(1, 2), ...configure(rng) },
    seed,
    *steps(view) {
      yield [[], 300];
      yield* faultSteps(rng, view, [30, 300, 1_500, 8_000]);
    },
  };
}

const withWorkload = (rng: SeededRng): Partial<ClusterConfig> => ({
  connections: rng.pick([1, 3])!,
  workload: { ...ONE_GROUP.workload, on: true, perSecond: rng.pick([2, 10, 20])! },
});

const withApplication = (rng: SeededRng): Partial<ClusterConfig> => ({
  workload: { ...ONE_GROUP.workload, on: false },
  application: {
    ...DEFAULT_APPLICATION,
    request: rng.pick(['update', 'update-then-read', 'checkout'] as const)!,
    requestsPerSecond: rng.pick([1, 8])!,
    poolSize: rng.pick([2, 4])!,
    readTimeoutUs: rng.pick([null, millis(400)]) ?? null,
    maxRetries: rng.pick([0, 3, 20])!,
    retryDelayUs: millis(rng.pick([100, 1_000])!),
    usesIdempotencyKey: rng.chancePermille(500),
    onReadOnlyError: rng.pick(['keep', 'discard'] as const)!,
    driver: rng.pick(['plain', 'topology-aware'] as const)!,
  },
});

/** A second session wants the row that the first has locked, alone or within a transaction. */
function lockScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const [begin, change] = (LOCK_HOT_ROW as SqlAct).statements;
  const batches = [[change!], [begin!, change!], [begin!, change!, { kind: 'commit' } as const]];
  // Each act gets statements of its own, by which the judge finds its answer.
  const type = (session: number, ...statements: SqlAct['statements']) =>
    sqlAct(FIRST_CONSOLE_SESSION + session, CLUSTER_ENDPOINT, ...structuredClone(statements));
  return {
    config: { ...ONE_GROUP, workload: { ...ONE_GROUP.workload, on: rng.chancePermille(500) } },
    seed,
    *steps() {
      yield [[LOCK_HOT_ROW], 100];
      yield [[type(1, ...batches[seed % batches.length]!)], rng.pick([20, 300, 1_500])!];
      yield [
        [rng.pick([UNLOCK, type(0, { kind: 'commit' }), kill('W')])!],
        rng.pick([300, 8_000])!,
      ];
      yield [[type(1, { kind: 'commit' })], 300];
      // The second insert fails, because its key exists.
      yield [[insertRow(1), insertRow(1)], 100];
    },
  };
}

/** Commits so much between its faults that every series is thinned, and the event cache is passed. */
function busyScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const workload = { ...ONE_GROUP.workload, on: true, perSecond: 400, readPermille: 0 };
  return {
    config: { ...ONE_GROUP, connections: 4, workload },
    seed,
    *steps(view) {
      yield [[], 3_000];
      yield* faultSteps(rng, view, [300, 1_500]);
      yield [[], 3_000];
    },
  };
}

/** The reader's word meets dead nodes, which then catch up. The writer dies during a second word. */
function wordScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const dead = ['A1', 'B2', 'C1'].slice(0, 2 + (seed % 2));
  return {
    config: ONE_GROUP,
    seed,
    *steps() {
      yield [dead.map((id) => kill(id)), 300];
      yield [[RESERVE, writeWordAct(2000, WORD)], 300];
      yield [dead.slice(1).map((id) => restart(id)), 500];
      yield [[RESERVE, writeWordAct(2000, 'lemon')], rng.between(1, 2)];
      yield [[kill('W')], 19_000];
      yield [[], 100];
    },
  };
}

/** The writer dies during the run's last write, so its client never gets an answer. */
const unansweredScript = (seed: number): Script => ({
  config: { ...ONE_GROUP, workload: { ...ONE_GROUP.workload, on: false } },
  seed,
  *steps() {
    yield [[insertRow(1)], 100];
    yield [[insertRow(2)], 1];
    yield [[kill('W')], 19_000];
    yield [[kill('A1')], 2_000];
    yield [[restart('A1')], 2_000];
  },
});

/** A write reaches only A2, which the next writer cannot reach, so its recovery annuls the write. */
const annulledScript = (seed: number): Script => ({
  ...unansweredScript(seed),
  *steps() {
    yield [[insertRow(1)], 100];
    yield [[partitionAct(['W', 'A2'], ['A1', 'B1', 'B2', 'C1', 'C2'])], 1];
    yield [[insertRow(2)], 60];
    yield [[partitionAct(['R1'], ['A2']), kill('W')], 18_000];
    for (let left = 3; left > 0; left--) yield [[], 50];
  },
});

/** The reader adds up to 14 replicas, and then kills, restarts, reads from and troubles some. */
function crowdScript(seed: number): Script {
  const rng = new SeededRng(seed);
  const base = seed % 4 === 3 ? MANY_GROUPS : ONE_GROUP;
  const adds = range(seed % 2 ? 14 : rng.between(1, 13)).map((k) => addInstanceAct(ZONES[k % 3]!));
  return {
    // With mostly reads, a killed replica soon gets one.
    config: { ...base, workload: { ...base.workload, on: true, perSecond: 20, readPermille: 800 } },
    seed,
    *steps(view) {
      const pickReplica = () => rng.pick(view().instances.slice(1))!.id;
      yield [adds.slice(0, -1), 200];
      yield [adds.slice(-1), 3_400];
      const target = pickReplica();
      yield [[kill(target)], 2_500];
      yield [[restart(target)], 400];
      yield [[readWordAct(pickReplica())], 50];
      yield* faultSteps(rng, view, [30, 300, 300, 1_500]);
    },
  };
}

export const FAMILIES = {
  ...CLAIM_FAMILIES,
  replicas: (seed: number) => replicaScript(seed, withWorkload),
  application: (seed: number) => replicaScript(seed, withApplication),
  locks: lockScript,
  busy: busyScript,
  word: wordScript,
  unanswered: unansweredScript,
  annulled: annulledScript,
  crowd: crowdScript,
};

/** Adds the reader's word after one of the script's first three steps. */
export const withWord = (script: Script): Script => ({
  ...script,
  *steps(view) {
    let index = 0;
    for (const step of script.steps(view)) {
      yield step;
      if (index++ === script.seed % 3)
        yield [[RESERVE, { ...writeWordAct(2000, WORD), session: WORD_SESSION }], 5];
    }
  },
});

/** `METRICS_SEEDS=100..119` adds those seeds to every family. */
export function extraSeeds(): readonly number[] {
  const [first = 0, last = -1] = process.env['METRICS_SEEDS']?.split('..').map(Number) ?? [];
  return range(first, last + 1);
}
