import { printAsked, readAsked } from '../../analysis/experiments/asked.ts';
import { askedProblems } from '../../analysis/experiments/asked-problems.ts';
import { askedRule } from '../../analysis/experiments/broken/asked-rule.ts';
import { BROKEN_CHECK, brokenReport } from '../../analysis/experiments/broken/broken-report.ts';
import { FIND_BROKEN } from '../../analysis/experiments/broken/find-broken.ts';
import { SHORTEN_BROKEN } from '../../analysis/experiments/broken/shorten-broken.ts';
import type { Sweep, SweepRuns } from '../../analysis/experiments/curves/sweep.ts';
import type { Experiment } from '../../analysis/experiments/experiment.ts';
import { quorumCheck } from '../../analysis/experiments/quorum/quorum-check.ts';
import {
  QUORUM_EXPERIMENT,
  type Samples,
} from '../../analysis/experiments/quorum/quorum-experiment.ts';
import { quorumReport } from '../../analysis/experiments/quorum/quorum-report.ts';
import { failuresAsked, readQuorum } from '../../analysis/experiments/quorum/quorum-settings.ts';
import { RECOVERY_EXPERIMENT } from '../../analysis/experiments/recovery/recovery-experiment.ts';
import { countRules, rulesCheck } from '../../analysis/experiments/rules/rules-check.ts';
import {
  RULES_EXPERIMENT,
  type RulesResult,
} from '../../analysis/experiments/rules/rules-experiment.ts';
import { rulesReport } from '../../analysis/experiments/rules/rules-report.ts';
import { readRules } from '../../analysis/experiments/rules/rules-settings.ts';
import { type StudyState, studyAnswer } from '../../analysis/experiments/study.ts';
import { THROUGHPUT_EXPERIMENT } from '../../analysis/experiments/throughput/throughput-experiment.ts';
import { encodeLink, isPart } from '../../scenario/links/link.ts';
import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { openingOf } from '../../scenario/openings.ts';
import type { Run } from '../../scenario/run.ts';
import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { inputFrom } from './input.ts';
import type { CliCommand } from './program.ts';
import { type Asking, type ShardedQuestion, shardedQuestion } from './shards/question.ts';
import { nodeThreads } from './shards/workers.ts';

type LabCommand = Extract<CliCommand, { readonly name: 'lab' }>;

const printProgress = ({ done, size }: StudyState<unknown, unknown>): void =>
  console.error(`${done} of ${size} done`);

/** What is asked about a run, and how many processes may answer. */
interface Asked {
  readonly run: Run;
  readonly settings: ReadonlyMap<string, string>;
  readonly workers: number | null;
}

/** Answers as plain data; null when it could not. */
type Answer = (asked: Asked) => Promise<unknown>;

function rulesAsked({ run, settings }: Asked) {
  const setup = { run, asked: readRules(settings) };
  const report = (result: RulesResult) => ({
    asked: setup.asked,
    rules: rulesReport(setup, result),
    check: rulesCheck(setup, result, countRules(setup)),
  });
  return { experiment: RULES_EXPERIMENT, setup, report };
}

function quorumAsked({ settings }: Asked) {
  const asked = readQuorum(settings);
  const setup = failuresAsked(asked);
  const report = (samples: Samples) => {
    const rules = quorumReport(setup, Number(asked.groups), samples);
    return { asked, rules, check: quorumCheck(rules) };
  };
  return { experiment: QUORUM_EXPERIMENT, setup, report };
}

const SWEEPS = [RECOVERY_EXPERIMENT, THROUGHPUT_EXPERIMENT];

function sweepAsked(sweep: Sweep, { settings }: Asked) {
  const setup = sweep.read(settings);
  const report = (runs: SweepRuns) => ({ ...sweep.report(setup, runs), asked: setup });
  return { experiment: sweep, setup, report };
}

async function resultOf<Setup, Batch, Result>(
  experiment: Experiment<Setup, Batch, Result>,
  setup: Setup,
  workers: number | null,
): Promise<Result | null> {
  const { result, stall } = await studyAnswer(
    experiment,
    setup,
    nodeThreads(workers),
    printProgress,
  );
  if (stall) throw new StalledRunError(stall);
  return result;
}

