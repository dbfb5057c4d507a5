import { button, element } from './dom.ts';
import styles from './picture.module.css';

/** Stands in place of a picture that could not be drawn. */
export function faultNote(again: () => void): HTMLElement {
  const note = element(
    'div',
    styles['fault'],
    element(
      'p',
      undefined,
      'This frame could not be drawn because of a bug in Redoscope. The simulation is not affected.',
    ),
    button(undefined, again, 'Try again'),
  );
  note.role = 'alert';
  return note;
}
