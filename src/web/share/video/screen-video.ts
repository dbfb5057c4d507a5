import type { AppServices } from '../../../app/app.ts';
import { followsOwnStatement } from '../../../app/store/own-statement-choice.ts';
import type { ScreenRoute } from '../../../app/url/current-route.ts';
import { showsSandbox } from '../outputs/coverage.ts';
import type { OffscreenPlayer } from './offscreen-player.ts';
import type { VideoSpec } from './video-renderer.ts';
import { listVideoSteps, type VideoStep } from './video-steps.ts';

/**
 * Returns the video options that match the screen: the sandbox, or the Cluster view with its
 * current selection.
 */
export function currentViewOptions({
  store,
}: AppServices): Pick<VideoSpec, 'hidesTools' | 'displayOptions'> {
  const { hidesTools, selection, followedTxn, focusPinned, focusGroup, opened, settings } =
    store.getState();
  const { labels } = settings;
  return {
    hidesTools,
    displayOptions: {
      selection,
      followedTxn,
      followsOwn: followsOwnStatement(store.getState()),
      opened,
      labels,
      focusGroup: focusPinned ? focusGroup : null,
    },
  };
}

/** Returns the steps of the request on screen, or none if the user is not stepping. */
export async function currentVideoSteps(
  route: ScreenRoute,
  offscreen: OffscreenPlayer,
): Promise<readonly VideoStep[]> {
  if (route.kind !== 'run' || !showsSandbox(route) || !route.step || !route.at) return [];
  return listVideoSteps(offscreen, { selection: route.step, at: route.at });
}
