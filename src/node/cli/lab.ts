import {
  BROKEN_RULE_CROSS_CHECK,
  buildCounterexampleReport,
} from '../../analysis/experiments/broken-rule/counterexample-report.ts';
import { FIND_VIOLATIONS_EXPERIMENT } from '../../analysis/experiments/broken-rule/find-violations.ts';
import { mutationFromSettings } from '../../analysis/experiments/broken-rule/mutation-setting.ts';
import { SHRINK_FAILURES_EXPERIMENT } from '../../analysis/experiments/broken-rule/shrink-failures.ts';
import type {
  SweepExperiment,
  SweepMeasurements,
} from '../../analysis/experiments/curves/sweep.ts';
import type { Experiment } from '../../analysis/experiments/experiment.ts';
import {
  formatExperimentQuery,
  parseExperimentQuery,
} from '../../analysis/experiments/experiment-query.ts';
import {
  type ExperimentState,
  runExperiment,
} from '../../analysis/experiments/experiment-runner.ts';
import { crossCheckLossRates } from '../../analysis/experiments/quorum/quorum-check.ts';
import {
  QUORUM_EXPERIMENT,
  type QuorumSamples,
} from '../../analysis/experiments/quorum/quorum-experiment.ts';
import { buildQuorumReport } from '../../analysis/experiments/quorum/quorum-report.ts';
import {
  failureTimesFromParams,
  parseQuorumParams,
} from '../../analysis/experiments/quorum/quorum-settings.ts';
import { RECOVERY_EXPERIMENT } from '../../analysis/experiments/recovery/recovery-experiment.ts';
import {
  crossCheckAvailability,
  estimateAvailabilityByRule,
} from '../../analysis/experiments/rules/rules-check.ts';
import {
  QUORUM_RULES_EXPERIMENT,
  type ResultsByRule,
} from '../../analysis/experiments/rules/rules-experiment.ts';
import { buildRulesReport } from '../../analysis/experiments/rules/rules-report.ts';
import { parseRulesParams } from '../../analysis/experiments/rules/rules-settings.ts';
import { THROUGHPUT_EXPERIMENT } from '../../analysis/experiments/throughput/throughput-experiment.ts';
import { validateExperimentQuery } from '../../analysis/experiments/validate-query.ts';
import { encodeLink, isPartialLink } from '../../scenario/links/link.ts';
import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import type { Run } from '../../scenario/run.ts';
import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { loadScenarioInput } from './input.ts';
import type { CliCommand } from './program.ts';
import { createShardedJob, type ExperimentSpec, type ShardedJob } from './shards/sharded-job.ts';
import { childProcessThreads } from './shards/workers.ts';

type LabCommand = Extract<CliCommand, { readonly name: 'lab' }>;

const printProgress = ({ completedCount, totalCount }: ExperimentState<unknown, unknown>): void =>
  console.error(`${completedCount} of ${totalCount} done`);

/**
 * The input to a Lab experiment. `workers` is the number of worker processes, or null for one per
 * core.
 */
interface LabRequest {
  readonly run: Run;
  readonly settings: ReadonlyMap<string, string>;
  readonly workers: number | null;
}

/** Runs an experiment and resolves to its serializable report, or to null if the workers failed. */
type ExperimentRunner = (request: LabRequest) => Promise<unknown>;

function rulesSpec({ run, settings }: LabRequest) {
  const setup = { run, asked: parseRulesParams(settings) };
  const report = (result: ResultsByRule) => ({
    asked: setup.asked,
    rules: buildRulesReport(setup, result),
    check: crossCheckAvailability(setup, result, estimateAvailabilityByRule(setup)),
  });
  return { experiment: QUORUM_RULES_EXPERIMENT, setup, report };
}

function quorumSpec({ settings }: LabRequest) {
  const asked = parseQuorumParams(settings);
  const setup = failureTimesFromParams(asked);
  const report = (samples: QuorumSamples) => {
    const rules = buildQuorumReport(setup, Number(asked.groups), samples);
    return { asked, rules, check: crossCheckLossRates(rules) };
  };
  return { experiment: QUORUM_EXPERIMENT, setup, report };
}

const SWEEPS = [RECOVERY_EXPERIMENT, THROUGHPUT_EXPERIMENT];

function sweepSpec(sweep: SweepExperiment, { settings }: LabRequest) {
  const setup = sweep.parseSettings(settings);
  const report = (runs: SweepMeasurements) => ({ ...sweep.report(setup, runs), asked: setup });
  return { experiment: sweep, setup, report };
}

