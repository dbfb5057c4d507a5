import {
  BROKEN_RULE_CROSS_CHECK,
  buildCounterexampleReport,
} from '../../analysis/lab/broken-rule/counterexample-report.ts';
import { FIND_VIOLATIONS_EXPERIMENT } from '../../analysis/lab/broken-rule/find-violations.ts';
import { mutationFromSettings } from '../../analysis/lab/broken-rule/mutation-setting.ts';
import { SHRINK_FAILURES_EXPERIMENT } from '../../analysis/lab/broken-rule/shrink-failures.ts';
import type { SweepExperiment, SweepMeasurements } from '../../analysis/lab/curves/sweep.ts';
import type { Experiment } from '../../analysis/lab/experiment.ts';
import {
  type ExperimentQuery,
  formatExperimentQuery,
  parseExperimentQuery,
} from '../../analysis/lab/experiment-query.ts';
import { type ExperimentState, runExperiment } from '../../analysis/lab/experiment-runner.ts';
import { crossCheckLossRates } from '../../analysis/lab/quorum/quorum-check.ts';
import {
  QUORUM_EXPERIMENT,
  type QuorumSamples,
} from '../../analysis/lab/quorum/quorum-experiment.ts';
import { buildQuorumReport } from '../../analysis/lab/quorum/quorum-report.ts';
import {
  failureTimesFromParams,
  parseQuorumParams,
} from '../../analysis/lab/quorum/quorum-settings.ts';
import { RECOVERY_EXPERIMENT } from '../../analysis/lab/recovery/recovery-experiment.ts';
import { listMysqlCaveats } from '../../analysis/lab/rules/mysql-caveats.ts';
import {
  crossCheckAvailability,
  estimateAvailabilityByRule,
} from '../../analysis/lab/rules/rules-check.ts';
import {
  QUORUM_RULES_EXPERIMENT,
  type ResultsByRule,
} from '../../analysis/lab/rules/rules-experiment.ts';
import { buildRulesReport } from '../../analysis/lab/rules/rules-report.ts';
import { parseRulesParams } from '../../analysis/lab/rules/rules-settings.ts';
import { THROUGHPUT_EXPERIMENT } from '../../analysis/lab/throughput/throughput-experiment.ts';
import { validateExperimentQuery } from '../../analysis/lab/validate-query.ts';
import { encodeLink, isPartialLink } from '../../scenario/links/link.ts';
import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { type Run, withEngine } from '../../scenario/run.ts';
import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { loadScenarioInput } from './input.ts';
import type { CommandNamed } from './program.ts';
import { createShardedJob, type ExperimentSpec, type ShardedJob } from './shards/sharded-job.ts';
import { childProcessThreads } from './shards/workers.ts';
import { describeRunFile, type LinkOption, whyLinkIsLeftOut } from './user-data/exported-link.ts';

type LabCommand = CommandNamed<'lab'>;

const printProgress = ({ completedCount, totalCount }: ExperimentState<unknown, unknown>): void =>
  console.error(`${completedCount} of ${totalCount} done`);

function rulesSpec(run: Run, { settings }: ExperimentQuery, option: LinkOption = {}) {
  const setup = { run, asked: parseRulesParams(settings) };
  const report = (result: ResultsByRule) => {
    const [leftOut] = whyLinkIsLeftOut(run, option);
    if (leftOut) console.error(leftOut);
    return {
      asked: setup.asked,
      rules: buildRulesReport(setup, result, !leftOut),
      check: crossCheckAvailability(setup, result, estimateAvailabilityByRule(setup)),
    };
  };
  return { experiment: QUORUM_RULES_EXPERIMENT, setup, report };
}

function quorumSpec({ settings }: ExperimentQuery) {
  const asked = parseQuorumParams(settings);
  const setup = failureTimesFromParams(asked);
  const report = (samples: QuorumSamples) => {
    const rules = buildQuorumReport(setup, Number(asked.groups), samples);
    return { asked, rules, check: crossCheckLossRates(rules) };
  };
  return { experiment: QUORUM_EXPERIMENT, setup, report };
}

function sweepSpec(sweep: SweepExperiment, { settings }: ExperimentQuery) {
  const setup = sweep.parseSettings(settings);
  const report = (runs: SweepMeasurements) => ({ ...sweep.report(setup, runs), asked: setup });
  return { experiment: sweep, setup, report };
}