async function answerTo<Setup, Batch, Result>(
  { experiment, setup, report }: Asking<Setup, Batch, Result>,
  workers: number | null,
): Promise<unknown> {
  const result = await resultOf(experiment, setup, workers);
  return result && report(result);
}

const QUESTIONS: Readonly<Record<string, Answer>> = {
  rules: (asked) => answerTo(rulesAsked(asked), asked.workers),
  broken: async ({ run, settings, workers }) => {
    const { engine } = run.scenario.config;
    const { id: rule } = askedRule(settings);
    const search = await resultOf(FIND_BROKEN, { rule, engine }, workers);
    if (search === null) return null;
    const { seeds, events, failed, stall } = search;
    if (stall) console.error(`Skipped: ${stall.message}\n${stall.link}`);
    const tried = { rule, seeds, events, failed };
    if (failed.length === 0) return tried;
    const setup = { rule, engine, seeds: failed };
    const story = await resultOf(SHORTEN_BROKEN, setup, workers);
    return story && { ...tried, ...brokenReport(story), check: BROKEN_CHECK };
  },
  quorum: (asked) => answerTo(quorumAsked(asked), asked.workers),
  ...Object.fromEntries(
    SWEEPS.map((sweep) => [
      sweep.id,
      (asked: Asked) => answerTo(sweepAsked(sweep, asked), asked.workers),
    ]),
  ),
};

/** Asks the laboratory what the page would ask it about the same link or file. */
export async function labCommand(command: LabCommand): Promise<Result<unknown>> {
  const read = readLab(command);
  if (!read.ok) return read;
  const found = await read.value.answer(read.value.asked);
  return found ? ok(found) : err('The worker processes failed.');
}

const playedBy = (run: Run, engine: EngineVersion): Run => ({
  ...run,
  scenario: { ...run.scenario, config: { ...run.scenario.config, engine } },
});

/** The same as something that many machines can share. Results of an older engine meant a preset as that played it. */
export function labQuestion(command: LabCommand, older?: EngineVersion): Result<ShardedQuestion> {
  const read = readLab(command, older !== undefined);
  if (!read.ok) return read;
  const { question, asked } = read.value;
  const { run, settings } = asked;
  // Other machines need not have the file, and need not be told of a preset.
  const input = openingOf(command.input)
    ? command.input
    : encodeLink({ run, at: null, play: false, title: '', ui: {} });
  if (isPart(input)) return err('This run is too large to record in a results file.');
  const words = ['lab', input, '--ask', printAsked({ question, settings })];
  const meant = older && older < run.scenario.config.engine ? playedBy(run, older) : run;
  if (question === 'rules') return ok(shardedQuestion(words, rulesAsked({ ...asked, run: meant })));
  if (question === 'quorum') return ok(shardedQuestion(words, quorumAsked(asked)));
  const sweep = SWEEPS.find(({ id }) => id === question);
  if (sweep) return ok(shardedQuestion(words, sweepAsked(sweep, asked)));
  return err(
    `"${question}" stops as soon as it finds enough failures, so it cannot be used with --results or --shard.`,
  );
}

interface Read {
  readonly question: string;
  readonly answer: Answer;
  readonly asked: Asked;
}

/** `isAnswered`: results that are there already passed over what could not be taken, and are joined as they are. */
function readLab({ input: source, ask, workers }: LabCommand, isAnswered = false): Result<Read> {
  const input = inputFrom(source);
  if (!input.ok) return input;
  const { run, lab, remarks } = input.value;
  for (const remark of remarks) console.error(remark);
  const text = ask ?? (lab || 'rules');
  const { question, settings } = readAsked(text);
  const answer = Object.hasOwn(QUESTIONS, question) ? QUESTIONS[question] : undefined;
  const problems = askedProblems(text);
  if (!answer || (problems.length > 0 && !isAnswered)) return err(problems.join('\n'));
  return ok({ question, answer, asked: { run, settings, workers } });
}
