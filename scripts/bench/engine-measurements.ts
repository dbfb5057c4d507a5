/**
 * Measurements of the engine alone, run in a separate process that prints them as one JSON value.
 * This module is bundled first, because running TypeScript directly adds overhead to every
 * function.
 */

import '../../src/scenario/load-all-modules.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { createAuroraModel } from '../../src/sim/aurora/aurora.ts';
import type { AuroraSystem } from '../../src/sim/aurora/aurora-event.ts';
import type { Intervention } from '../../src/sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../src/sim/aurora/settings/config.ts';
import { buildClusterView } from '../../src/sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../src/sim/engine/kernel/kernel.ts';
import { endOfInstant } from '../../src/sim/engine/time.ts';
import { Timeline } from '../../src/sim/engine/timeline.ts';
import { InvariantChecker } from '../../src/verify/checker.ts';
import { quantile, type SampleSummary, summarizeSamples } from './table.ts';

type AuroraRun = Timeline<AuroraSystem>;

/** Events per second, with one value per run. */
interface Throughput {
  readonly byWallTime: readonly number[];
  /**
   * Based on process CPU time, including the runtime's helper threads. More stable than wall time
   * on a busy machine.
   */
  readonly byCpuTime: readonly number[];
}

export interface EngineMetrics {
  readonly withHistory: Throughput;
  readonly kernelOnly: Throughput;
  /** The kernel with all invariants checked after each event, as in fuzzing. */
  readonly withChecker: Throughput;
  readonly events: number;
  /** Heap growth after one million events with history enabled. */
  readonly megabytesAfterMillion: number;
  readonly byGroups: readonly {
    readonly groups: number;
    readonly usPerEvent: number;
    readonly viewMs: number;
  }[];
  readonly seekMs: { readonly p50: number; readonly p95: number };
  readonly stepMs: { readonly forward: SampleSummary; readonly back: SampleSummary };
  readonly heap: {
    readonly minutes: number;
    readonly megabytes: number;
    /** The heap size after each tenth of the run. */
    readonly samplesMb: readonly number[];
  };
  readonly linkCharacters: number;
}

const EVENTS = 300_000;
/** Runs per throughput measurement. The first is slower because it includes JIT compilation. */
const RUNS = 7;
const GROUP_COUNTS = [1, 10, 100, 1_000];
const GROUP_EVENTS = 40_000;
const GROUP_ROUNDS = 5;
const SEEKS = 400;
const INTERVENTIONS = 30;
/** The most transactions per second that one protection group can sustain. */
const SINGLE_GROUP_RATE = 400;
const SECOND_US = 1_000_000;

const { config } = DEFAULT_RUN.scenario;

const configAtRate = (perSecond: number, changes: Partial<ClusterConfig> = {}): ClusterConfig => ({
  ...config,
  ...changes,
  workload: { ...config.workload, perSecond },
});

const createTimeline = (clusterConfig: ClusterConfig): AuroraRun =>
  new Timeline(createAuroraModel(clusterConfig), 1, []);

function timeSteps(run: AuroraRun, events: number): number {
  const startMs = performance.now();
  for (let i = 0; i < events; i++) run.stepForward();
  return performance.now() - startMs;
}

/** Starts a run and returns a function that advances it by the given number of events. */
type RunFactory = () => (events: number) => void;

/** Returns the events per second of each run, by wall time. Works in both Node and the browser. */
function measureWallThroughput(createRun: RunFactory): readonly number[] {
  return Array.from({ length: RUNS }, () => {
    const runEvents = createRun();
    return (EVENTS * 1_000) / elapsedMs(() => runEvents(EVENTS));
  });
}

/** The two throughput measurements that can also run in a browser. */
export const measureWallThroughputs = () => ({
  withHistory: measureWallThroughput(startWithHistory),
  kernelOnly: measureWallThroughput(startKernelOnly),
});

function measureThroughput(createRun: RunFactory): Throughput {
  const byWallTime: number[] = [];
  const byCpuTime: number[] = [];
  for (let i = 0; i < RUNS; i++) {
    const runEvents = createRun();
    const before = process.cpuUsage();
    byWallTime.push((EVENTS * 1_000) / elapsedMs(() => runEvents(EVENTS)));
    const { user, system } = process.cpuUsage(before);
    byCpuTime.push((EVENTS * SECOND_US) / (user + system));
  }
  return { byWallTime, byCpuTime };
}

function startWithHistory(): (events: number) => void {
  const run = createTimeline(configAtRate(2_000));
  return (events) => timeSteps(run, events);
}

const newKernel = (): Kernel<AuroraSystem> =>
  new Kernel(createAuroraModel(configAtRate(2_000)), 1, []);

