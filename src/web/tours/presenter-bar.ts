import { createElement } from '../../graphics/host/dom.ts';
import styles from './tour-bar.module.css';
import { createTourLink } from './tour-bar.ts';

export function createPresentButton(present: () => void): HTMLButtonElement {
  const button = createTourLink('Present', present);
  button.dataset['present'] = '';
  return button;
}

export function createExitButton(exit: () => void): HTMLButtonElement {
  const button = createTourLink('Exit presentation', exit);
  button.ariaKeyShortcuts = 'Escape';
  return button;
}

/** Presentation mode hides a lesson's buttons. Outside a tour, this bar stands in for a remote. */
export function createPresenterBar(move: (direction: 1 | -1) => void, exit: () => void) {
  const bar = createElement(
    'section',
    styles['presenter'],
    createTourLink('Back', () => move(-1)),
    createTourLink('Forward', () => move(1)),
    createExitButton(exit),
  );
  return Object.assign(bar, { id: 'presenter', ariaLabel: 'Presentation' });
}
