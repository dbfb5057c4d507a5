import { createButton, createElement } from './dom.ts';
import styles from './picture.module.css';

/** Creates the alert that replaces a picture that could not be drawn. */
export function createRenderErrorAlert(onRetry: () => void): HTMLElement {
  const notice = createElement(
    'div',
    styles['error'],
    createElement(
      'p',
      undefined,
      'This frame could not be drawn because of a bug in Redoscope. The simulation is not affected.',
    ),
    createButton('link', onRetry, 'Try again'),
  );
  notice.role = 'alert';
  return notice;
}
