import type { Toast } from '../../../app/store/app-store.ts';
import { useApp } from './page.ts';
import { useArrangement } from './use-arrangement.ts';
import { useMedia } from './use-media.ts';
import { usePanel } from './use-panel.ts';

/**
 * What somebody just did and can take back: the workbench says it with the sentence below the picture, and nowhere
 * else. Null where that is out of sight, and while there is nothing to take back.
 */
export function useDoneBelow(): Toast | null {
  const isPhone = useArrangement() === 'narrow';
  const isLow = useMedia('(max-height: 699px)');
  const isCovered = usePanel() !== null && isPhone && isLow;
  return useApp(({ isLanding, linkProblem, toasts }) => {
    if (isLanding || linkProblem || isCovered) return null;
    return toasts.findLast(({ action, details }) => action === 'undo' && !details.length) ?? null;
  });
}
