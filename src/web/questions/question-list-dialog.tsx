import { type KeyboardEvent, useCallback, useLayoutEffect, useRef } from 'react';
import { openStoryIndex } from '../../app/story/story-list.ts';
import {
  findNearestInDirection,
  isArrowKey,
} from '../../graphics/scene/drawing/spatial-navigation.ts';
import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES, questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';
import landingStyles from '../landing/landing.module.css';
import { Icon } from '../screen/icon.tsx';
import { QuestionGlyph } from './question-glyph.tsx';
import styles from './question-list.module.css';
import { ReferenceLinks } from './reference-links.tsx';

const MARKS = {
  current: <small>current</small>,
  seen: (
    <small role="img" aria-label="answered">
      <Icon name="done" />
    </small>
  ),
  upcoming: null,
};

/** A full-screen dialog that lists all questions and marks the current and answered ones. */
export function QuestionListDialog() {
  const { store, questions, landingPage } = usePage();
  const current = useAppState((state) => state.question);
  const seen = useAppState((state) => state.settings.seen);
  const { dialog, close } = useModal();
  const buttonFor = (name: QuestionScreenName) => ({
    'aria-current': name === current ? ('step' as const) : undefined,
    onClick: () => {
      close();
      if (name !== current) void questions.open(name);
      else if (questions.question === null) landingPage().stopStepping();
    },
  });
  const openStory = (page: 'chapters' | 'puzzles'): void => {
    close();
    questions.saveState();
    openStoryIndex(store, page);
  };
  return (
    <dialog
      ref={dialog}
      className={styles['list']}
      aria-label="Questions"
      onCancel={close}
      onClose={close}
      onKeyDown={moveFocus}
    >
      <button
        type="button"
        className={`${landingStyles['button']} ${styles['close']}`}
        aria-label="Close"
        onClick={close}
      >
        <Icon name="close" />
        <span>Close</span>
      </button>
      <ol>
        {QUESTION_SUMMARIES.map(({ name, question }) => {
          const status = name === current ? 'current' : seen.includes(name) ? 'seen' : 'upcoming';
          return (
            <li key={name}>
              <button type="button" data-is={status} {...buttonFor(name)}>
                <QuestionGlyph name={name} />
                <span>{question}</span>
                {MARKS[status]}
              </button>
            </li>
          );
        })}
      </ol>
      <nav>
        {(['answers', 'own'] as const).map((name) => (
          <button key={name} type="button" {...buttonFor(name)}>
            {questionScreenTitle(name)}
          </button>
        ))}
        <button type="button" onClick={() => openStory('chapters')}>
          Chapters
        </button>
        <button type="button" onClick={() => openStory('puzzles')}>
          Puzzles
        </button>
        <button type="button" {...buttonFor('incidents')}>
          Incidents
        </button>
        <ReferenceLinks />
      </nav>
    </dialog>
  );
}

/** Shows the dialog, with the focus on the current question, until it closes or the screen changes. */
function useModal() {
  const { store } = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  const close = useCallback(() => {
    // The browser restores the previous focus only if the dialog is still in the document.
    dialog.current?.close();
    store.getState().openDialog(null);
  }, [store]);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector<HTMLElement>('[aria-current]')?.focus();
    return store.subscribe(({ screen }, before) => screen === before.screen || close());
  }, [store, close]);
  return { dialog, close };
}

/** Moves the focus to the nearest button or link in the direction of an arrow key. */
function moveFocus(event: KeyboardEvent): void {
  const { key, target, currentTarget, shiftKey } = event;
  if (!isArrowKey(key) || hasBrowserModifier(event) || shiftKey) return;
  if (!(target instanceof Element)) return;
  event.preventDefault();
  const rectOf = (each: Element) => {
    const { x, y, width: w, height: h } = each.getBoundingClientRect();
    return { x, y, w, h };
  };
  const all = [...currentTarget.querySelectorAll<HTMLElement>('button, a')];
  findNearestInDirection(all, rectOf(target), key, rectOf)?.focus();
}
