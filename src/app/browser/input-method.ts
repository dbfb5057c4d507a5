/** The `keyCode` of a key press that an input method has consumed. */
const INPUT_METHOD_KEY_CODE = 229;

/**
 * True if the key press belongs to an input method, such as one for Japanese. Safari ends the
 * composition before it sends the confirming Enter, so only `keyCode` identifies that key press.
 */
const isInputMethodKey = ({ isComposing, keyCode }: KeyboardEvent): boolean =>
  isComposing || keyCode === INPUT_METHOD_KEY_CODE;

const ENTER_KEY_CODE = 13;
/** The scripts whose input methods take Enter to confirm a conversion. */
const CONVERTED_SCRIPT = /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}\p{sc=Bopo}]/u;

/** Android's keyboards compose every word, and can send their Go key before the word has ended. */
const isGoKey = ({ keyCode }: KeyboardEvent, composedText: string): boolean =>
  keyCode === ENTER_KEY_CODE &&
  navigator.userAgent.includes('Android') &&
  !CONVERTED_SCRIPT.test(composedText);

/**
 * Hides an input method's key presses from every key handler, including those of libraries. Call it
 * before any other `keydown` listener is added.
 */
export function ignoreInputMethodKeys(): void {
  let composedText = '';
  const onCompose = ({ data }: CompositionEvent): void => {
    composedText = data;
  };
  addEventListener('compositionupdate', onCompose, true);
  addEventListener(
    'keydown',
    (event) => {
      if (isInputMethodKey(event) && !isGoKey(event, composedText))
        event.stopImmediatePropagation();
    },
    true,
  );
}
