function findElement(selector: string): HTMLElement {
  const element = document.querySelector<HTMLElement>(selector);
  if (!element) throw new Error(`index.html has no element that matches "${selector}"`);
  return element;
}

export const root = findElement('#root');

/** The placeholder that is shown whenever a screen's code is still loading. */
export const poster = findElement('.poster');
