/** State names are part of the API, so those that differ from the labels on the stage are translated for display. */
const LABELS: Readonly<Record<string, string>> = { isolated: 'partitioned', lost: 'destroyed' };

/** A state's name as it is displayed: `catchingUp` is "catching up". */
export const stateLabel = (name: string): string =>
  LABELS[name] ?? name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
