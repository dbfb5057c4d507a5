/**
 * The engine alone, measured in a process of its own: bundled first, because what runs TypeScript
 * directly adds its own cost to every function. Prints one JSON value.
 */

import '../../src/scenario/load-all-modules.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { createAuroraModel } from '../../src/sim/aurora/aurora.ts';
import type { AuroraSystem } from '../../src/sim/aurora/aurora-happening.ts';
import type { Intervention } from '../../src/sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../src/sim/aurora/settings/config.ts';
import { buildClusterView } from '../../src/sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../src/sim/engine/kernel/kernel.ts';
import { endOfInstant } from '../../src/sim/engine/time.ts';
import { Timeline } from '../../src/sim/engine/timeline.ts';
import { InvariantChecker } from '../../src/verify/checker.ts';
import { quantile, type Spread, spreadOf } from './table.ts';

type AuroraRun = Timeline<AuroraSystem>;

/** Events a second, run by run. */
interface Speed {
  readonly byClock: readonly number[];
  /** By the processor's clock, helpers of the runtime included: steadier on a busy machine. */
  readonly byProcessor: readonly number[];
}

export interface EngineFigures {
  readonly withHistory: Speed;
  readonly kernelAlone: Speed;
  /** The kernel with every rule looking on, as in fuzzing. */
  readonly checked: Speed;
  readonly events: number;
  /** After a million events with history. */
  readonly megabytesAfterMillion: number;
  readonly byGroups: readonly {
    readonly groups: number;
    readonly usPerEvent: number;
    readonly viewMs: number;
  }[];
  readonly seekMs: { readonly p50: number; readonly p95: number };
  readonly stepMs: { readonly forward: Spread; readonly back: Spread };
  readonly heap: {
    readonly minutes: number;
    readonly megabytes: number;
    /** At each tenth of the way. */
    readonly course: readonly number[];
  };
  readonly linkCharacters: number;
}

const EVENTS = 300_000;
/** The first of them is slower: it is compiled on the way. */
const RUNS = 7;
const GROUPS = [1, 10, 100, 1_000];
const GROUP_EVENTS = 40_000;
const GROUP_ROUNDS = 5;
const SEEKS = 400;
const INTERVENTIONS = 30;
/** As much as one group can take. */
const GENTLE_RATE = 400;
const SECOND_US = 1_000_000;

const { config } = DEFAULT_RUN.scenario;

const atRate = (perSecond: number, changes: Partial<ClusterConfig> = {}): ClusterConfig => ({
  ...config,
  ...changes,
  workload: { ...config.workload, perSecond },
});

const opened = (clusterConfig: ClusterConfig): AuroraRun =>
  new Timeline(createAuroraModel(clusterConfig), 1, []);

function advance(run: AuroraRun, events: number): number {
  const begun = performance.now();
  for (let i = 0; i < events; i++) run.stepForward();
  return performance.now() - begun;
}

/** Begins a run, and answers with what lets it go on by so many events. */
type Open = () => (events: number) => void;

/** Events a second by the clock, run by run: wherever JavaScript runs. */
function clocked(open: Open): readonly number[] {
  return Array.from({ length: RUNS }, () => {
    const goOn = open();
    return (EVENTS * 1_000) / timeOf(() => goOn(EVENTS));
  });
}

/** The two speeds that a browser can be asked for as well. */
export const clockedSpeeds = () => ({
  withHistory: clocked(withHistory),
  kernelAlone: clocked(kernelAlone),
});

function speedOf(open: Open): Speed {
  const byClock: number[] = [];
  const byProcessor: number[] = [];
  for (let i = 0; i < RUNS; i++) {
    const goOn = open();
    const before = process.cpuUsage();
    byClock.push((EVENTS * 1_000) / timeOf(() => goOn(EVENTS)));
    const { user, system } = process.cpuUsage(before);
    byProcessor.push((EVENTS * SECOND_US) / (user + system));
  }
  return { byClock, byProcessor };
}

function withHistory(): (events: number) => void {
  const run = opened(atRate(2_000));
  return (events) => advance(run, events);
}

const newKernel = (): Kernel<AuroraSystem> => new Kernel(createAuroraModel(atRate(2_000)), 1, []);

function kernelAlone(): (events: number) => void {
  const kernel = newKernel();
  return (events) => {
    for (let i = 0; i < events; i++) kernel.step();
  };
}

function checked(): (events: number) => void {
  const kernel = newKernel();
  const checker = new InvariantChecker(kernel);
  return (events) => {
    for (let i = 0; i < events; i++) {
      const event = kernel.step();
      if (event !== null) checker.observe(event, kernel);
    }
  };
}

