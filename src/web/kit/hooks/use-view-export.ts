import { useEffect, useRef } from 'react';
import { usePage } from './page.ts';
import type { SceneSnapshotFn } from './view-export.ts';

/** Registers the view's snapshot function for export and printing while the view is mounted. */
export function useViewExport(
  snapshot: SceneSnapshotFn,
  isReady: () => boolean = () => true,
  headline?: () => string,
): void {
  const { viewExports, store } = usePage();
  const latest = useRef({ snapshot, isReady, headline });
  latest.current = { snapshot, isReady, headline };
  useEffect(
    () =>
      viewExports.register({
        view: store.getState().tab,
        snapshot: (theme) => latest.current.snapshot(theme),
        isReady: () => latest.current.isReady(),
        headline: () => latest.current.headline?.(),
      }),
    [viewExports, store],
  );
}
