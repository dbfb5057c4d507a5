import { type KeyboardEvent, type MouseEvent, useLayoutEffect, useRef } from 'react';
import { cleanWord, DEFAULT_WORD, limitEdit, MAX_WORD_LENGTH } from '../../../text/word.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import styles from '../sandbox.module.css';

/** WebKit would replace the selection that the focus makes by a caret, when the button is released. */
function keepSelection({ currentTarget: input }: MouseEvent<HTMLInputElement>): void {
  if (document.activeElement === input) return;
  const select = (event: Event): void => {
    event.preventDefault();
    input.select();
  };
  input.addEventListener('mouseup', select, { once: true });
}

/** The field in which the reader types a word. Enter or Page Down calls `submit`. */
export function WordField({ submit }: { submit(): void }) {
  const { word } = useSandbox().playing;
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    const show = (value: string): void => {
      const input = field.current;
      // The default is only the placeholder, so that typing never adds to it.
      if (input && value !== cleanWord(input.value))
        input.value = value === DEFAULT_WORD ? '' : value;
    };
    show(word.getState());
    return word.subscribe(show);
  }, [word]);
  const save = (input: HTMLInputElement, isComposing: boolean): void => {
    const { text, caret } = limitEdit(input.value, input.selectionEnd ?? input.value.length);
    // An input method may need more letters than the characters that they become.
    if (!isComposing && text !== input.value) {
      input.value = text;
      input.setSelectionRange(caret, caret);
    }
    word.setState(cleanWord(input.value));
  };
  const submitByKey = (event: KeyboardEvent): void => {
    // The page repeats a key press once the rest of the app has loaded.
    if (!['Enter', 'PageDown'].includes(event.key) || !event.isTrusted) return;
    // The focus moves to a button, which the same key must not press.
    event.preventDefault();
    submit();
  };
  return (
    <label className={styles['word']}>
      <span>{`Your word (max\u00a0${MAX_WORD_LENGTH})`}</span>
      <input
        ref={field}
        placeholder={DEFAULT_WORD}
        title={`Up to ${MAX_WORD_LENGTH} characters`}
        dir="auto"
        translate="no"
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="none"
        enterKeyHint="go"
        data-own-keys=""
        onInput={({ currentTarget, nativeEvent }) => save(currentTarget, nativeEvent.isComposing)}
        onCompositionEnd={({ currentTarget }) => save(currentTarget, false)}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onMouseDown={keepSelection}
        onKeyDown={submitByKey}
      />
    </label>
  );
}
