/**
 * The first version of each browser that supports CSS `light-dark()`. Targeting older ones would
 * emit a slower fallback.
 */
export const BROWSER_TARGETS = ['chrome123', 'firefox120', 'safari17.5'];
