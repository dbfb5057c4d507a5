/**
 * The views of a run other than the cluster diagram: log, spacetime, metrics, compare and
 * lab. Each has its own folder and loads on demand. Every view has a picture and an equivalent
 * data table. The `frame` folder holds the parts that the views share, such as the canvas and the
 * side panel.
 */

import { type ComponentType, useEffect } from 'react';
import { whenIdle } from '../../../app/browser/browser.ts';
import type { ViewTab } from '../../../app/store/views.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { RegionErrorBoundary } from '../../kit/region-boundary.tsx';
import { ClusterTable } from './cluster/cluster-table.tsx';
import { ViewPlaceholder } from './frame/view-placeholder.tsx';
import styles from './view.module.css';
import { VIEW_MODULES } from './view-modules.ts';

interface ViewModule {
  readonly components: { readonly Picture: ComponentType; readonly Table: ComponentType };
}

const lazyView = (load: () => Promise<ViewModule>) =>
  lazyComponent<{ readonly asTable: boolean }>(async () => {
    const { Picture, Table } = (await load()).components;
    return ({ asTable }) => (asTable ? <Table /> : <Picture />);
  }, ViewPlaceholder);

const LAZY_VIEWS = {
  log: lazyView(VIEW_MODULES.log),
  spacetime: lazyView(VIEW_MODULES.spacetime),
  metrics: lazyView(VIEW_MODULES.metrics),
  compare: lazyView(VIEW_MODULES.compare),
  lab: lazyView(VIEW_MODULES.lab),
} as const;

/** React would start to load the view's code only after rendering the newly selected tab. */
export function prefetchView(tab: ViewTab): void {
  if (tab !== 'cluster') void LAZY_VIEWS[tab].preload();
}

/** Loads one view in each idle period. Returns a function that cancels the remaining loads. */
export function preloadViewsWhenIdle(): () => void {
  let isCanceled = false;
  const preloadAll = async (): Promise<void> => {
    for (const view of Object.values(LAZY_VIEWS)) {
      await new Promise<void>((resolve) => whenIdle(resolve));
      // A browser may remember a failed import, so do not try while offline.
      if (isCanceled || !navigator.onLine) return;
      await view.preload();
    }
  };
  void preloadAll();
  return () => {
    isCanceled = true;
  };
}

export function ViewContent({ tab }: { readonly tab: ViewTab }) {
  const { api } = usePage();
  const asTable = useAppState((state) => state.asTable);
  // A link can open this view directly, without ever mounting the cluster diagram that normally
  // signals readiness.
  useEffect(() => api.setReady(), [api]);
  // The stage renders the cluster's picture itself.
  const View = tab === 'cluster' ? ClusterTable : LAZY_VIEWS[tab];
  return (
    <div className={styles['view']} key={`${tab} ${asTable}`}>
      <RegionErrorBoundary name="View">
        <View asTable={asTable} />
      </RegionErrorBoundary>
    </div>
  );
}
