/** The reader's place in a question, and its form in a link. */
import { type LinkUiSettings, MAX_UI_VALUE_LENGTH } from '../../../scenario/links/payload.ts';
import type { Run } from '../../../scenario/run.ts';
import { type Position, START_POSITION } from '../../../sim/engine/time.ts';

/** A step that the reader has left, and can return to. */
export interface PastStep {
  readonly at: Position;
  /** True if `GuideState.choice` was `'asking'` at this step, so returning to it asks again. */
  readonly isAsking: boolean;
  /** The index in `Question.steps` that the step bar showed. It never decreases along `trail`. */
  readonly index: number;
  /**
   * The run that `at` refers to, set only if the next step opened a different run. A link stores
   * only the current run, so a step parsed from a link has `'unknown'` here.
   */
  readonly leftRun?: Run | 'unknown';
  /** True if the reader left the step by an act that it did not suggest. Links do not store this. */
  readonly hasStrayed?: boolean;
  /** The headline, if the reader left the step by only waiting. Links do not store this either. */
  readonly waitedAt?: string;
}

export interface GuideState {
  /**
   * The reader's answer, as an index into `Question.prediction.choices`. It is `'asking'` until
   * the reader leaves the question's first step, and null if they left it without answering.
   */
  readonly choice: number | 'asking' | null;
  /**
   * The reader's answer, as an index into `Question.followUp.choices`. It is `'asking'` from when
   * `choice` is set until the reader answers or skips the follow-up, and null if none will be
   * asked.
   */
  readonly followUp: number | 'asking' | 'skipped' | null;
  /**
   * Which of the caption's or prediction's `leadIn` texts is on screen. If it is null or past the
   * last text, the caption or prompt itself is shown.
   */
  readonly leadIn: number | null;
  /**
   * The playhead's position when `leadIn` was set, or null during a move between steps. Unless
   * `choice` is `'asking'`, `leadIn` is ignored at any other position.
   */
  readonly leadInAt: Position | null;
  /** The steps that Previous can return to, oldest first. */
  readonly trail: readonly PastStep[];
  /**
   * Where the verdicts on `choice` and on `followUp` were shown, each as `timeUs.n.leadIn`. An
   * entry is empty until the reader steps past that verdict, which from then on appears only
   * there.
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

/**
 * A link without these keys gives a null `choice` and `leadIn`, so it opens on a caption, not a
 * prompt.
 */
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
