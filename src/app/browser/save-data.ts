/**
 * True if the user has asked the browser to reduce data usage (Save-Data). The app must then
 * download only what the user requests, so check this before any prefetch.
 */
export const isSaveDataOn = (): boolean =>
  (globalThis as { navigator?: { connection?: { saveData?: boolean } } }).navigator?.connection
    ?.saveData === true;
