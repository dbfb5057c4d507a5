import { useAppState, useClusterView } from '../hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import styles from './inspector.module.css';
import { VolumeSummary } from './volume-summary.tsx';

const LazySelectionInspector = lazyComponent(
  async () => (await import('./selection-inspector.tsx')).SelectionInspector,
  VolumeSummary,
);

/** Everything known of what is selected at this moment; its code comes with the first selection. */
export function Inspector() {
  const view = useClusterView();
  const selection = useAppState((state) => state.selection);
  // A view puts its own figures and tools here; of its tables only the laboratory's have any.
  const hasViewPanel = useAppState(
    ({ tab, asTable }) => tab === 'lab' || (tab !== 'cluster' && !asTable),
  );
  const setViewPanel = useAppState((state) => state.setViewPanel);
  const isSelectionStale = useAppState((state) => state.selectionBeforeLab === state.selection);
  if (!view) return null;
  if (hasViewPanel && (!selection || isSelectionStale))
    return <div ref={setViewPanel} className={styles['inspector']} />;
  if (!selection) return <VolumeSummary view={view} />;
  return (
    <LazySelectionInspector view={view} selection={selection}>
      {hasViewPanel ? <div ref={setViewPanel} className={styles['view-panel']} /> : null}
    </LazySelectionInspector>
  );
}