/** Returns the experiment that a query names, if it runs a fixed number of jobs. */
function findSpec(
  run: Run,
  query: ExperimentQuery,
  option: LinkOption,
): ExperimentSpec<unknown, unknown, unknown> | undefined {
  if (query.experiment === 'rules') return rulesSpec(run, query, option);
  if (query.experiment === 'quorum') return quorumSpec(query);
  const sweep = [RECOVERY_EXPERIMENT, THROUGHPUT_EXPERIMENT].find(
    ({ id }) => id === query.experiment,
  );
  return sweep && sweepSpec(sweep, query);
}

/** Resolves to the experiment's result, or to null if the workers failed. */
async function runOnWorkers<Setup, Batch, Result>(
  experiment: Experiment<Setup, Batch, Result>,
  setup: Setup,
  workers?: number,
): Promise<Result | null> {
  const threads = childProcessThreads(workers);
  const { result, stall } = await runExperiment(experiment, setup, threads, printProgress);
  if (stall) throw new StalledRunError(stall);
  return result;
}

async function findCounterexample(run: Run, { settings }: ExperimentQuery, workers?: number) {
  const { engine } = run.scenario.config;
  const { id: rule } = mutationFromSettings(settings);
  const search = await runOnWorkers(FIND_VIOLATIONS_EXPERIMENT, { rule, engine }, workers);
  if (search === null) return null;
  const { seeds, events, failed, stall } = search;
  if (stall) console.error(`Skipped: ${stall.message}\n${stall.link}`);
  const searchSummary = { rule, seeds, events, failed };
  if (failed.length === 0) return searchSummary;
  const setup = { rule, engine, seeds: failed };
  const counterexample = await runOnWorkers(SHRINK_FAILURES_EXPERIMENT, setup, workers);
  return (
    counterexample && {
      ...searchSummary,
      ...buildCounterexampleReport(counterexample),
      check: BROKEN_RULE_CROSS_CHECK,
    }
  );
}

/** Runs a Lab experiment, with the same results that the app gives for the same link or file. */
export async function executeLabCommand(command: LabCommand): Promise<Result<unknown>> {
  const resolved = resolveLabCommand(command);
  if (!resolved.ok) return resolved;
  const { run, query } = resolved.value;
  const spec = findSpec(run, query, command);
  const result = spec
    ? await runOnWorkers(spec.experiment, spec.setup, command.workers)
    : await findCounterexample(run, query, command.workers);
  return result ? ok(spec ? spec.report(result) : result) : err('The worker processes failed.');
}

/**
 * Converts a `lab` command into a job that can be sharded across machines. When joining results
 * from an older engine, `olderEngine` pins the run to the version that produced them.
 */
export function createLabJob(command: LabCommand, olderEngine?: EngineVersion): Result<ShardedJob> {
  const resolved = resolveLabCommand(command, olderEngine !== undefined);
  if (!resolved.ok) return resolved;
  const { run, query } = resolved.value;
  // Other machines may not have the scenario file, so the run is encoded as a link. A preset needs
  // only its name.
  const input = findPresetRun(command.input)
    ? command.input
    : encodeLink({ run, at: null, play: false, title: '', ui: {} });
  if (isPartialLink(input)) return err('This run is too large to record in a results file.');
  if (command.share)
    for (const remark of describeRunFile('results file', run)) console.error(remark);
  const argv = ['lab', input, '--ask', formatExperimentQuery(query)];
  const effectiveRun =
    olderEngine && olderEngine < run.scenario.config.engine ? withEngine(run, olderEngine) : run;
  const spec = findSpec(effectiveRun, query, command);
  if (spec) return ok(createShardedJob(argv, spec));
  return err(
    `"${query.experiment}" stops as soon as it finds enough failures, so it cannot be used with --results or --shard.`,
  );
}

/**
 * Loads the run and selects the experiment. `isJoining` is true when the `join` command merges
 * existing results. Invalid settings are then tolerated, because the runs that produced those
 * results ignored them.
 */
function resolveLabCommand({ ask, ...source }: LabCommand, isJoining = false) {
  const input = loadScenarioInput(source);
  if (!input.ok) return input;
  const { run, lab, remarks } = input.value;
  for (const remark of remarks) console.error(remark);
  const text = ask ?? (lab || 'rules');
  const problems = validateExperimentQuery(text);
  if (problems.length > 0 && !isJoining) return err(problems.join('\n'));
  const query = parseExperimentQuery(text);
  if (query.experiment === 'rules')
    for (const caveat of listMysqlCaveats(rulesSpec(run, query).setup)) console.error(caveat);
  return ok({ run, query });
}
