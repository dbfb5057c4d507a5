import { useEffect } from 'react';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import type { QuestionController } from '../../app/questions/question-controller.ts';
import { adjacentQuestionScreen, type QuestionScreenName } from '../../lessons/questions/names.ts';
import { usePage } from '../kit/hooks/page.ts';

/** Lets the current question finish loading before the next one is fetched. */
const PRELOAD_DELAY_MS = 1_000;

export function openAdjacent(
  questions: QuestionController,
  name: QuestionScreenName,
  direction: 1 | -1,
): void {
  const next = adjacentQuestionScreen(name, direction);
  if (next) void questions.open(next);
}

/** Fetches the question after `name`, so that it opens without waiting. */
export function usePreloadNext(name: QuestionScreenName): void {
  const { questions } = usePage();
  useEffect(() => {
    const next = adjacentQuestionScreen(name, 1);
    if (!next || isSaveDataOn()) return;
    const timer = setTimeout(() => void questions.preload(next), PRELOAD_DELAY_MS);
    return () => clearTimeout(timer);
  }, [name, questions]);
}
