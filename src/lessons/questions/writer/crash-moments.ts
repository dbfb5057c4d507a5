/** The question's run, and the three moments at which the reader can crash its writer. */
import { deepEqual } from '../../../base/json-values.ts';
import { type Run, withEngine } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { promotionTimeUs } from '../../../sim/aurora/settings/promotion.ts';
import { endOfInstant, type Micros, millis } from '../../../sim/engine/time.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import { crashActs, dropNextMessageTo } from '../../fault-acts.ts';
import { playFor, untilNote } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  QuestionAction,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { readWordAct, untilResult } from '../../story/word-requests.ts';
import {
  actAt,
  createWordRun,
  ORDER_ID,
  WHOLE_CACHE_PAGES,
  wordFor,
} from '../../story/word-run.ts';
import { UNTIL_READ_QUORUM, UNTIL_VOLUME_OPENS } from './recovery-captions.ts';
import { SETUP_ACTS, unblockGossip } from './uneven-logs.ts';

const RATE_US = 500;
/** Just before the writer sends the write. The network decides a message's fate when it is sent. */
const BEFORE_SEND_US = 4_570;
/** By this time, the promoted replica has opened the volume in each of the three replays. */
const readBackUs = ({ scenario }: Run): Micros => 7_060_000 + promotionTimeUs(scenario.config);

/** When the first storage node has the write on disk, and when each of the `CRASH_MOMENTS` is. */
const TIMES_US = { oneCopy: 4_878, twoCopies: 4_944, fourCopies: 5_210, committed: 6_720 };

const interventionsFrom = (timeUs: Micros, acts: readonly Act[]): readonly Intervention[] =>
  acts.map((act, i) => actAt(timeUs + i, act));

/** It has two replicas: one to be promoted, and one that keeps serving reads. */
const wordRun = (word: string): Run =>
  createWordRun({ replicas: 2, cachePages: WHOLE_CACHE_PAGES }, [
    // Two earlier commits give recovery something that it must keep.
    actAt(100, writeWordAct(1_000, 'tea', 'W')),
    actAt(2_100, writeWordAct(1_100, 'jam', 'W')),
    ...interventionsFrom(4_190, SETUP_ACTS),
    actAt(4_400, writeWordAct(ORDER_ID, word, 'W')),
  ]);

/** Returns the run before the reader's first act. A released link keeps its engine. */
const initialRun = (run: Run): Run => withEngine(wordRun(wordFor(run)), run.scenario.config.engine);

/** Pauses with redo records in flight, so that recovery has to decide what becomes of them. */
export const opening = (run?: Run, word?: string): QuestionOpening => ({
  run: wordRun(wordFor(run, word)),
  at: { timeUs: 4_200, n: 0 },
  rateUs: RATE_US,
  until: untilNote('persisted', millis(4)),
});

interface CrashMoment {
  readonly label: string;
  readonly time: keyof typeof TIMES_US;
  /**
   * The additional nodes whose batch is dropped. A batch in flight would otherwise still arrive
   * after the writer has crashed.
   */
  readonly lostFor: readonly string[];
}

/** In the order of the endings to which they lead. */
export const CRASH_MOMENTS: readonly CrashMoment[] = [
  { label: 'Crash at two copies', time: 'twoCopies', lostFor: ['B1', 'C1'] },
  { label: 'Crash at four copies', time: 'fourCopies', lostFor: [] },
  { label: 'Crash after the commit', time: 'committed', lostFor: [] },
];

const CRASH_WRITER: Act = { op: 'crash', target: 'W' };

/** Every moment ends with the same three machines down, so the runs differ only in the write. */
export const PLANNED_CRASHES = crashActs(['W', 'A1', 'A2']);

/** Plays on after a crash until the redo records in flight have reached the disks. */
const UNTIL_LANDED = playFor(millis(2), millis(2));

export const KILL_WRITER: QuestionAction = {
  label: 'Kill the writer',
  acts: [CRASH_WRITER],
  until: UNTIL_LANDED,
};

export const pauseAfterKill = (act: Act): PauseCondition | undefined =>
  deepEqual(act, CRASH_WRITER) ? UNTIL_LANDED : undefined;

/**
 * The crash times are right only for the question's unchanged run, so they are no longer offered
 * once the reader has acted.
 */
export const canChooseMoment = ({ run, view }: QuestionMoment): boolean =>
  view.timeUs < TIMES_US.committed && deepEqual(run, initialRun(run));

function runWith(
  run: Run,
  { time, lostFor }: CrashMoment,
  acts: readonly Act[],
  later: readonly Intervention[] = [],
): Run {
  const initial = initialRun(run);
  const interventions = [
    ...initial.interventions,
    ...interventionsFrom(BEFORE_SEND_US, dropNextMessageTo(...lostFor)),
    ...interventionsFrom(TIMES_US[time], acts),
    ...later,
  ];
  return { ...initial, interventions };
}

const playPastCrash = (crash: CrashMoment, run: Run, next: PauseCondition): QuestionOpening => ({
  run,
  at: endOfInstant(TIMES_US.oneCopy),
  rateUs: RATE_US,
  until: {
    matches: ({ timeUs }) => timeUs >= TIMES_US[crash.time],
    timeoutUs: millis(4),
    next,
  },
});

/** Crashes the writer, and leaves the failover for the reader to step through. */
export const crashAt = (run: Run, crash: CrashMoment): QuestionOpening =>
  playPastCrash(crash, runWith(run, crash, [CRASH_WRITER]), UNTIL_LANDED);

const replayRun = (run: Run, crash: CrashMoment): Run =>
  runWith(
    run,
    crash,
    [...PLANNED_CRASHES, ...unblockGossip(initialRun(run))],
    [actAt(readBackUs(run), readWordAct('R1'))],
  );

/** Plays through to the ending, for a reader who has already stepped through one failover. */
export function replayAt(run: Run, crash: CrashMoment): QuestionOpening {
  const next = { ...UNTIL_VOLUME_OPENS, next: untilResult(millis(10)) };
  return playPastCrash(crash, replayRun(run, crash), { ...UNTIL_READ_QUORUM, next });
}
