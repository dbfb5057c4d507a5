import type { AppServices } from '../../app/app.ts';
import { ClusterPicture, type FirstPicture } from './painting/cluster-picture.ts';
import { skeleton } from './skeleton.ts';

const holds = (query: string): boolean => matchMedia(query).matches;

/**
 * Puts the page's skeleton into `root` and the running cluster into it, where the page will have it.
 * A page that was opened by a link waits for what the link says instead.
 */
export function firstPicture(root: HTMLElement, app: AppServices): FirstPicture {
  const { page, canvasHost } = skeleton(app.store.getState().settings);
  root.replaceChildren(page);
  let picture: ClusterPicture | null = null;
  let isTaken = false;
  // In a task of its own: starting the engine is long enough.
  requestAnimationFrame(() => {
    if (!isTaken && !opensLink()) picture = shown(canvasHost, app);
  });
  return {
    take: () => {
      const taken = picture;
      [picture, isTaken] = [null, true];
      return taken;
    },
  };
}

const opensLink = (): boolean => location.hash.length > 1;

function shown(container: HTMLElement, app: AppServices): ClusterPicture {
  const picture = new ClusterPicture(container, app.player);
  const { focusGroup, settings } = app.store.getState();
  picture.setDisplayOptions({
    selection: null,
    hover: null,
    followedTxn: null,
    awaited: null,
    focusGroup,
    reducedMotion: app.reducedMotion(),
    moreContrast: holds('(prefers-contrast: more)'),
    labels: settings.labels,
  });
  const options = { coarsePointer: holds('(pointer: coarse)'), focusGroup };
  picture.place(picture.layoutIn(picture.host.viewport, options));
  performance.mark('redoscope:first-picture');
  return picture;
}
