import type { AppServices } from '../../app/app.ts';
import { ClusterPicture, type PrerenderedPicture } from './painting/cluster-picture.ts';
import { createPageSkeleton } from './skeleton.ts';

const matchesMedia = (query: string): boolean => matchMedia(query).matches;

/**
 * Puts the page's skeleton into `root` and the running cluster into it, where the page will have it.
 * A page that was opened by a link waits for what the link says instead.
 */
export function showFirstPicture(root: HTMLElement, app: AppServices): PrerenderedPicture {
  const { page, canvasHost } = createPageSkeleton(app.store.getState().settings);
  root.replaceChildren(page);
  let picture: ClusterPicture | null = null;
  let isTaken = false;
  // In a task of its own: starting the engine is long enough.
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
