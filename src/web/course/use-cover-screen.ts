import { type KeyboardEvent, type RefObject, useLayoutEffect } from 'react';
import {
  findNearestInDirection,
  isArrowKey,
} from '../../graphics/scene/drawing/spatial-navigation.ts';
import { usePage } from '../kit/hooks/page.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';

/** The candidates for the initial focus, best first. */
const INITIAL_FOCUS = ['[data-lessons] a', '[data-continue]', 'li a'];

/**
 * Hides the covered screen and takes its focus, until the course closes. A modal `<dialog>` would
 * also disable Search, Share and toasts.
 */
export function useCoverScreen(root: RefObject<HTMLElement | null>): void {
  const { store } = usePage();
  useLayoutEffect(() => {
    const opener = document.activeElement;
    const covered = store.getState().screen;
    document.documentElement.toggleAttribute('data-course', true);
    INITIAL_FOCUS.map((selector) => root.current?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus();
    const closeOnEscape = ({ key, defaultPrevented }: globalThis.KeyboardEvent): void => {
      const { dialog, closeCourse } = store.getState();
      if (key === 'Escape' && !defaultPrevented && dialog === null) closeCourse();
    };
    addEventListener('keydown', closeOnEscape);
    return () => {
      removeEventListener('keydown', closeOnEscape);
      document.documentElement.removeAttribute('data-course');
      const { screen } = store.getState();
      // A new screen gets the first chance to place the focus.
      queueMicrotask(() => {
        const initial = screen !== covered && document.querySelector('[data-initial-focus]');
        const nextMoment = document.querySelector('#tour [data-next]');
        for (const each of [initial, opener, nextMoment, document.getElementById('stage')])
          if (document.activeElement === document.body && each instanceof HTMLElement) each.focus();
      });
    };
  }, [root, store]);
}

/** Moves the focus to the nearest button or link in the direction of an arrow key. */
export function moveFocusByArrow(event: KeyboardEvent): void {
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
