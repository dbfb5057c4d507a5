import { deepEqual } from '../../../base/json-values.ts';
import type { Question } from '../../../lessons/kit/question.ts';
import { isOperationsScreen, TERABYTE_FRAGMENT } from '../../../lessons/names.ts';
import { TERABYTE_OPENING } from '../../../lessons/story/your-write/openings.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import { questionFragment } from '../../store/navigation/question-fragment.ts';
import { isLessonScreen, SQL_SCREEN } from '../../store/navigation/screen.ts';
import type { QuestionDeps } from '../runner/question-deps.ts';
import { sqlOpening } from '../runner/question-openings.ts';

type ShortFragmentDeps = Pick<QuestionDeps, 'player' | 'store' | 'word'>;

/** Returns the reader's word if the question uses it, and the run does not carry it yet. */
export function unwrittenWord(
  { player, word }: ShortFragmentDeps,
  question: Question | null,
): string | null {
  const chosen = word.getState();
  const isImplied = chosen === DEFAULT_WORD || chosen === question?.wordIn?.(player.run());
  return question?.wordIn && !isImplied ? chosen : null;
}

/** Returns a fragment such as `#q=row`, unless that would lose something that the reader has changed. */
export function shortFragment(
  deps: ShortFragmentDeps,
  question: Question | null,
): string | undefined {
  const { screen, course } = deps.store.getState();
  if (course !== null) return course === 'course' ? questionFragment(course) : undefined;
  if (isFreshTerabyte(deps, question)) return TERABYTE_FRAGMENT;
  const isFreshSql =
    deepEqual(screen, SQL_SCREEN) && deepEqual(deps.player.run(), sqlOpening().run);
  return isFreshSql ? questionFragment('own') : lessonFragment(deps, question);
}

function isFreshTerabyte({ player, store }: ShortFragmentDeps, question: Question | null): boolean {
  const { screen, focusPinned } = store.getState();
  const isPlain = screen.kind === 'first' && !question && !focusPinned;
  return isPlain && deepEqual(player.run(), TERABYTE_OPENING.run);
}

function lessonFragment(deps: ShortFragmentDeps, question: Question | null): string | undefined {
  const { player, store } = deps;
  const { lesson, screen, sliderSteps } = store.getState();
  if (unwrittenWord(deps, question)) return undefined;
  const initialRun = question?.opening()?.run;
  const isUnmodified =
    (lesson === 'answers' && sliderSteps.length === 0) ||
    (isOperationsScreen(lesson) && question === null) ||
    (sliderSteps.length === 0 && initialRun !== undefined && deepEqual(player.run(), initialRun));
  // A drill's run comes from its link, so the name alone would not reproduce it.
  if (lesson === 'drill' && player.run().scenario.config.deployment) return undefined;
  return isLessonScreen(screen) && !screen.view && isUnmodified
    ? questionFragment(lesson)
    : undefined;
}
