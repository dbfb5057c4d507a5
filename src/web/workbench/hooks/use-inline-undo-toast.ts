import type { Toast } from '../../../app/store/app-store.ts';
import { useAppState } from './page.ts';
import { useLayoutMode } from './use-layout-mode.ts';
import { useMediaQuery } from './use-media.ts';
import { useOpenPanel } from './use-panel.ts';

/**
 * What somebody just did and can take back: the workbench says it with the sentence below the picture, and nowhere
 * else. Null where that is out of sight, and while there is nothing to take back.
 */
export function useInlineUndoToast(): Toast | null {
  const isPhone = useLayoutMode() === 'narrow';
  const isShort = useMediaQuery('(max-height: 699px)');
  const isCovered = useOpenPanel() !== null && isPhone && isShort;
  return useAppState(({ isLanding, linkProblem, toasts }) => {
    if (isLanding || linkProblem || isCovered) return null;
    return toasts.findLast(({ action, details }) => action === 'undo' && !details.length) ?? null;
  });
}
