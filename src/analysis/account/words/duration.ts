import { spellCount } from '../../../text/format.ts';

/** Formats a number of repeats above one. */
export const formatTimes = (count: number): string =>
  count === 2 ? 'twice' : spellCount(count, 'time');
