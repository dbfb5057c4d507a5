/**
 * The run plays in legs, each at its own speed, because it has both 5 ms and 11 s to show. A press
 * plays the legs up to the next one that has a caption.
 */
import type { FailoverRecordings } from '../../../analysis/failover/model.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { formatNumber } from '../../../text/format.ts';
import type { CaptionText, QuestionAction, QuestionMoment } from '../../kit/question.ts';
import { loadText, replayText, waitText } from './captions.ts';
import type { Results } from './recordings.ts';
import { BURST_FROM_US, type Plan } from './run.ts';

export interface Leg {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** The real time that it takes. */
  readonly seconds: number;
  /** True if the same press goes on with the next leg. */
  readonly continues?: boolean;
  readonly label?: string;
  readonly line: ActionLine;
  /** Playback pauses at `fromUs` only if the leg has a caption. */
  readonly text?: (recordings: FailoverRecordings, moment: QuestionMoment) => CaptionText;
  /** The last time at which that caption is true, unless it is throughout. */
  readonly textUntilUs?: Micros;
}

/** The middle of both restarts. */
const WAIT_US = millis(12_500);
/** The pause in MySQL's replay comes after this share of it, and after Aurora's first read. */
const REPLAYED_SHARE = 0.3;
const FIRST_READ_US = millis(20);
/** Aurora's nodes still hold redo this soon, which shows that it need not apply that to open. */
const MAX_REPLAYED_US = millis(900);

const CLOSED = { isOpen: false };

const burstLine = (writesPerSecond: number): ActionLine => ({
  id: 'faster.to-load',
  headline: `Both get ${formatNumber(writesPerSecond)} writes per second.`,
  claim: { writer: 'W', mysql: { isOpen: true, writesPerSecond } },
  subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'] },
});

const LINES = {
  crash: {
    id: 'faster.to-crash',
    headline: 'Both writers crash.',
    claim: { notDown: ['R1'], hasReopened: false },
    subject: { parts: ['figure:aurora-piles', 'figure:mysql-pile'] },
  },
  wait: {
    id: 'faster.to-wait',
    headline: 'Both notice the silence, then restart.',
    claim: { down: ['W'], mysql: CLOSED },
    subject: { parts: ['figure:chart'] },
  },
  restart: {
    id: 'faster.to-restarted',
    headline: 'Both finish restarting.',
    claim: { starting: ['R1'], mysql: CLOSED },
    subject: { parts: ['figure:chart'] },
  },
  recovery: {
    id: 'faster.to-recovered',
    headline: 'Aurora asks storage where the log ends.',
    claim: { notDown: ['R1'], mysql: CLOSED },
    subject: { parts: ['figure:aurora-target'] },
  },
  replay: {
    id: 'faster.to-replay',
    headline: 'Aurora opens. MySQL must replay first.',
    claim: { writer: 'R1', mysql: CLOSED },
    subject: { parts: ['figure:aurora-target', 'figure:mysql-pile'] },
  },
  restOfReplay: {
    id: 'faster.to-opened',
    headline: 'The standby replays the rest.',
    claim: { writer: 'R1' },
    subject: { parts: ['figure:mysql-pile', 'figure:mysql-target'] },
  },
} as const satisfies Readonly<Record<string, ActionLine>>;

const crashLeg = ({ crashUs }: Plan): Leg => ({
  text: loadText,
  textUntilUs: crashUs - 1,
  label: 'Crash both',
  fromUs: crashUs - 1,
  toUs: crashUs + millis(20),
  seconds: 1.5,
  continues: true,
  line: LINES.crash,
});

function recoveryLegs(results: Results): readonly Omit<Leg, 'fromUs'>[] {
  const [aurora, mysql] = [results.aurora.result, results.mysql.result];
  const replayUs = mysql.openUs - mysql.restartedUs;
  const pauseUs = Math.max(
    mysql.restartedUs + Math.min(Math.round(REPLAYED_SHARE * replayUs), MAX_REPLAYED_US),
    aurora.openUs + FIRST_READ_US,
  );
  return [
    {
      text: waitText,
      label: 'Skip the wait',
      toUs: aurora.restartedUs - 1,
      seconds: 1.5,
      line: LINES.restart,
    },
    { toUs: aurora.openUs + 1, seconds: 2.5, line: LINES.recovery },
    { toUs: pauseUs, seconds: 2, line: LINES.replay },
    {
      text: replayText,
      textUntilUs: mysql.openUs - 1,
      label: 'Finish the replay',
      toUs: mysql.openUs + 1,
      // A longer replay also takes longer to watch.
      seconds: 2 + replayUs / 4e6,
      line: LINES.restOfReplay,
    },
  ];
}

/** The burst and the crash can play while the results are still being simulated. */
export function legsOf(plan: Plan, results: Results | null): readonly Leg[] {
  const legs: readonly Omit<Leg, 'fromUs'>[] = [
    {
      label: 'Start the writes',
      toUs: plan.crashUs - 1,
      seconds: 5,
      line: burstLine(plan.perSecond),
    },
    crashLeg(plan),
    { toUs: WAIT_US, seconds: 2.5, line: LINES.wait },
    ...(results ? recoveryLegs(results) : []),
  ];
  return legs.map((leg, i) => ({
    ...leg,
    fromUs: legs[i - 1]?.toUs ?? BURST_FROM_US - 1,
    continues: i + 1 < legs.length && !legs[i + 1]?.text,
  }));
}

/** Plays the rest of a leg. */
export function playLeg(leg: Leg, nowUs: Micros) {
  const { fromUs, toUs, label = 'Continue', line, continues = false } = leg;
  return {
    label: nowUs > fromUs ? 'Continue' : label,
    line,
    continues,
    until: {
      matches: () => false,
      playsIdleTime: true,
      timeoutUs: toUs - nowUs,
      endUs: toUs,
      rateUs: Math.ceil((toUs - fromUs) / leg.seconds),
    },
  } satisfies QuestionAction;
}
