import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { LAYOUT_MEDIA_QUERIES, type LayoutMode, layoutModeFor } from './layout-mode.ts';

export function useLayoutMode(): LayoutMode {
  const short = useMediaQuery(LAYOUT_MEDIA_QUERIES.short);
  const wide = useMediaQuery(LAYOUT_MEDIA_QUERIES.wide);
  return layoutModeFor({ short, wide });
}
