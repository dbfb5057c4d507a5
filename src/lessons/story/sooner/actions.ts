import { endOfInstant, type Micros, millis } from '../../../sim/engine/time.ts';
import { dropActFor } from '../../../status/components/droppable.ts';
import { untilNote } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  QuestionAction,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { untilResult } from '../word-requests.ts';
import { type Baseline, CRASH_WRITER, runWithFaults } from './crash-run.ts';
import { type CrashState, crashStateAt, redoInFlight } from './crash-state.ts';

export const RATE_US = 700;
/** The main button moves the crash in about this many real seconds, however far it goes. */
const SWEEP_SECONDS = 1.8;
/** The real time that the wait for a new writer takes, however long it is in the run. */
const OUTAGE_SECONDS = 2.2;
/** Recovery takes about this long, and plays slowly. */
const RECOVERY_US = millis(10);

export function dragTo(moment: QuestionMoment, value: number): QuestionOpening {
  const { baseline, faults } = crashStateAt(moment);
  const timeUs = Math.min(Math.max(Math.round(value), baseline.changedUs), baseline.endUs);
  const run = runWithFaults(baseline, faults, timeUs);
  return { run, at: endOfInstant(timeUs), rateUs: RATE_US };
}

function nextStopUs({ baseline, crashUs }: CrashState): Micros {
  const { changedUs, sentUs, arrivedUs, answeredUs } = baseline;
  if (crashUs === null) return Math.floor((changedUs + sentUs) / 2);
  return crashUs < sentUs ? Math.floor((sentUs + arrivedUs) / 2) : answeredUs;
}

/** Names the playback that ends in a crash at `toUs`. */
function describeSweep({ sentUs, committedUs }: Baseline, toUs: Micros): QuestionAction {
  if (toUs < sentUs)
    return {
      label: 'Crash before it sends',
      line: {
        id: 'sooner.to-early',
        headline: 'What if it crashes before sending?',
        claim: { batchesSent: 0 },
        subject: { parts: ['machine:W', 'page:W'] },
      },
    };
  if (toUs < committedUs)
    return {
      label: 'Crash after it sends',
      line: {
        id: 'sooner.to-midway',
        headline: 'Again. What if the redo leaves first?',
        claim: { commits: 0 },
        subject: { parts: ['messages:redo', 'machine:W'] },
      },
    };
  return {
    label: 'Crash after it commits',
    line: {
      id: 'sooner.to-late',
      headline: 'Again. What if it answers you first?',
      claim: { liveSegments: 6, hasReopened: false },
      subject: { parts: ['records', 'client', 'machine:W'] },
    },
  };
}

/** Plays the write on to a crash in the next stretch, without the reader's other faults. */
export function visitNextStretch({ view }: QuestionMoment, state: CrashState): QuestionAction {
  const { baseline, crashUs } = state;
  // A link that was made during playback opens before its crash.
  const isAhead = crashUs !== null && view.timeUs < crashUs;
  const toUs = isAhead ? crashUs : nextStopUs(state);
  const shownUs = isAhead ? view.timeUs : crashUs;
  const fromUs = shownUs !== null && shownUs < toUs ? shownUs : baseline.changedUs;
  const until: PauseCondition = {
    matches: ({ envelope }) => envelope.type === 'CRASH',
    timeoutUs: baseline.endUs,
    rateUs: Math.max(1, Math.floor((toUs - fromUs) / SWEEP_SECONDS)),
  };
  const run = runWithFaults(baseline, [CRASH_WRITER], toUs);
  return {
    ...describeSweep(baseline, toUs),
    ...(isAhead && { label: 'Continue' }),
    opensRun: { run, at: endOfInstant(fromUs), rateUs: RATE_US, until },
  };
}

/** Drops with one press what the reader could drop message by message, as long as none has arrived. */
export function dropAllRedo(
  moment: QuestionMoment,
  { baseline }: CrashState,
): readonly QuestionAction[] {
  const acts = redoInFlight(moment).flatMap((flight) => dropActFor(flight) ?? []);
  const canDropAll = acts.length > 0 && moment.view.timeUs < baseline.arrivedUs;
  return canDropAll ? [{ label: 'Drop all the redo', acts }] : [];
}

/** Plays from the crash through the failover, to the SELECT that the trial sent. */
export function playToRead({ view }: QuestionMoment, state: CrashState): readonly QuestionAction[] {
  const { baseline, faults, crashUs, trial } = state;
  if (crashUs === null || !trial?.read) return [];
  const crashed = runWithFaults(baseline, faults, crashUs);
  const run = { ...crashed, interventions: [...crashed.interventions, trial.read] };
  const readUs = trial.read.at.timeUs;
  const playTo = (toUs: Micros, rateUs: Micros, next: PauseCondition): PauseCondition => ({
    matches: ({ timeUs }) => timeUs >= toUs,
    timeoutUs: readUs,
    rateUs,
    next,
  });
  const read = untilResult(millis(2));
  const recovery = { ...untilNote('volume-opened', readUs), rateUs: millis(20), next: read };
  const failover = playTo(readUs - RECOVERY_US, Math.round(readUs / OUTAGE_SECONDS), recovery);
  // The messages in flight land slowly, because they decide the ending.
  const landedUs = Math.max(...view.flights.map(({ dueUs }) => dueUs));
  const until = landedUs > crashUs ? playTo(landedUs, RATE_US, failover) : failover;
  const opensRun = { run, at: endOfInstant(crashUs), rateUs: RATE_US, until };
  const line = {
    id: 'sooner.to-read',
    headline: 'First recovery, then your SELECT.',
    claim: { keepsCommits: true },
    subject: { parts: ['records', 'client'] },
  } as const;
  return [{ label: 'Play to the read', line, opensRun }];
}
