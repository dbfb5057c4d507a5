import { isRepeatedClick } from '../../graphics/host/repeated-click.ts';

/**
 * Ignores the rest of a double click if its first click changed what `target` does. `readPurpose`
 * returns a value that stands for that, such as a button's untranslated label.
 */
export function guardDoubleClicks(target: EventTarget, readPurpose: () => string | boolean): void {
  let previous: string | boolean | undefined;
  let hasChanged = false;
  const guard = (event: Event & { readonly detail?: number }): void => {
    if (event.type === 'mousedown') {
      const purpose = readPurpose();
      hasChanged = purpose !== previous;
      previous = purpose;
    }
    if (!isRepeatedClick({ detail: event.detail ?? 0 }) || !hasChanged) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  for (const type of ['mousedown', 'click'])
    target.addEventListener(type, guard, { capture: true });
}
