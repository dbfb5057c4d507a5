import { useMediaQuery } from '../../kit/hooks/use-media.ts';

/**
 * The frame's arrangement, with the breakpoints of `grid.module.css`. 'wide' has a column beside the
 * picture, and 'narrow' has everything below it. 'short' has the column but little height, as on a
 * phone in landscape or a page zoomed to 200%.
 */
export function useLayoutMode(): 'wide' | 'narrow' | 'short' {
  const hasColumn = useMediaQuery('(min-width: 600px) and (orientation: landscape)');
  const isShort = useMediaQuery('(height < 32.5em)');
  if (!hasColumn) return 'narrow';
  return isShort ? 'short' : 'wide';
}
