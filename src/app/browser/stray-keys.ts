/** Keeps Enter and Space from pressing a control that the user did not choose, such as “Kill”. */
import { ignoreInputMethodKeys } from './input-method.ts';
import { watchControlUse } from './key-owner.ts';

/** What a held key must not press. Enter submits a field, but Space types into it. */
const PRESSED_BY: Readonly<Record<string, string>> = {
  Enter: ':not(textarea)',
  ' ': 'button, [role^=menu]',
};

/** Space presses these after a click too, unless the click was on a fault. The bars step and pause. */
const KEEPS_SPACE =
  ':is(#playback, #tour, [role=dialog]) *, [role=checkbox], [role=gridcell] > :not([data-tone])';

function cancel(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** The first press may have moved the focus, or turned “Kill” into “Restart”. */
function ignoreHeldKey(event: KeyboardEvent): void {
  const { key, repeat, target } = event;
  const selector = repeat && PRESSED_BY[key];
  if (selector && target instanceof Element && target.matches(selector)) cancel(event);
}

/** A click leaves the focus on its button, unseen. Space then goes to the page, as before the click. */
function releaseClickedButtons(): void {
  let isUsingPointer = false;
  let hasPointerFocus = false;
  let hasClickedFault = false;
  const onPointerDown = ({ target }: Event): void => {
    hasClickedFault = target instanceof Element && target.closest('[data-fault]') !== null;
    isUsingPointer = true;
    hasPointerFocus = true;
  };
  const onFocus = (): void => {
    hasPointerFocus = isUsingPointer;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target } = event;
    isUsingPointer = false;
    if (key !== ' ' || !hasPointerFocus || !(target instanceof HTMLButtonElement)) return;
    if (target.matches(KEEPS_SPACE) && !hasClickedFault) return;
    cancel(event);
    target.blur();
    document.body.dispatchEvent(new KeyboardEvent(event.type, event));
  };
  addEventListener('pointerdown', onPointerDown, true);
  addEventListener('focusin', onFocus, true);
  addEventListener('keydown', onKeyDown, true);
}

/** Call this before any other `keydown` listener is added. */
export function guardAgainstStrayKeys(): void {
  ignoreInputMethodKeys();
  addEventListener('keydown', ignoreHeldKey, true);
  releaseClickedButtons();
  watchControlUse();
}
