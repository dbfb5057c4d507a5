import { hostAndInstanceIds } from '../sim/aurora/integration/faults.testkit.ts';
import { TestCluster } from '../sim/aurora/integration/trial.testkit.ts';
import type { Act, Intervention } from '../sim/aurora/intervention.ts';
import type { AuroraNote } from '../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../sim/aurora/settings/config.ts';
import { type Micros, millis, type Position } from '../sim/engine/time.ts';
import { Checker } from './checker.ts';

/** A short run in which something goes on that may be interrupted anywhere. */
export interface Course {
  readonly config: ClusterConfig;
  readonly acts: readonly Intervention[];
  readonly seed: number;
  /** What begins it and what ends it, as told. */
  readonly begins: (note: AuroraNote) => boolean;
  readonly ends: (note: AuroraNote) => boolean;
}

/** After these nothing is different but when somebody was last heard of. */
const IDLE = ['HEARTBEAT', 'HEARTBEAT_DUE', 'WATCH', 'TICK'];
/** Everything is well again so long after it was interrupted, and has to come to rest. */
const HEALED_AFTER = millis(60);
const LONGEST_SECONDS = 30;
/** Written at the end: whoever is the writer then has to answer. */
const WRITES_AFTER = 4;

/** The moments right after each event, from the one that begins it to the one that ends it. */
export function pointsIn({ config, acts, seed, begins, ends }: Course): readonly Position[] {
  const cluster = new TestCluster(config, acts, { seed });
  const points: Position[] = [];
  let hasBegun = false;
  let isOver = false;
  cluster.watch(({ notes, envelope }) => {
    hasBegun ||= notes.some(begins);
    if (hasBegun && !isOver && !IDLE.includes(envelope.type)) points.push(cluster.kernel.position);
    isOver ||= hasBegun && notes.some(ends);
  });
  if (!cluster.runUntil(() => isOver, LONGEST_SECONDS)) throw new Error('It never ends by itself.');
  return points;
}

/** What is done at the point and how long after it, in microseconds. */
export type Blow = readonly (readonly [afterUs: Micros, act: Act])[];

function healing(config: ClusterConfig, atUs: Micros): readonly Intervention[] {
  const acts: Act[] = [
    { op: 'workload', workload: { ...config.workload, on: false } },
    { op: 'loss', ppm: 0 },
    { op: 'control', on: true },
    ...hostAndInstanceIds(config).map((target): Act => ({ op: 'restore', target })),
    { op: 'write', count: WRITES_AFTER },
  ];
  return acts.map((act) => ({ at: { timeUs: atUs, n: 0 }, act }));
}

/** The course, interrupted at a point; what is found wrong then or after everything came back. */
export function interrupted(
  { config, acts, seed }: Course,
  at: Position,
  blow: Blow,
): readonly string[] {
  const blows = blow.map(
    ([afterUs, act], i): Intervention => ({
      at: afterUs === 0 ? { ...at, n: at.n + i } : { timeUs: at.timeUs + afterUs, n: 0 },
      act,
    }),
  );
  const healed = healing(config, at.timeUs + HEALED_AFTER);
  const all = [...acts, ...blows, ...healed].toSorted(
    (a, b) => a.at.timeUs - b.at.timeUs || a.at.n - b.at.n,
  );
  const cluster = new TestCluster(config, all, { seed });
  const checker = new Checker(cluster.kernel);
  cluster.watch((event) => checker.see(event, cluster.kernel));
  cluster.runTo((at.timeUs + HEALED_AFTER) / 1_000);
  const rests = (): boolean =>
    checker.violations.length > 0 ||
    (cluster.kernel.count % 64 === 0 && checker.open().length === 0);
  cluster.runUntil(rests, LONGEST_SECONDS);
  checker.finish();
  checker.demand();
  return checker.violations.map(({ invariant, says }) => `${invariant}: ${says}`);
}
