/**
 * Display labels for states whose names differ from the terms on screen. The names are part of the
 * public API, so they cannot change.
 */
const LABELS: Readonly<Record<string, string>> = { isolated: 'partitioned', lost: 'destroyed' };

/** Returns a state's display label. For example, `catchingUp` becomes "catching up". */
export const stateLabel = (name: string): string =>
  LABELS[name] ?? name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