function startKernelOnly(): (events: number) => void {
  const kernel = newKernel();
  return (events) => {
    for (let i = 0; i < events; i++) kernel.step();
  };
}

function startWithChecker(): (events: number) => void {
  const kernel = newKernel();
  const checker = new InvariantChecker(kernel);
  return (events) => {
    for (let i = 0; i < events; i++) {
      const event = kernel.step();
      if (event !== null) checker.observe(event, kernel);
    }
  };
}

/**
 * Measures how the cost per event varies with the number of protection groups. The workload always
 * writes to the same pages of one group.
 */
function measureCostByGroups(): EngineMetrics['byGroups'] {
  const runs = GROUP_COUNTS.map((groups) =>
    createTimeline(configAtRate(SINGLE_GROUP_RATE, { groups, pagesPerGroup: 31 })),
  );
  for (const run of runs) timeSteps(run, GROUP_EVENTS);
  const times = runs.map((): number[] => []);
  // Interleave the runs, so that background load affects all of them equally.
  for (let i = 0; i < GROUP_ROUNDS; i++)
    for (const [index, run] of runs.entries()) times[index]?.push(timeSteps(run, GROUP_EVENTS));
  return runs.map((run, index) => ({
    groups: GROUP_COUNTS[index] ?? 0,
    usPerEvent: (summarizeSamples(times[index] ?? []).median * 1_000) / GROUP_EVENTS,
    viewMs: summarizeSamples(
      Array.from({ length: 20 }, () => elapsedMs(() => buildClusterView(run.kernel))),
    ).median,
  }));
}

function elapsedMs(work: () => unknown): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}

function measureSeeks(): Pick<EngineMetrics, 'seekMs' | 'stepMs'> {
  const run = createTimeline(configAtRate(2_000));
  timeSteps(run, EVENTS);
  const lengthUs = run.edge.timeUs;
  // Multiples of the golden ratio give deterministic seek targets that are spread over the whole
  // run.
  const target = (i: number): number =>
    Math.floor((((i * 0.618_034) % 1) + Number.EPSILON) * lengthUs);
  const times: number[] = [];
  const forward: number[] = [];
  const back: number[] = [];
  for (let i = 0; i < SEEKS; i++) {
    times.push(elapsedMs(() => run.seek({ timeUs: target(i), n: Number.MAX_SAFE_INTEGER })));
    if (i % 4 > 0) continue;
    back.push(elapsedMs(() => run.stepBack()));
    forward.push(elapsedMs(() => run.stepForward()));
  }
  times.sort((a, b) => a - b);
  return {
    seekMs: { p50: quantile(times, 0.5), p95: quantile(times, 0.95) },
    stepMs: { forward: summarizeSamples(forward), back: summarizeSamples(back) },
  };
}

const collectGarbage = (globalThis as { readonly gc?: () => void }).gc;

function heapMegabytes(): number {
  collectGarbage?.();
  return process.memoryUsage().heapUsed / 1e6;
}

function measureHeapGrowthMb(events: number): number {
  const run = createTimeline(configAtRate(2_000));
  const before = heapMegabytes();
  timeSteps(run, events);
  const after = heapMegabytes();
  // Reading `run` here keeps it from being garbage collected before the heap is measured.
  return run.count === events ? after - before : Number.NaN;
}

function measureHeapOverTime(minutes: number): EngineMetrics['heap'] {
  const run = createTimeline(configAtRate(200));
  const samplesMb: number[] = [];
  for (let tenth = 1; tenth <= 10; tenth++) {
    run.advanceTo(endOfInstant((minutes * 60 * SECOND_US * tenth) / 10), Number.MAX_SAFE_INTEGER);
    samplesMb.push(heapMegabytes());
  }
  return { minutes, megabytes: samplesMb[samplesMb.length - 1] ?? 0, samplesMb };
}

/** Returns a run with 30 typical user interventions. */
function createLongRun(): Run {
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

export function encodeLongRunLink(): string {
  const at = { timeUs: 250_000, n: 0 };
  return encodeLink({ run: createLongRun(), at, play: false, title: '', ui: {} });
}

export function measureEngine(minutes: number): EngineMetrics {
  return {
    withHistory: measureThroughput(startWithHistory),
    kernelOnly: measureThroughput(startKernelOnly),
    withChecker: measureThroughput(startWithChecker),
    events: EVENTS,
    megabytesAfterMillion: measureHeapGrowthMb(1_000_000),
    byGroups: measureCostByGroups(),
    ...measureSeeks(),
    heap: measureHeapOverTime(minutes),
    linkCharacters: encodeLongRunLink().length,
  };
}
