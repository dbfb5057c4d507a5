/**
 * The Inspect panel shows the selected entity at the playhead, or a summary of the volume if
 * nothing is selected.
 *
 * `selection-inspector.tsx` shows the entity's header, quick actions and key figures, followed by
 * the Details, Statechart and Network tabs. `facts` builds the labeled values, and `chart` draws
 * statecharts. “Look inside” opens a machine in the picture, which shows its log and pages.
 */
import type { ReactNode } from 'react';
import { useAppState, useClusterView } from '../../kit/hooks/page.ts';
import styles from './inspector.module.css';
import { FoldedSelection, SelectionInspector } from './selection-inspector.tsx';
import { VolumeSummary } from './volume-summary.tsx';

/** Shows the state of the selected entity, or the volume summary. */
export function Inspector({ volumeControls }: { readonly volumeControls: ReactNode }) {
  const view = useClusterView();
  const selection = useAppState((state) => state.selection);
  // Views other than Cluster render their own figures and controls here. In table mode, only the
  // Lab view does.
  const hasViewPanel = useAppState(
    ({ tab, asTable }) => tab === 'lab' || (tab !== 'cluster' && !asTable),
  );
  const setViewPanel = useAppState((state) => state.setViewPanel);
  const tab = useAppState((state) => state.tab);
  if (!view) return null;
  if (hasViewPanel)
    return (
      <div key={tab} className={styles['inspector']}>
        {selection ? <FoldedSelection view={view} selection={selection} /> : null}
        <div ref={setViewPanel} className={styles['view-panel']} />
      </div>
    );
  if (!selection) return <VolumeSummary view={view}>{volumeControls}</VolumeSummary>;
  return <SelectionInspector view={view} selection={selection} />;
}
