import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { createElement } from '../../../graphics/host/dom.ts';
import { cleanWord, DEFAULT_WORD, limitEdit, MAX_WORD_LENGTH } from '../../../text/word.ts';
import styles from '../sandbox.module.css';

/** The default is only the placeholder, so that typing never adds to it. */
const fieldText = (word: string): string => (word === DEFAULT_WORD ? '' : word);

/** Creates the field in which the reader types a word. Enter or Page Down calls `submit`. */
export function createWordField(word: PlayerHandle['word'], submit: () => void): HTMLElement {
  const input = Object.assign(createElement('input', undefined), {
    value: fieldText(word.getState()),
    placeholder: DEFAULT_WORD,
    title: `Up to ${MAX_WORD_LENGTH} characters`,
    dir: 'auto',
    translate: false,
    spellcheck: false,
    autocomplete: 'off',
    autocapitalize: 'none',
    enterKeyHint: 'go',
  });
  input.dataset['ownKeys'] = '';
  const save = (isComposing: boolean): void => {
    const { text, caret } = limitEdit(input.value, input.selectionEnd ?? input.value.length);
    // An input method may need more letters than the characters that they become.
    if (!isComposing && text !== input.value) {
      input.value = text;
      input.setSelectionRange(caret, caret);
    }
    word.setState(cleanWord(input.value));
  };
  input.addEventListener('input', (event) =>
    save(event instanceof InputEvent && event.isComposing),
  );
  input.addEventListener('compositionend', () => save(false));
  input.addEventListener('focus', () => input.select());
  input.addEventListener('mousedown', () => {
    if (document.activeElement === input) return;
    // WebKit would replace that selection by a caret when the button is released.
    const keepSelection = (event: Event): void => {
      event.preventDefault();
      input.select();
    };
    input.addEventListener('mouseup', keepSelection, { once: true });
  });
  input.addEventListener('keydown', (event) => {
    // The page repeats a key press once the rest of the app has loaded.
    if (!['Enter', 'PageDown'].includes(event.key) || !event.isTrusted) return;
    // The focus moves to a button, which the same key must not press.
    event.preventDefault();
    submit();
  });
  word.subscribe((value) => {
    if (value !== cleanWord(input.value)) input.value = fieldText(value);
  });
  const hint = createElement('span', undefined, `Your word (max\u00a0${MAX_WORD_LENGTH})`);
  return createElement('label', styles['word'], hint, input);
}
