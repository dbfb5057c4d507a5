/** The reader's place in a question, and its form in a link. */
import { type LinkUiSettings, MAX_UI_VALUE_LENGTH } from '../../../scenario/links/payload.ts';
import type { Run } from '../../../scenario/run.ts';
import { type Position, START_POSITION } from '../../../sim/engine/time.ts';

/** A step that the reader has left, and can return to. */
export interface PastStep {
  readonly at: Position;
  /** True if the question was still asking for a prediction. */
  readonly isAsking: boolean;
  /** The named step that the bar marked. No later step marks an earlier one. */
  readonly index: number;
  /** Set if the next step opened another run. A link holds one run, so this one is then `unknown`. */
  readonly leftRun?: Run | 'unknown';
}

export interface GuideState {
  /** The index of the predicted choice, or null if the reader made none. `asking` marks the start. */
  readonly choice: number | 'asking' | null;
  /**
   * The index of the choice in the follow-up. It is `asking` from the first choice until the second.
   * Null if there is no follow-up to ask.
   */
  readonly followUp: number | 'asking' | 'skipped' | null;
  /** The index of the lead-in on screen. Null, or an index past the last, shows the caption itself. */
  readonly leadIn: number | null;
  /** The position to which `leadIn` applies. Null while the player is on its way to a step. */
  readonly leadInAt: Position | null;
  readonly trail: readonly PastStep[];
  /**
   * For the prediction and the follow-up, the screen that showed its verdict, once the reader has moved
   * on from it. No other screen repeats that verdict.
   */
  readonly judgedAt: readonly [string, string];
}

export const UNGUIDED_STATE: GuideState = {
  choice: null,
  followUp: null,
  leadIn: null,
  leadInAt: null,
  trail: [],
  judgedAt: ['', ''],
};
export const START_STATE: GuideState = { ...UNGUIDED_STATE, choice: 'asking', leadIn: 0 };

const OTHER_RUN = 'r';

/** Formats as many of the latest steps as fit in a link. */
function formatTrail(trail: readonly PastStep[]): string {
  const first = Math.max(
    0,
    trail.findLastIndex(({ leftRun }) => leftRun),
  );
  const parts = trail.slice(first).map(({ at, isAsking, leftRun, index }) => {
    const place = leftRun ? OTHER_RUN : `${at.timeUs}.${at.n}${isAsking ? '?' : ''}`;
    return index > 0 ? `${place}s${index}` : place;
  });
  while (parts.join().length > MAX_UI_VALUE_LENGTH) parts.shift();
  return parts.join();
}

function parseStep(part: string): readonly PastStep[] {
  const [, text = part, digit = 0] = /^(.*)s(\d)$/.exec(part) ?? [];
  const index = Number(digit);
  if (text === OTHER_RUN)
    return [{ at: START_POSITION, isAsking: false, index, leftRun: 'unknown' }];
  const [, timeUs, n, mark] = /^(\d+)\.(\d+)(\?)?$/.exec(text) ?? [];
  return timeUs
    ? [{ at: { timeUs: Number(timeUs), n: Number(n) }, isAsking: mark === '?', index }]
    : [];
}

export const guideStateToLink = ({
  choice,
  followUp,
  leadIn,
  trail,
  judgedAt,
}: GuideState): LinkUiSettings => ({
  ...(choice !== null && { choice }),
  ...(followUp !== null && { followUp }),
  ...(leadIn !== null && { leadIn }),
  ...(trail.length > 0 && { trail: formatTrail(trail) }),
  ...(judgedAt.some(Boolean) && { judged: judgedAt.join() }),
});

const parseIndex = (value: unknown): number | null =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : null;

function parseJudgedAt(value: unknown): GuideState['judgedAt'] {
  const [, first = '', followUp = ''] = /^([\d.]{0,40}),([\d.]{0,40})$/.exec(`${value}`) ?? [];
  return [first, followUp];
}

/** A link without these keys shows its moment's caption, and asks nothing. */
export const guideStateFromLink = (
  { choice, followUp, leadIn, trail, judged }: LinkUiSettings,
  leadInAt: Position,
): GuideState => ({
  choice: choice === 'asking' ? choice : parseIndex(choice),
  followUp: followUp === 'asking' || followUp === 'skipped' ? followUp : parseIndex(followUp),
  leadIn: parseIndex(leadIn),
  leadInAt,
  trail: typeof trail === 'string' ? trail.split(',').flatMap(parseStep) : [],
  judgedAt: parseJudgedAt(judged),
});
