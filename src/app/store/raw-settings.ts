/** Where `localStorage` has the settings. */
export const SETTINGS_STORAGE_KEY = 'redoscope:settings';

/**
 * The settings as they were stored, unchecked: for whoever needs one or two of them before the first picture. Who has
 * none, or a browser that keeps none, comes for the first time.
 */
export function readRawSettings(getStorage: () => Pick<Storage, 'getItem'> | null): {
  readonly simple?: unknown;
  readonly motion?: unknown;
} {
  try {
    const text = getStorage()?.getItem(SETTINGS_STORAGE_KEY);
    if (text) return { ...JSON.parse(text) };
  } catch {
    // Private windows refuse, and what was stored may be damaged.
  }
  return { simple: true };
}
