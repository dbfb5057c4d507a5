let settle = (_isMounted: boolean): void => {};

/**
 * Resolves to true once `PrintSheet` is listening for print events, or to false if it failed to
 * load or render.
 */
export const printSheetReady = new Promise<boolean>((resolve) => {
  settle = resolve;
});

/** Resolves `printSheetReady`. Only the first call has an effect. */
export const resolvePrintSheetReady = (isMounted: boolean): void => settle(isMounted);