/** The same writes to the same pages of one group, however many other groups exist. */
function costByGroups(): EngineFigures['byGroups'] {
  const runs = GROUPS.map((groups) => opened(atRate(GENTLE_RATE, { groups, pagesPerGroup: 31 })));
  for (const run of runs) advance(run, GROUP_EVENTS);
  const times = runs.map((): number[] => []);
  // In turns, so that what else the machine does meets all of them alike.
  for (let i = 0; i < GROUP_ROUNDS; i++)
    for (const [at, run] of runs.entries()) times[at]?.push(advance(run, GROUP_EVENTS));
  return runs.map((run, at) => ({
    groups: GROUPS[at] ?? 0,
    usPerEvent: (spreadOf(times[at] ?? []).median * 1_000) / GROUP_EVENTS,
    viewMs: spreadOf(Array.from({ length: 20 }, () => timeOf(() => buildClusterView(run.kernel))))
      .median,
  }));
}

function timeOf(work: () => unknown): number {
  const begun = performance.now();
  work();
  return performance.now() - begun;
}

function seeks(): Pick<EngineFigures, 'seekMs' | 'stepMs'> {
  const run = opened(atRate(2_000));
  advance(run, EVENTS);
  const lengthUs = run.edge.timeUs;
  // A fixed sequence that jumps all over the run.
  const target = (i: number): number =>
    Math.floor((((i * 0.618_034) % 1) + Number.EPSILON) * lengthUs);
  const times: number[] = [];
  const forward: number[] = [];
  const back: number[] = [];
  for (let i = 0; i < SEEKS; i++) {
    times.push(timeOf(() => run.seek({ timeUs: target(i), n: Number.MAX_SAFE_INTEGER })));
    if (i % 4 > 0) continue;
    back.push(timeOf(() => run.stepBack()));
    forward.push(timeOf(() => run.stepForward()));
  }
  times.sort((a, b) => a - b);
  return {
    seekMs: { p50: quantile(times, 0.5), p95: quantile(times, 0.95) },
    stepMs: { forward: spreadOf(forward), back: spreadOf(back) },
  };
}

const collectGarbage = (globalThis as { readonly gc?: () => void }).gc;

function heapMegabytes(): number {
  collectGarbage?.();
  return process.memoryUsage().heapUsed / 1e6;
}

function megabytesAfter(events: number): number {
  const run = opened(atRate(2_000));
  const before = heapMegabytes();
  advance(run, events);
  const after = heapMegabytes();
  // Asked once more, so that the run is not collected before it is weighed.
  return run.count === events ? after - before : Number.NaN;
}

function heapAfter(minutes: number): EngineFigures['heap'] {
  const run = opened(atRate(200));
  const course: number[] = [];
  for (let tenth = 1; tenth <= 10; tenth++) {
    run.advanceTo(endOfInstant((minutes * 60 * SECOND_US * tenth) / 10), Number.MAX_SAFE_INTEGER);
    course.push(heapMegabytes());
  }
  return { minutes, megabytes: course[course.length - 1] ?? 0, course };
}

/** Thirty things somebody did, of the kinds that people do. */
function longRun(): Run {
  const acts: readonly Intervention['act'][] = [
    { op: 'crash', target: 'B2' },
    { op: 'write', count: 3 },
    { op: 'restore', target: 'B2' },
    { op: 'slow', target: 'A1', on: true },
    { op: 'slow', target: 'A1', on: false },
    { op: 'read', target: 'R1' },
  ];
  const interventions = Array.from({ length: INTERVENTIONS }, (_, i): Intervention => {
    const act = acts[i % acts.length] ?? { op: 'write', count: 1 };
    return { at: { timeUs: 10_000 + i * 7_310, n: i % 3 }, act };
  });
  return { ...DEFAULT_RUN, interventions };
}

export function longLink(): string {
  const at = { timeUs: 250_000, n: 0 };
  return encodeLink({ run: longRun(), at, play: false, title: '', ui: {} });
}

export function measure(minutes: number): EngineFigures {
  return {
    withHistory: speedOf(withHistory),
    kernelAlone: speedOf(kernelAlone),
    checked: speedOf(checked),
    events: EVENTS,
    megabytesAfterMillion: megabytesAfter(1_000_000),
    byGroups: costByGroups(),
    ...seeks(),
    heap: heapAfter(minutes),
    linkCharacters: longLink().length,
  };
}
