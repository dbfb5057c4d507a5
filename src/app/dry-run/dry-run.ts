import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { DryRunRecorder, type DryRunSample } from './dry-run-recorder.ts';
import { describeDryRun } from './dry-run-text.ts';

/** What would come of an act, as far as it was played. */
export interface ActPreview {
  /** The first is there at once; what follows later is told by the others. */
  readonly sentences: readonly string[];
  /** How far the run was played on. */
  readonly simulatedUs: Micros;
  /** Played as far as it will be. */
  readonly done: boolean;
}

/** No further than this: the longest an act takes is a new instance in the writer's place and its recovery. */
const MAX_LOOKAHEAD_US = 180_000_000;
/** A second of computing or so, in small pieces, on an ordinary machine. */
const MAX_EVENTS = 200_000;
/** A copy that was not given up within this time goes on as it is planned. */
const REPAIR_OBSERVATION_US = 500_000;
/** Both runs are played at least so far, and their commits compared; further where commits are few. */
const MIN_WINDOW_US = 100_000;
const MAX_WINDOW_US = 1_000_000;
const MIN_COMPARED_COMMITS = 20;
/** Events between two looks at the wall clock. */
const CHUNK_SIZE = 32;

/**
 * Plays on from the present moment with an act done, and beside it without, until what the act brings
 * about is over. Nothing of the run itself changes. Calls back with what is known so far; yields whenever
 * `shouldYield` says so.
 */
export function* dryRunAct(
  player: Pick<RunPlayer, 'fork' | 'run'>,
  act: Act,
  { shouldYield, onPreview }: { shouldYield(): boolean; onPreview(preview: ActPreview): void },
): SlicedTask {
  const baseline = new DryRunRecorder(player.fork(null));
  const withAct = new DryRunRecorder(player.fork(act));
  let windowUs = MIN_WINDOW_US;
  const buildPreview = (isFinal: boolean): ActPreview => ({
    sentences: describeDryRun({ withAct, baseline, isFinal, windowUs }),
    simulatedUs: withAct.afterUs,
    done: isFinal,
  });
  const delays = detectionDelaysOf(player.run());
  // What an act does at once, it does within its own microsecond.
  yield* simulateUntil(withAct, shouldYield, () => withAct.nextAfterUs() !== 0);
  withAct.takeSample();
  onPreview(buildPreview(false));
  const before = baseline.last;
  yield* simulateUntil(baseline, shouldYield, () => hasEnoughToCompare(baseline));
  windowUs = comparisonWindowUs(baseline);
  yield* simulateUntil(baseline, shouldYield, () => hasReached(baseline, windowUs));
  let sampleCount = withAct.samples.length;
  yield* simulateUntil(withAct, shouldYield, () => {
    if (withAct.samples.length > sampleCount) onPreview(buildPreview(false));
    sampleCount = withAct.samples.length;
    return isDryRunComplete(withAct, before, delays, windowUs);
  });
  withAct.takeSample();
  if (!isQuiescent(before))
    yield* simulateUntil(baseline, shouldYield, () => hasReached(baseline, withAct.afterUs));
  baseline.takeSample();
  onPreview(buildPreview(true));
}

/** How long failures may go unnoticed in this scenario. */
interface DetectionDelays {
  readonly hostUs: Micros;
  readonly instanceUs: Micros;
}

function detectionDelaysOf({ scenario }: Run): DetectionDelays {
  const { on, heartbeatUs, instanceUs, segmentUs } = scenario.config.detection;
  if (!on) return { hostUs: MIN_WINDOW_US, instanceUs: MIN_WINDOW_US };
  // Silence is looked for now and then, so that it is found later than it counts.
  return { hostUs: 2 * segmentUs + heartbeatUs, instanceUs: instanceUs + heartbeatUs };
}

/** Nothing is going on that would change the cluster without any act. */
const isQuiescent = ({ busy, repair, impairedHosts, impairedInstances }: DryRunSample): boolean =>
  !busy && repair === null && impairedHosts === 0 && impairedInstances === 0;

/** Enough to compare: commits, or time without them. */
const hasEnoughToCompare = (baseline: DryRunRecorder): boolean =>
  hasReached(baseline, MAX_WINDOW_US) ||
  (baseline.commits.length >= MIN_COMPARED_COMMITS && baseline.afterUs >= MIN_WINDOW_US);

/** A stretch that can be told in a few digits; the longest where hardly anything is written. */
const comparisonWindowUs = ({ commits, afterUs }: DryRunRecorder): Micros =>
  commits.length < MIN_COMPARED_COMMITS
    ? MAX_WINDOW_US
    : Math.ceil(afterUs / MIN_WINDOW_US) * MIN_WINDOW_US;

function isDryRunComplete(
  withAct: DryRunRecorder,
  before: DryRunSample,
  { hostUs, instanceUs }: DetectionDelays,
  windowUs: Micros,
): boolean {
  const { last } = withAct;
  const detectionUs =
    last.impairedInstances > before.impairedInstances
      ? instanceUs
      : last.impairedHosts > before.impairedHosts
        ? hostUs
        : windowUs;
  const repairUs = repairObservationUs(withAct);
  return hasReached(withAct, last.busy ? MAX_LOOKAHEAD_US : Math.max(detectionUs, repairUs));
}

/** How long copying has to be looked at; it need not be waited for when its end is known. */
function repairObservationUs({ samples, last }: DryRunRecorder): Micros {
  if (last.repair === null) return 0;
  const startUs = samples.find(({ repair }) => repair !== null)?.afterUs ?? 0;
  return last.repair.doneAfterUs === null ? MAX_LOOKAHEAD_US : startUs + REPAIR_OBSERVATION_US;
}

/** Whether a run has come so far, or as far as it is played at all. */
function hasReached(recorder: DryRunRecorder, afterUs: Micros): boolean {
  const next = recorder.nextAfterUs();
  return (
    next === null || next > Math.min(afterUs, MAX_LOOKAHEAD_US) || recorder.eventCount >= MAX_EVENTS
  );
}

function* simulateUntil(
  recorder: DryRunRecorder,
  shouldYield: () => boolean,
  isDone: () => boolean,
): SlicedTask {
  for (let steps = 1; !isDone(); steps++) {
    recorder.step();
    if (steps % CHUNK_SIZE === 0 && shouldYield()) yield;
  }
}
