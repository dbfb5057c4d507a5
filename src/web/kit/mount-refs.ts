/** Refs that act on an element when it mounts. */

export const focusOnMount = (element: HTMLElement | null): void => element?.focus();

/** Newer browsers' `scrollIntoView` returns a promise, which React would treat as a cleanup function. */
export const revealOnMount = (element: HTMLElement | null): void =>
  void element?.scrollIntoView({ block: 'nearest' });
