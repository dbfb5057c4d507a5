import { useEffect, useEffectEvent } from 'react';
import type { QuestionScreenName } from '../../../lessons/questions/names.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import { openAdjacent } from '../navigation.ts';
import { usePresenterKeys } from '../use-presenter-keys.ts';
import { shownStep } from './shown-step.ts';

/** The controls that have their own use for the arrow keys. */
const KEY_OWNERS = 'input, textarea, select, dialog, [role=dialog], [role=menu], [role=group]';

/** The left and right arrows step through a question. In presentation mode, digits also predict. */
export function useStepKeys(name: QuestionScreenName): void {
  const { questions, store } = usePage();
  const { guide } = questions;
  usePresenterKeys({
    next: () => {
      const { action, choices, isAnswered, isHeld } = shownStep(questions);
      if (choices || isHeld || (action && !isAnswered)) void guide.next(action);
      else openAdjacent(questions, name, 1);
    },
    back: () =>
      guide.canGoBack() ? void guide.back() : questions.undo() || openAdjacent(questions, name, -1),
  });
  const commandFor = (key: string) => {
    const { action, choices } = shownStep(questions);
    const choice = Number(key) - 1;
    if (store.getState().presenting) return choices?.[choice] && (() => guide.choose(choice));
    if (key === 'ArrowLeft') return () => guide.back();
    return key === 'ArrowRight' && action && (() => guide.next(action));
  };
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { key, target, repeat, shiftKey } = event;
    if (!guide.isGuiding() || hasBrowserModifier(event) || (shiftKey && key.length > 1)) return;
    const command = !(target instanceof Element && target.closest(KEY_OWNERS)) && commandFor(key);
    if (!command) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!repeat) void command();
  });
  useEffect(() => {
    addEventListener('keydown', onKeyDown, { capture: true });
    return () => removeEventListener('keydown', onKeyDown, { capture: true });
  }, []);
}
