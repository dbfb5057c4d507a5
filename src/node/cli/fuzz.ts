import { encodeFailureLink } from '../../analysis/experiments/broken/broken-run.ts';
import type { BatchRequest } from '../../analysis/experiments/experiment.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import {
  type FailedSeed,
  type FuzzBatchResult,
  type FuzzTask,
  scheduleForSeed,
  shrinkFailedSeed,
} from '../../verify/fuzz/batch.ts';
import { STALL_VIOLATION_ID } from '../../verify/stall-violation.ts';
import { FuzzLog, type FuzzProgress } from './fuzz-log.ts';
import {
  FUZZ,
  medianThousands,
  NO_RUNS,
  neverTaken,
  type Totals,
  tableOf,
  withBatch,
} from './fuzz-report.ts';
import { onStop } from './long/on-stop.ts';
import type { CliCommand } from './program.ts';
import { type ShardedQuestion, shardedQuestion } from './shards/question.ts';
import { carriedOut, nodeThreads } from './shards/workers.ts';

type FuzzCommand = Extract<CliCommand, { readonly name: 'fuzz' }>;

/** The first failure, made small: its link opens at the moment it shows. */
interface First {
  readonly seed: number;
  readonly invariant: string;
  readonly atUs: number;
  readonly url: string;
  readonly says: string;
  readonly faults: string;
}

/** What all seeds came to, the same on every machine. */
interface Found {
  readonly runs: number;
  readonly events: number;
  readonly violations: number;
  readonly first: First | null;
  /** Runs with at least 20 commits and a fault that mattered. */
  readonly full: number;
  readonly commits: number;
  readonly medianEvents: number;
  /** Transitions of charts and reasons to refuse that no run came across. */
  readonly never: readonly string[];
}

interface FuzzReport extends Found {
  readonly wallMs: number;
}

/** Seeds that a process is given at a time: some seconds of work. */
const STRETCH = 40;

/** Tries seeds on all cores, until all are done or, without an end, until somebody stops it. */
export async function fuzzCommand(command: FuzzCommand): Promise<Result<FuzzReport>> {
  const begun = performance.now();
  const task = taskOf(command);
  const log = command.log === null ? null : new FuzzLog(command.log, task, STRETCH);
  const saved = log?.read() ?? ok<FuzzProgress>({ totals: NO_RUNS, done: [] });
  if (!saved.ok) return saved;
  let { totals } = saved.value;
  const done = new Set(saved.value.done);
  const written = (): string | null => log?.write({ totals, done: [...done] }) ?? null;
  let problem = written();
  if (problem !== null) return err(problem);
  const stop = onStop();
  const died = await carriedOut(
    stretchesOf(task, new Set(done)),
    nodeThreads(command.workers),
    ({ data }, { from }) => {
      const batch = data as FuzzBatchResult;
      totals = withBatch(totals, batch);
      done.add(task.from + from - 1);
      for (const remark of failedIn(task, batch)) console.error(remark);
      console.error(lineOf(totals, performance.now() - begun));
      problem ??= written();
      return problem === null;
    },
    stop.signal,
  );
  await stop.release();
  if (died !== null) {
    const [from, to] = [died.from, died.to].map((part) => task.from + part - 1);
    problem = `A worker process crashed while running seeds ${from} to ${to}.`;
  }
  if (problem !== null) return err(problem);
  if (command.table) console.error(tableOf(totals));
  const { runs, events, violations, first, ...rest } = reportOf(task, totals);
  const wallMs = Math.round(performance.now() - begun);
  return ok({ runs, events, violations, first, wallMs, ...rest });
}

/** The same as something that many machines can share. */
export function fuzzQuestion(command: FuzzCommand, engine = ENGINE_VERSION): ShardedQuestion {
  const setup: FuzzTask = { engine, ...taskOf(command) };
  const { from, to, faults, mutations, shows } = setup;
  const words = [
    'fuzz',
    ...['--seeds', `${from}..${to}`],
    ...mutations.flatMap((id) => ['--mutation', id]),
    // A broken rule says by itself where it is looked for.
    ...(shows === undefined ? ['--faults', faults] : []),
    ...(command.engine === undefined ? [] : ['--engine', String(command.engine)]),
  ];
  const report = (totals: Totals): Found => reportOf(setup, totals);
  const remarks = (batch: FuzzBatchResult): readonly string[] => failedIn(setup, batch);
  return shardedQuestion(words, { experiment: FUZZ, setup, report, remarks });
}

const taskOf = ({ from, to, faults, mutations, shows, engine }: FuzzCommand): FuzzTask => ({
  ...{ from, to, faults, mutations },
  ...(shows && { shows }),
  ...(engine && { engine }),
});

/** Whoever asks next is given the next stretch. */
function* stretchesOf(task: FuzzTask, before: ReadonlySet<number>): Generator<BatchRequest> {
  const size = FUZZ.jobCount(task);
  for (let from = 1; from <= size; from += STRETCH)
    if (!before.has(task.from + from - 1))
      yield { experiment: FUZZ.id, setup: task, from, to: Math.min(size, from + STRETCH - 1) };
}

const failedIn = (task: FuzzTask, { failed }: FuzzBatchResult): readonly string[] =>
  failed.map(({ profile, seed, violation }) => {
    const line = `${profile} ${seed}: ${violation.invariant}, ${violation.says}`;
    if (violation.invariant !== STALL_VIOLATION_ID) return line;
    return `${line}\n${encodeFailureLink({ schedule: scheduleForSeed(task, seed), violation })}`;
  });

const reportOf = (task: FuzzTask, totals: Totals): Found => ({
  runs: totals.runs,
  events: totals.events,
  violations: totals.violations,
  first: totals.first === null ? null : shown(task, totals.first),
  full: totals.full,
  commits: totals.commits,
  medianEvents: medianThousands(totals) * 1_000,
  never: neverTaken(totals),
});

function lineOf({ runs, events, violations, first }: Totals, wallMs: number): string {
  const pace = Math.round((events * 1_000) / Math.max(wallMs, 1));
  const found =
    first === null
      ? ''
      : ` (first: ${first.violation.invariant}, profile ${first.profile}, seed ${first.seed})`;
  return `${formatCount(runs, 'run')}, ${formatCount(events, 'event')}, ${formatNumber(pace)} events/s, ${formatCount(violations, 'violation')}${found}`;
}

function shown(task: FuzzTask, failed: FailedSeed): First {
  const failure = shrinkFailedSeed(task, failed);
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