async function runOnWorkers<Setup, Batch, Result>(
  experiment: Experiment<Setup, Batch, Result>,
  setup: Setup,
  workers: number | null,
): Promise<Result | null> {
  const { result, stall } = await runExperiment(
    experiment,
    setup,
    childProcessThreads(workers),
    printProgress,
  );
  if (stall) throw new StalledRunError(stall);
  return result;
}

async function runAndReport<Setup, Batch, Result>(
  { experiment, setup, report }: ExperimentSpec<Setup, Batch, Result>,
  workers: number | null,
): Promise<unknown> {
  const result = await runOnWorkers(experiment, setup, workers);
  return result && report(result);
}

const EXPERIMENT_RUNNERS: Readonly<Record<string, ExperimentRunner>> = {
  rules: (request) => runAndReport(rulesSpec(request), request.workers),
  broken: async ({ run, settings, workers }) => {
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
  },
  quorum: (request) => runAndReport(quorumSpec(request), request.workers),
  ...Object.fromEntries(
    SWEEPS.map((sweep) => [
      sweep.id,
      (request: LabRequest) => runAndReport(sweepSpec(sweep, request), request.workers),
    ]),
  ),
};

/** Runs a Lab experiment, with the same results that the app gives for the same link or file. */
export async function executeLabCommand(command: LabCommand): Promise<Result<unknown>> {
  const resolved = resolveLabCommand(command);
  if (!resolved.ok) return resolved;
  const report = await resolved.value.runner(resolved.value.request);
  return report ? ok(report) : err('The worker processes failed.');
}

const withEngineVersion = (run: Run, engine: EngineVersion): Run => ({
  ...run,
  scenario: { ...run.scenario, config: { ...run.scenario.config, engine } },
});

/**
 * Converts a `lab` command into a job that can be sharded across machines. When joining results
 * from an older engine, `olderEngine` pins the run to the version that produced them.
 */
export function createLabJob(command: LabCommand, olderEngine?: EngineVersion): Result<ShardedJob> {
  const resolved = resolveLabCommand(command, olderEngine !== undefined);
  if (!resolved.ok) return resolved;
  const { experimentId, request } = resolved.value;
  const { run, settings } = request;
  // Other machines may not have the scenario file, so the run is encoded as a link. A preset needs
  // only its name.
  const input = findPresetRun(command.input)
    ? command.input
    : encodeLink({ run, at: null, play: false, title: '', ui: {} });
  if (isPartialLink(input)) return err('This run is too large to record in a results file.');
  const argv = [
    'lab',
    input,
    '--ask',
    formatExperimentQuery({ experiment: experimentId, settings }),
  ];
  const effectiveRun =
    olderEngine && olderEngine < run.scenario.config.engine
      ? withEngineVersion(run, olderEngine)
      : run;
  if (experimentId === 'rules')
    return ok(createShardedJob(argv, rulesSpec({ ...request, run: effectiveRun })));
  if (experimentId === 'quorum') return ok(createShardedJob(argv, quorumSpec(request)));
  const sweep = SWEEPS.find(({ id }) => id === experimentId);
  if (sweep) return ok(createShardedJob(argv, sweepSpec(sweep, request)));
  return err(
    `"${experimentId}" stops as soon as it finds enough failures, so it cannot be used with --results or --shard.`,
  );
}

interface ResolvedLabCommand {
  readonly experimentId: string;
  readonly runner: ExperimentRunner;
  readonly request: LabRequest;
}

/**
 * Loads the run and selects the experiment. `isJoining` is true when the `join` command merges
 * existing results. Invalid settings are then tolerated, because the runs that produced those
 * results ignored them.
 */
function resolveLabCommand(
  { input: source, ask, workers }: LabCommand,
  isJoining = false,
): Result<ResolvedLabCommand> {
  const input = loadScenarioInput(source);
  if (!input.ok) return input;
  const { run, lab, remarks } = input.value;
  for (const remark of remarks) console.error(remark);
  const text = ask ?? (lab || 'rules');
  const { experiment, settings } = parseExperimentQuery(text);
  const runner = Object.hasOwn(EXPERIMENT_RUNNERS, experiment)
    ? EXPERIMENT_RUNNERS[experiment]
    : undefined;
  const problems = validateExperimentQuery(text);
  if (!runner || (problems.length > 0 && !isJoining)) return err(problems.join('\n'));
  return ok({ experimentId: experiment, runner, request: { run, settings, workers } });
}
