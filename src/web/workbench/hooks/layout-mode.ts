import { breakpoints } from '../../../graphics/scene/theme/tokens.ts';

/**
 * How the regions stand: the panel beside the picture, the panel over it, or a phone on its side,
 * where height is what there is least of. A page zoomed to 200 % is small in both directions and
 * counts as the last.
 */
export type LayoutMode = 'wide' | 'narrow' | 'short';

/** The media queries that decide, as they are asked. */
export const LAYOUT_MEDIA_QUERIES = {
  short: '(max-height: 499px) and (min-width: 480px)',
  wide: `(min-width: ${breakpoints.md}px)`,
} as const;

export function layoutModeFor(
  matches: Readonly<Record<keyof typeof LAYOUT_MEDIA_QUERIES, boolean>>,
): LayoutMode {
  if (matches.short) return 'short';
  return matches.wide ? 'wide' : 'narrow';
}
