/**
 * A frame without `allow-forms` never fires `submit`. Our forms only run scripts, so the app fires
 * that event itself, in a frame or not.
 */

const SUBMIT_BUTTON = 'button[type=submit]';
const TEXT_FIELD = 'input:not([type=checkbox], [type=radio], [type=range], [type=file])';

function submit(cause: Event, form: HTMLFormElement): void {
  if (cause.defaultPrevented) return;
  cause.preventDefault();
  if (form.reportValidity())
    form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }));
}

function onClick(event: MouseEvent): void {
  const button = event.target instanceof Element ? event.target.closest(SUBMIT_BUTTON) : null;
  if (button instanceof HTMLButtonElement && button.form) submit(event, button.form);
}

function onKeyDown(event: KeyboardEvent): void {
  const { key, target } = event;
  if (key !== 'Enter' || !(target instanceof HTMLInputElement) || !target.matches(TEXT_FIELD))
    return;
  // If the form has a submit button, the browser turns Enter into a click on it.
  if (target.form && !target.form.querySelector(SUBMIT_BUTTON)) submit(event, target.form);
}

/** Makes every form work by its button and by Enter. Further calls do nothing. */
export function submitFormsByScript(): void {
  addEventListener('click', onClick);
  addEventListener('keydown', onKeyDown);
}
