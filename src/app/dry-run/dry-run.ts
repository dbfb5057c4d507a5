/**
 * Predicts the effect of an action, such as killing a node, before the user applies it.
 *
 * `dryRunAct` forks the run twice, once with the action and once without, and simulates the forks
 * in time slices. `dry-run-recorder.ts` samples cluster health and commits in each fork.
 * `dry-run-text.ts` compares the two recordings and describes the difference in one or two
 * sentences.
 */
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { DryRunRecorder, type DryRunSample } from './dry-run-recorder.ts';
import { describeDryRun } from './dry-run-text.ts';

/** The predicted effect of an action, based on the dry run so far. */
export interface ActPreview {
  /**
   * Sentences that describe the effect. Immediate effects appear in the first preview, and delayed
   * effects are added in later previews.
   */
  readonly sentences: readonly string[];
  /** The simulated time that the dry run has covered. */
  readonly simulatedUs: Micros;
  /** True if the dry run has finished and this preview is final. */
  readonly done: boolean;
}

/**
 * The maximum simulated time for a dry run. It covers the slowest case: creating a new writer
 * instance and running recovery on it.
 */
const MAX_LOOKAHEAD_US = 180_000_000;
/**
 * The maximum number of events per fork, which is about one second of CPU time on a typical
 * computer.
 */
const MAX_EVENTS = 200_000;
/**
 * How long to simulate a segment repair. If the repair is not canceled by then, it is assumed to
 * finish on schedule.
 */
const REPAIR_OBSERVATION_US = 500_000;
/**
 * The minimum window over which the commits of the two forks are compared. The window is extended
 * if there are few commits.
 */
const MIN_WINDOW_US = 100_000;
const MAX_WINDOW_US = 1_000_000;
const MIN_COMPARED_COMMITS = 20;
/** The number of events to simulate between checks of the wall clock. */
const CHUNK_SIZE = 32;

/**
 * Simulates the run from its current position with and without `act`, until the effects of the act
 * have settled. The run itself is not modified. Calls `onPreview` with intermediate results and the
 * final result, and yields when `shouldYield` returns true.
 */
export function* dryRunAct(
  player: Pick<RunPlayer, 'fork' | 'run'>,
  act: Act,
  { shouldYield, onPreview }: { shouldYield(): boolean; onPreview(preview: ActPreview): void },
): SlicedTask {
  const baseline = new DryRunRecorder(player.fork(null));
  const withAct = new DryRunRecorder(player.fork(act));
  const hasDeployment = Boolean(player.run().scenario.config.deployment);
  let windowUs = MIN_WINDOW_US;
  const buildPreview = (isFinal: boolean): ActPreview => ({
    sentences: describeDryRun({ withAct, baseline, isFinal, windowUs, hasDeployment }),
    simulatedUs: withAct.afterUs,
    done: isFinal,
  });
  const delays = detectionDelaysOf(player.run());
  // The immediate effects of an act occur in the same microsecond as the act.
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

/** The maximum time that the scenario takes to detect a failed storage node or instance. */
interface DetectionDelays {
  readonly hostUs: Micros;
  readonly instanceUs: Micros;
}

function detectionDelaysOf({ scenario }: Run): DetectionDelays {
  const { on, heartbeatUs, instanceUs, segmentUs } = scenario.config.detection;
  if (!on) return { hostUs: MIN_WINDOW_US, instanceUs: MIN_WINDOW_US };
  // Failure detection runs periodically, so it can notice a failure some time after the timeout has
  // expired.
  return { hostUs: 2 * segmentUs + heartbeatUs, instanceUs: instanceUs + heartbeatUs };
}

/**
 * True if there is no operation, repair, or fault that could change the cluster without a new
 * action.
 */
const isQuiescent = ({ busy, repair, impairedHosts, impairedInstances }: DryRunSample): boolean =>
  !busy && repair === null && impairedHosts === 0 && impairedInstances === 0;

/**
 * True if the baseline (the fork without the action) has enough commits to compare, or has reached
 * the maximum window.
 */
const hasEnoughToCompare = (baseline: DryRunRecorder): boolean =>
  hasReached(baseline, MAX_WINDOW_US) ||
  (baseline.commits.length >= MIN_COMPARED_COMMITS && baseline.afterUs >= MIN_WINDOW_US);

/**
 * Returns the window for comparing commits, rounded up to a multiple of 100 ms for display. Returns
 * the maximum window if there are few commits.
 */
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

/**
 * Returns the time up to which a repair must be simulated. If the repair's end time can be
 * predicted, only its first `REPAIR_OBSERVATION_US` is simulated.
 */
function repairObservationUs({ samples, last }: DryRunRecorder): Micros {
  if (last.repair === null) return 0;
  const startUs = samples.find(({ repair }) => repair !== null)?.afterUs ?? 0;
  return last.repair.doneAfterUs === null ? MAX_LOOKAHEAD_US : startUs + REPAIR_OBSERVATION_US;
}

/**
 * True if the fork has been simulated up to `afterUs`, has no more events, or has hit the time or
 * event limit.
 */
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
