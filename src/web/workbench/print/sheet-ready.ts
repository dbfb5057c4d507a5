let settle = (_isMounted: boolean): void => {};

/** Comes true when printing prints the sheet; false when what makes it could not be shown. */
export const printSheetReady = new Promise<boolean>((resolve) => {
  settle = resolve;
});

/** Told by whoever shows the sheet: the first word counts. */
export const resolvePrintSheetReady = (isMounted: boolean): void => settle(isMounted);
