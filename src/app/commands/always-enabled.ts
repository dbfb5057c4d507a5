/** For commands that can always be done. */
export const alwaysEnabled = (): true => true;
