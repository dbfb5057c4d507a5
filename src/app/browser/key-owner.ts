/**
 * Decides whether a key belongs to the focused control, or steps through a lesson or a tour. A click
 * or a drag also focuses a slider or a grid, but a presenter's remote must keep working after it.
 */

const LISTS = 'select, [role=listbox]';
const SLIDERS_AND_GRIDS = '[type=range], [role=slider], [role=grid], [data-tile]';
const CONTROL_KEYS = /^(?:Arrow\w+|Page\w+|Home|End|Enter)$/;
/** These keys show that the user has gone from the pointer to the keyboard. */
const KEYBOARD_KEYS = /^(?:Arrow\w+|Home|End|Tab|F6)$/;

let isUsedByPointer = false;

const isWithin = ({ target }: Event, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

export const belongsToControl = (event: KeyboardEvent): boolean =>
  CONTROL_KEYS.test(event.key) &&
  (isWithin(event, LISTS) || (!isUsedByPointer && isWithin(event, SLIDERS_AND_GRIDS)));

export function watchControlUse(): void {
  isUsedByPointer = false;
  const onPointerDown = (event: Event): void => {
    isUsedByPointer ||= isWithin(event, SLIDERS_AND_GRIDS);
  };
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    isUsedByPointer &&= !KEYBOARD_KEYS.test(key);
  };
  addEventListener('pointerdown', onPointerDown, true);
  // A presentation stops its remote's arrow keys at the window, so they do not count.
  document.addEventListener('keydown', onKeyDown, true);
}
