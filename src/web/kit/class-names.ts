/** Joins class names, skipping falsy values. */
export const classNames = (...names: readonly (string | false | null | undefined)[]): string =>
  names.filter(Boolean).join(' ');

/** The value of an attribute that is either present or absent. */
export const flag = (isOn: unknown): '' | undefined => (isOn ? '' : undefined);
