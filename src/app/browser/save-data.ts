/**
 * True if the user has asked the browser to reduce data usage (Save-Data). The app must then
 * download only what the user requests, so check this before any prefetch.
 */
export const isSaveDataOn = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;
