import type { Toast } from '../../../app/store/app-store.ts';
import { useAppState } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { useLayoutMode } from './use-layout-mode.ts';
import { useOpenPanel } from './use-panel.ts';

/**
 * Returns the latest toast that offers Undo, which the workbench shows in the caption bar instead
 * of with the other toasts. Returns null if there is no such toast or the caption bar is not
 * visible.
 */
export function useInlineUndoToast(): Toast | null {
  const isPhone = useLayoutMode() === 'narrow';
  const isShort = useMediaQuery('(max-height: 699px)');
  const isCovered = useOpenPanel() !== null && isPhone && isShort;
  return useAppState(({ isSimpleView, linkProblem, toasts }) => {
    if (isSimpleView || linkProblem || isCovered) return null;
    return toasts.findLast(({ action, details }) => action === 'undo' && !details.length) ?? null;
  });
}
