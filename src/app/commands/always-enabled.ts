/** The `enabled` function for commands that are always available. */
export const alwaysEnabled = (): true => true;
