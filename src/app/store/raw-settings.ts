/** The `localStorage` key for the settings. */
export const SETTINGS_STORAGE_KEY = 'redoscope:settings';

/**
 * Returns the stored settings without validation, for code that needs a field or two before the
 * first render. If nothing is stored or storage is unavailable, returns the first-visit default,
 * which selects the sandbox.
 */
export function readRawSettings(getStorage: () => Pick<Storage, 'getItem'> | null): {
  readonly simple?: unknown;
  readonly motion?: unknown;
} {
  try {
    const text = getStorage()?.getItem(SETTINGS_STORAGE_KEY);
    if (text) return { ...JSON.parse(text) };
  } catch {
    // Storage can throw in private browsing, and the stored JSON may be corrupt.
  }
  return { simple: true };
}
