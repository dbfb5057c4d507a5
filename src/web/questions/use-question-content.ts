import { useMemo, useSyncExternalStore } from 'react';
import type { AppServices } from '../../app/app.ts';
import { isLessonScreen } from '../../app/store/navigation/screen.ts';
import { deepEqual } from '../../base/json-values.ts';
import type { Question } from '../../lessons/kit/question.ts';
import { isOperationsScreen } from '../../lessons/names.ts';
import { usePage } from '../kit/hooks/page.ts';
import { followPlayback } from '../screen/follow-playback.ts';
import { shownStep } from './steps/shown-step.ts';

type Services = Pick<AppServices, 'player' | 'questions' | 'store'>;

/** Calls `listener` now and on each frame of the question. Returns a function that unsubscribes. */
export function watchQuestion(
  { player, questions, store }: Services,
  listener: (question: Question) => void,
): () => void {
  const notify = (): void => {
    if (questions.isSkipping()) return;
    const { screen } = store.getState();
    // The next screen's run opens before React unmounts this screen.
    if (questions.question && isLessonScreen(screen) && !isOperationsScreen(screen.lesson))
      listener(questions.question);
  };
  notify();
  return followPlayback({ player, questions }, notify);
}

/** Leaves out the actions themselves, which can change while their labels stay the same. */
function readContent({ player, questions, store }: Services) {
  const step = shownStep(questions);
  const { action, options, otherActions = [], inputs = [], moves } = step;
  const { id, headline, detail, more, assumptions, choices, verdict } = step;
  const { isAnswered } = step;
  return {
    ...{ id, headline, detail, more, assumptions, choices, verdict, isAnswered },
    isBusy: step.isHeld ?? step.isPending,
    moves: moves && { ...moves, actions: moves.actions.map(({ label }) => ({ label })) },
    isLine: step.isLine,
    pendingChoice: step.pendingChoice,
    phrase: step.subject?.phrase,
    name: store.getState().lesson,
    chapter: questions.question?.chapter,
    warning: questions.question?.warning?.(player.run()),
    otherLabels: otherActions.map(({ label }) => label),
    options: options?.map(({ label, isDone }) => ({ label, isDone })),
    actionLabel: action?.label,
    sliders: inputs,
  };
}

export type QuestionContent = ReturnType<typeof readContent>;

function createContentStore(app: Services) {
  let content = readContent(app);
  const subscribe = (onChange: () => void) =>
    watchQuestion(app, () => {
      const next = readContent(app);
      if (deepEqual(next, content)) return;
      content = next;
      onChange();
    });
  return { subscribe, get: () => content };
}

/** Returns the question's text and controls, and re-renders only when they change. */
export function useQuestionContent(): QuestionContent {
  const page = usePage();
  const { subscribe, get } = useMemo(() => createContentStore(page.app), [page]);
  return useSyncExternalStore(subscribe, get);
}
