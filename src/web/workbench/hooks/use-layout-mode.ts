import { useMediaQuery } from '../../kit/hooks/use-media.ts';

/**
 * The arrangement of the page's regions: 'wide' has the panel beside the diagram, 'narrow' has it
 * in a bottom sheet, and 'short' is for a phone in landscape, where height is scarce. A page zoomed
 * to 200% is small in both dimensions and counts as 'short'. At 400% it is 'narrow', and scrolls.
 */
export function useLayoutMode(): 'wide' | 'narrow' | 'short' {
  const isShort = useMediaQuery('(max-height: 499px) and (min-width: 600px)');
  const isWide = useMediaQuery('(min-width: 768px)');
  if (isShort) return 'short';
  return isWide ? 'wide' : 'narrow';
}
