import { formatNumber } from './format.ts';

/** Formats an amount of redo: `1.7 MB`, `553 MB`, `1 GB`. The unit never wraps. */
export function formatRedo(bytes: number): string {
  const [value, unit] = bytes < 999.5e6 ? [bytes / 1e6, 'MB'] : [bytes / 1e9, 'GB'];
  return `${formatNumber(value < 9.95 ? Math.round(value * 10) / 10 : Math.round(value))}\u00a0${unit}`;
}
