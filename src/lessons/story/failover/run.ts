/** The question's run. It holds every act from the start, so the reader's presses only move time. */
import { CRASH_AFTER_US, crashDuringBurst, isBurst } from '../../../scenario/compare/burst.ts';
import { deepEqual } from '../../../scenario/json-values.ts';
import { type Run, withEngine } from '../../../scenario/run.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import { memoize } from '../../../sim/engine/memoize.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import type { QuestionOpening } from '../../kit/question.ts';
import { readWordAct } from '../word-requests.ts';
import { actAt, createWordRun, ORDER_ID, wordFor } from '../word-run.ts';

export const BURST_FROM_US = millis(10);
export const CRASH_US = BURST_FROM_US + CRASH_AFTER_US;
/**
 * The reader's word commits just before the crash, on a page that R1 has not cached. No stored page
 * has it yet when R1 opens, so the SELECT that follows makes a storage node build one.
 */
const WORD_US = CRASH_US - millis(3);
const READ_US = millis(18_010);
/** Even a full log of the largest size has been replayed by then. */
export const END_US = seconds(30);

/** The story starts with a busy server's log, and its last step with a small one. */
export const LARGE_LOG_MB = 1_000;
export const SMALL_LOG_MB = 64;

function createRun(word: string, logMb: number): Run {
  const [burst, crash] = crashDuringBurst({ timeUs: BURST_FROM_US, n: 0 }, logMb);
  const write = actAt(WORD_US, writeWordAct(ORDER_ID, word, 'W'));
  return createWordRun({}, [burst, write, crash, actAt(READ_US, readWordAct('R1'))]);
}

export const logMbOf = ({ interventions }: Run): number =>
  interventions.map(({ act }) => act).find(isBurst)?.logMb ?? LARGE_LOG_MB;

export const withLogSize = (run: Run, logMb: number): Run => ({
  ...run,
  interventions: run.interventions.map((each) =>
    isBurst(each.act) ? { ...each, act: { ...each.act, logMb } } : each,
  ),
});

export const withoutBurst = (run: Run): Run => ({
  ...run,
  interventions: run.interventions.filter(({ act }) => !isBurst(act)),
});

export const openingOf = (run: Run): QuestionOpening => ({
  run,
  at: { timeUs: BURST_FROM_US - 1, n: 0 },
  rateUs: millis(100),
});

export const opening = (run?: Run, word?: string): QuestionOpening =>
  openingOf(createRun(wordFor(run, word), run ? logMbOf(run) : LARGE_LOG_MB));

/** The picture has no place for other faults or machines, so the sandbox shows any other run. */
export const owns = memoize((run: Run): boolean => {
  const { engine } = run.scenario.config;
  const planned = { ...withEngine(opening(run).run, engine), seed: run.seed };
  return engineHasRule(engine, 'MySQL replay takes time') && deepEqual(run, planned);
});
