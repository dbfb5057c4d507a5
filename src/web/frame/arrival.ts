/** A visitor who opens a shared step has not seen the first screen, which says what the site is about. */
export const START_LINK_LABEL = 'Watch Amazon Aurora from the start';

let hasActed = false;
const recordInput = (): void => {
  hasActed = true;
};
for (const type of ['click', 'keydown'])
  addEventListener(type, recordInput, { capture: true, once: true });

/** True until the visitor's first input, so any step on screen came from a link. */
export const hasJustArrived = (): boolean => !hasActed;
