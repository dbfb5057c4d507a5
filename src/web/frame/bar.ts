import styles from './bar.module.css';
import { buttonClass } from './button-class.ts';

export const MAIN_BUTTON_ID = 'main-button';

export const focusMainButton = (): void => document.getElementById(MAIN_BUTTON_ID)?.focus();

/** Wraps the action of a control that the action removes. */
export const withFocusOnMain = (action: () => unknown) => (): void => {
  focusMainButton();
  action();
};

/** As an element's ref, gives the focus to the main button if it is inside when the element goes. */
export const passFocusToMain = (element: HTMLElement | null) => (): void => {
  if (element?.contains(document.activeElement)) focusMainButton();
};

/** A `side` button stands in the row above the main button. */
export const barButtonClass = (
  place: 'round' | 'main' | 'side' | 'exit',
  isFilled = false,
): string =>
  buttonClass(
    isFilled ? 'filled' : place === 'exit' ? 'plain' : 'line',
    styles['control'],
    styles[place],
  );
