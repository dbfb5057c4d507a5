import { activePanel } from '../../app/store/settings.ts';
import type { UserSettings } from '../../app/store/storage.ts';
import headerStyles from './header/header.module.css';
import { LAYOUT_MEDIA_QUERIES, layoutModeFor } from './hooks/layout-mode.ts';
import frameStyles from './layout/frame.module.css';
import panelStyles from './layout/panels.module.css';
import clusterStyles from './stage/cluster-view.module.css';
import stageStyles from './stage/stage.module.css';

export interface PageSkeleton {
  readonly page: HTMLElement;
  /** The container for the cluster canvas. */
  readonly canvasHost: HTMLElement;
}

function createDiv(className: string | undefined, ...children: HTMLElement[]): HTMLElement {
  const element = document.createElement('div');
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/**
 * Creates the page's empty regions with the same style sheets that the React components use, so the
 * layout does not shift when React takes over.
 */
export function createPageSkeleton(settings: UserSettings): PageSkeleton {
  const arrangement = layoutModeFor({
    short: matchMedia(LAYOUT_MEDIA_QUERIES.short).matches,
    wide: matchMedia(LAYOUT_MEDIA_QUERIES.wide).matches,
  });
  const canvasHost = createDiv(clusterStyles['viewport']);
  const panels = createDiv(panelStyles['panels']);
  const page = createDiv(
    frameStyles['frame'],
    createDiv(headerStyles['header']),
    createDiv(frameStyles['stage'], createDiv(stageStyles['stage'], canvasHost)),
    createDiv(frameStyles['caption']),
    panels,
    createDiv(frameStyles['playback']),
  );
  page.dataset['arrangement'] = arrangement;
  page.dataset['tab'] = 'cluster';
  const isPhone = arrangement === 'narrow';
  const open = activePanel({ panel: undefined, settings });
  if (isPhone) panels.dataset['phone'] = 'true';
  else if (open && arrangement !== 'short') page.dataset['panel'] = open;
  page.style.setProperty('--panel-share', `${settings.panel.size}vw`);
  return { page, canvasHost };
}
