import type { AppServices } from '../../app/app.ts';
import { ClusterPicture, type PrerenderedPicture } from './painting/cluster-picture.ts';
import { createPageSkeleton } from './skeleton.ts';

const matchesMedia = (query: string): boolean => matchMedia(query).matches;

/**
 * Renders the page skeleton into `root` and draws the running cluster where the finished page will
 * show it. If the URL has a fragment, drawing is skipped until the linked run has loaded.
 */
export function showFirstPicture(root: HTMLElement, app: AppServices): PrerenderedPicture {
  const { page, canvasHost } = createPageSkeleton(app.store.getState().settings);
  root.replaceChildren(page);
  let picture: ClusterPicture | null = null;
  let isTaken = false;
  // Draw in a later task, because the current task is already slow from starting the engine.
  requestAnimationFrame(() => {
    if (!isTaken && !hasLinkFragment()) picture = createClusterPicture(canvasHost, app);
  });
  return {
    take: () => {
      const taken = picture;
      [picture, isTaken] = [null, true];
      return taken;
    },
  };
}

const hasLinkFragment = (): boolean => location.hash.length > 1;

function createClusterPicture(container: HTMLElement, app: AppServices): ClusterPicture {
  const picture = new ClusterPicture(container, app.player);
  const { focusGroup, settings } = app.store.getState();
  picture.setDisplayOptions({
    selection: null,
    hover: null,
    followedTxn: null,
    awaited: null,
    focusGroup,
    reducedMotion: app.reducedMotion(),
    moreContrast: matchesMedia('(prefers-contrast: more)'),
    labels: settings.labels,
  });
  const options = { coarsePointer: matchesMedia('(pointer: coarse)'), focusGroup };
  picture.setLayout(picture.computeLayout(picture.host.viewport, options));
  performance.mark('redoscope:first-picture');
  return picture;
}
