/** The question's runs, one for each load. Each holds every act from the start. */

import { deepEqual } from '../../../base/json-values.ts';
import { memoize } from '../../../base/memoize.ts';
import { crashDuringBurst, isBurst, LOG_SIZES_MB } from '../../../scenario/compare/burst.ts';
import { type Run, withEngine } from '../../../scenario/run.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import { formatNumber } from '../../../text/format.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import type { QuestionInput, QuestionMoment, QuestionOpening } from '../../kit/question.ts';
import { readWordAct } from '../word-requests.ts';
import { actAt, createWordRun, ORDER_ID, wordFor } from '../word-run.ts';

export const BURST_FROM_US = millis(10);
/**
 * The reader's word commits just before the crash, on a page that R1 has not cached. No stored page
 * has it yet when R1 opens, so the SELECT that follows makes a storage node build one.
 */
const WORD_LEAD_MS = 3;
const READ_US = millis(18_010);
/** Even a full log has been replayed by then. */
export const END_US = seconds(30);

export interface Plan {
  readonly perSecond: number;
  readonly crashUs: Micros;
  readonly logMb: number;
}

const HEAVIEST: Plan = { perSecond: 1_500, crashUs: 506_284, logMb: 1_000 };

/**
 * The slider's steps. Each crash comes at the last peak of MySQL's backlog, because at a fixed time a
 * heavier load can have less to replay. Finding a peak takes a simulation, so a test does that.
 */
export const PLANS: readonly Plan[] = [
  { ...HEAVIEST, perSecond: 30, crashUs: 465_935 },
  { ...HEAVIEST, perSecond: 150, crashUs: 464_993 },
  { ...HEAVIEST, perSecond: 600, crashUs: 460_245 },
  HEAVIEST,
];

/** Links from release 2.0 have one load and one time for the crash, and a choice of logs. */
const RELEASED_PLANS = LOG_SIZES_MB.map((logMb) => ({ ...HEAVIEST, crashUs: millis(460), logMb }));

export function createRun(word: string, { perSecond, crashUs, logMb }: Plan): Run {
  const at = { timeUs: BURST_FROM_US, n: 0 };
  const [burst, crash] = crashDuringBurst(at, logMb, 'W', crashUs - BURST_FROM_US, perSecond);
  const wordUs = millis(Math.floor(crashUs / 1_000) - WORD_LEAD_MS);
  const write = actAt(wordUs, writeWordAct(ORDER_ID, word, 'W'));
  return createWordRun({}, [burst, write, crash, actAt(READ_US, readWordAct('R1'))]);
}

/** Returns the default for a run that the question does not own. */
export const planOf = memoize(({ interventions }: Run): Plan => {
  const { perSecond, logMb } = interventions.map(({ act }) => act).find(isBurst) ?? {};
  const crashUs = interventions.find(({ act }) => act.op === 'crash')?.at.timeUs;
  const isRun = (plan: Plan) => deepEqual(plan, { perSecond, crashUs, logMb });
  return [...PLANS, ...RELEASED_PLANS].find(isRun) ?? HEAVIEST;
});

const withPlan = (run: Run, plan: Plan): Run => ({
  ...withEngine(createRun(wordFor(run), plan), run.scenario.config.engine),
  seed: run.seed,
});

/** The look-ahead finds a run by its identity, so the runs of one slider share their list. */
const siblings = new WeakMap<Run, readonly Run[]>();

/** Returns the run for each step of the slider. One of them is `run` itself. */
export function runsByLoad(run: Run): readonly Run[] {
  const known = siblings.get(run);
  if (known) return known;
  const { perSecond } = planOf(run);
  const runs = PLANS.map((plan) => (plan.perSecond === perSecond ? run : withPlan(run, plan)));
  for (const each of runs) siblings.set(each, runs);
  return runs;
}

export const openingAt = (run: Run, timeUs: Micros): QuestionOpening => ({
  run,
  at: { timeUs, n: 0 },
  rateUs: millis(100),
});

export const opening = (run?: Run, word?: string): QuestionOpening =>
  openingAt(createRun(wordFor(run, word), run ? planOf(run) : HEAVIEST), BURST_FROM_US - 1);

/** The picture has no place for other faults or machines, so the sandbox shows any other run. */
export const owns = memoize(
  (run: Run): boolean =>
    engineHasRule(run.scenario.config.engine, 'MySQL replay takes time') &&
    deepEqual(run, withPlan(run, planOf(run))),
);

/** Another load opens at the end of its burst. */
export function slideTo({ run }: QuestionMoment, step: number): QuestionOpening {
  const chosen = runsByLoad(run)[step] ?? run;
  return openingAt(chosen, planOf(chosen).crashUs - 1);
}

export const loadInput = (run: Run): QuestionInput => ({
  label: 'Load',
  steps: PLANS.map(({ perSecond }) => `${formatNumber(perSecond)} writes per second`),
  selectedIndex: runsByLoad(run).indexOf(run),
});
