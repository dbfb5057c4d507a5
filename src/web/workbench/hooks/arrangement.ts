import { breakpoints } from '../../../graphics/scene/theme/tokens.ts';

/**
 * How the regions stand: the panel beside the picture, the panel over it, or a phone on its side,
 * where height is what there is least of. A page zoomed to 200 % is small in both directions and
 * counts as the last.
 */
export type Arrangement = 'wide' | 'narrow' | 'short';

/** The media queries that decide, as they are asked. */
export const QUERIES = {
  short: '(max-height: 499px) and (min-width: 480px)',
  wide: `(min-width: ${breakpoints.md}px)`,
} as const;

export function arrangementFor(
  holds: Readonly<Record<keyof typeof QUERIES, boolean>>,
): Arrangement {
  if (holds.short) return 'short';
  return holds.wide ? 'wide' : 'narrow';
}
