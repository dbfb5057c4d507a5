/**
 * Shares the keyboard with the parent page. A focused iframe receives all key events, so a slide deck
 * around it would otherwise stop responding to keys.
 */
import { belongsToControl } from '../../app/browser/key-owner.ts';
import { emitEmbedEvent } from './parent-messaging.ts';
import { onVisibilityChange } from './visibility.ts';

/** A remote's black-screen button sends B or a period. */
const NAVIGATION_KEYS = /^(?:Arrow\w+|Page(?:Up|Down)|Home|End|Escape|[ bB.])$/;

/** The controls that use some of the navigation keys without preventing their default action. */
const KEY_USERS: readonly (readonly [selector: string, keys: RegExp])[] = [
  ['[role=dialog]', NAVIGATION_KEYS],
  ['input, textarea, select', /^(?:Arrow|Home|End)/],
  ['input:not([type=range]), textarea, select', /^[bB.]$/],
  ['button, summary, textarea, select, input:not([type=range])', /^ $/],
];

const isUsedByControl = ({ key, target }: KeyboardEvent): boolean =>
  target instanceof Element &&
  KEY_USERS.some(([selector, keys]) => keys.test(key) && target.closest(selector));

const isNavigationKey = ({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  NAVIGATION_KEYS.test(key) && !(altKey || ctrlKey || metaKey);

const forward = ({ key, code, keyCode, shiftKey }: KeyboardEvent): void =>
  emitEmbedEvent('key', { key, code, keyCode, shiftKey });

/** Forwards unhandled navigation keys to the parent page. */
export function forwardKeysToParent(): void {
  if (parent === window) return;
  addEventListener('keydown', (event) => {
    const isUsed = event.defaultPrevented || isUsedByControl(event) || belongsToControl(event);
    if (isNavigationKey(event) && !isUsed) forward(event);
  });
}

/**
 * Returns the focus to the parent page when the embed is hidden, as on a slide that the deck has left.
 * Call this before the handlers of a tour or a lesson are added, to precede them.
 */
export function releaseKeysWhenHidden(): void {
  if (parent === window) return;
  let isOffscreen = false;
  const release = (): void => {
    if (document.hasFocus()) parent.focus();
  };
  onVisibilityChange((isVisible) => {
    isOffscreen = !isVisible;
    if (isOffscreen) release();
  });
  // A slide that fades out stays on screen, but reveal.js sends this message to its iframes.
  addEventListener('message', ({ source, data }) => {
    if (source === parent && data === 'slide:stop') release();
  });
  // A browser may refuse to move the focus without a user's gesture.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!isOffscreen || !isNavigationKey(event)) return;
    event.stopImmediatePropagation();
    event.preventDefault();
    forward(event);
    release();
  };
  addEventListener('keydown', onKeyDown, { capture: true });
}
