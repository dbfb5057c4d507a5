import { encodeFailureLink } from '../../analysis/lab/broken-rule/failure-run.ts';
import type { BatchRequest } from '../../analysis/lab/experiment.ts';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok } from '../../sim/engine/result.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import {
  type FailedSeed,
  type FuzzBatchResult,
  type FuzzTask,
  scheduleForSeed,
  shrinkFailedSeed,
} from '../../verify/fuzz/batch.ts';
import { STALL_VIOLATION_ID } from '../../verify/stall-violation.ts';
import { STATUS_VIOLATION_ID } from '../../verify/status-check/check-status.ts';
import { shrinkStatusFailure } from '../../verify/status-check/fuzz-status.ts';
import { FuzzProgressLog, NO_PROGRESS } from './fuzz-log.ts';
import {
  addBatchToTotals,
  FUZZ_EXPERIMENT,
  type FuzzTotals,
  formatCoverageTable,
  medianEventsInThousands,
  uncoveredTransitions,
} from './fuzz-report.ts';
import { listenForStop } from './long-running/stop-listener.ts';
import type { CommandNamed } from './program.ts';
import { createShardedJob, type ShardedJob } from './shards/sharded-job.ts';
import { childProcessThreads, runBatchesInParallel } from './shards/workers.ts';

type FuzzCommand = CommandNamed<'fuzz'>;

/** The number of seeds sent to a worker at a time. A batch takes a few seconds. */
const SEEDS_PER_BATCH = 40;

/**
 * Fuzzes a range of seeds in worker processes, until all seeds are done or the user presses Ctrl+C.
 */
export async function executeFuzzCommand(command: FuzzCommand) {
  const startMs = performance.now();
  const task = toFuzzTask(command);
  const log =
    command.log === undefined ? null : new FuzzProgressLog(command.log, task, SEEDS_PER_BATCH);
  const saved = log?.read() ?? ok(NO_PROGRESS);
  if (!saved.ok) return saved;
  let { totals } = saved.value;
  const done = new Set(saved.value.done);
  const saveProgress = (): string | null => log?.write({ totals, done: [...done] }) ?? null;
  let problem = saveProgress();
  if (problem !== null) return err(problem);
  const stop = listenForStop();
  if (process.stderr.isTTY)
    console.error(`Fuzzing in batches of ${SEEDS_PER_BATCH} seeds. Press Ctrl+C to stop.`);
  const crashedRequest = await runBatchesInParallel(
    pendingBatches(task, new Set(done)),
    childProcessThreads(command.workers),
    ({ data }, { from }) => {
      const batch = data as FuzzBatchResult;
      totals = addBatchToTotals(totals, batch);
      done.add(task.from + from - 1);
      for (const remark of describeFailures(task, batch)) console.error(remark);
      console.error(formatProgressLine(totals, performance.now() - startMs));
      problem ??= saveProgress();
      return problem === null;
    },
    stop.signal,
  );
  await stop.release();
  if (crashedRequest !== null) {
    const [from, to] = [crashedRequest.from, crashedRequest.to].map((part) => task.from + part - 1);
    problem = `A worker process crashed while running seeds ${from} to ${to}.`;
  }
  if (problem !== null) return err(problem);
  if (command.table) console.error(formatCoverageTable(totals));
  const { runs, events, violations, first, ...rest } = summarizeTotals(task, totals);
  const wallMs = Math.round(performance.now() - startMs);
  return ok({ runs, events, violations, first, wallMs, ...rest });
}

/** Converts a `fuzz` command into a job that can be sharded across machines. */
export function createFuzzJob(command: FuzzCommand, engine = ENGINE_VERSION): ShardedJob {
  const setup: FuzzTask = { engine, ...toFuzzTask(command) };
  const { from, to, faults, mutations, shows } = setup;
  const argv = [
    'fuzz',
    ...['--seeds', `${from}..${to}`],
    ...mutations.flatMap((id) => ['--mutation', id]),
    // `shows` is set only if the fault profile was derived from the mutation. The recreated job
    // derives the same profile, so it needs no `--faults`.
    ...(shows === undefined ? ['--faults', faults] : []),
    ...(command.engine === undefined ? [] : ['--engine', String(command.engine)]),
  ];
  const report = (totals: FuzzTotals) => summarizeTotals(setup, totals);
  const remarks = (batch: FuzzBatchResult): readonly string[] => describeFailures(setup, batch);
  return createShardedJob(argv, { experiment: FUZZ_EXPERIMENT, setup, report, remarks });
}

const toFuzzTask = ({ from, to, faults, mutations, shows, engine }: FuzzCommand): FuzzTask => ({
  ...{ from, to, faults, mutations },
  ...(shows && { shows }),
  ...(engine && { engine }),
});

/** Yields the batches that are not yet complete. Each idle worker takes the next one. */
function* pendingBatches(task: FuzzTask, completed: ReadonlySet<number>): Generator<BatchRequest> {
  const size = FUZZ_EXPERIMENT.jobCount(task);
  for (let from = 1; from <= size; from += SEEDS_PER_BATCH)
    if (!completed.has(task.from + from - 1))
      yield {
        experiment: FUZZ_EXPERIMENT.id,
        setup: task,
        from,
        to: Math.min(size, from + SEEDS_PER_BATCH - 1),
      };
}

const describeFailures = (task: FuzzTask, { failed }: FuzzBatchResult): readonly string[] =>
  failed.map(({ profile, seed, violation }) => {
    const line = `${profile} ${seed}: ${violation.invariant}, ${violation.says}`;
    if (violation.invariant !== STALL_VIOLATION_ID) return line;
    return `${line}\n${encodeFailureLink({ schedule: scheduleForSeed(task, seed), violation })}`;
  });

/** The part of the report that is identical on every machine. Its keys are public. */
const summarizeTotals = (task: FuzzTask, totals: FuzzTotals) => ({
  runs: totals.runs,
  events: totals.events,
  violations: totals.violations,
  first: totals.first === null ? null : reportFirstFailure(task, totals.first),
  full: totals.full,
  commits: totals.commits,
  medianEvents: medianEventsInThousands(totals) * 1_000,
  never: uncoveredTransitions(totals),
});

function formatProgressLine(
  { runs, events, violations, first }: FuzzTotals,
  wallMs: number,
): string {
  const eventsPerSecond = Math.round((events * 1_000) / Math.max(wallMs, 1));
  const firstFailureText =
    first === null
      ? ''
      : ` (first: ${first.violation.invariant}, profile ${first.profile}, seed ${first.seed})`;
  return `${formatCount(runs, 'run')}, ${formatCount(events, 'event')}, ${formatNumber(eventsPerSecond)} events/s, ${formatCount(violations, 'violation')}${firstFailureText}`;
}

/** Shrinks a failure. The report's `url` opens the run at the violation. */
function reportFirstFailure(task: FuzzTask, failed: FailedSeed) {
  if (process.stderr.isTTY) console.error(`Shrinking the failure of seed ${failed.seed}…`);
  const failure =
    failed.violation.invariant === STATUS_VIOLATION_ID
      ? shrinkStatusFailure(task, failed, describeClusterStatus)
      : shrinkFailedSeed(task, failed);
  const { invariant, at, says } = failure.violation;
  return {
    seed: failed.seed,
    invariant,
    atUs: at.timeUs,
    url: encodeFailureLink(failure),
    says,
    faults: failed.profile,
  };
}
