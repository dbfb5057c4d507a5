/** The first of each to know `light-dark()`, which older ones get as a slower imitation. */
export const BROWSER_TARGETS = ['chrome123', 'firefox120', 'safari17.5'];
