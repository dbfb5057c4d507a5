/**
 * The run plays in legs, each at its own speed, because it has both 5 ms and 11 s to show. A press
 * plays the legs up to the next one that has a caption.
 */
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { ActionLine } from '../../../text/caption.ts';
import type { CaptionText, QuestionAction, QuestionMoment } from '../../kit/question.ts';
import { loadText, openedText, replayText, waitText } from './captions.ts';
import { LINES } from './lines.ts';
import { formatLogSize } from './log-sizes.ts';
import type { Results } from './recordings.ts';
import { BURST_FROM_US, CRASH_US, END_US, SMALL_LOG_MB } from './run.ts';

export interface Leg {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** The real time that it takes. */
  readonly seconds: number;
  /** True if the same press goes on with the next leg. */
  readonly continues?: boolean;
  readonly label?: string;
  readonly line: ActionLine;
  /** The caption at `fromUs`. Playback pauses only where a leg has one. */
  readonly text?: (moment: QuestionMoment, results: Results) => CaptionText;
}

/** This leg does not depend on the results, so it can start before they are known. */
export const BURST_LEG: Leg = {
  fromUs: BURST_FROM_US - 1,
  toUs: CRASH_US - 1,
  seconds: 5,
  label: 'Start the writes',
  line: LINES.burst,
};

/** The pause in MySQL's replay comes after this share of it, and after Aurora's first read. */
const REPLAYED_SHARE = 0.3;
const FIRST_READ_US = millis(20);

export function legsOf({ aurora, mysql }: Results): readonly Leg[] {
  const replayUs = mysql.openUs - mysql.restartedUs;
  const pauseUs = Math.max(
    mysql.restartedUs + Math.round(REPLAYED_SHARE * replayUs),
    aurora.openUs + FIRST_READ_US,
  );
  const later: readonly Omit<Leg, 'fromUs'>[] = [
    {
      text: loadText,
      label: 'Crash both',
      toUs: CRASH_US + millis(20),
      seconds: 1.5,
      line: LINES.crash,
    },
    {
      toUs: Math.round((aurora.noticedUs + aurora.restartedUs) / 2),
      seconds: 2.5,
      line: LINES.wait,
    },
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
      label: 'Finish the replay',
      toUs: mysql.openUs + 1,
      seconds: 3.5,
      line: LINES.restOfReplay,
    },
    {
      text: openedText,
      label: `Try a ${formatLogSize(SMALL_LOG_MB)} log`,
      toUs: END_US,
      // Nothing happens in this leg, and one so brief is not played.
      seconds: 0.1,
      line: LINES.open,
    },
  ];
  return [
    BURST_LEG,
    ...later.map((leg, i) => ({
      ...leg,
      fromUs: (later[i - 1] ?? BURST_LEG).toUs,
      continues: i + 1 < later.length && !later[i + 1]?.text,
    })),
  ];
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
