import { useEffect, useMemo, useState } from 'react';
import { activePanel, needsViewControls } from '../../../app/store/active-panel.ts';
import { hasActs } from '../../../scenario/run.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import inspectorStyles from '../inspector/inspector.module.css';
import { ProtectionGroupSelect } from '../views/frame/group-select.tsx';
import styles from './panels.module.css';

/** A race starts without a change of view, so Compare's figures fold at the first action, unless they are in use. */
function useOpenInCompare(): boolean {
  const { player } = usePage();
  const panel = useAppState((state) => (state.tab === 'compare' ? state.viewPanel : null));
  const [used, setUsed] = useState<typeof panel>(null);
  useEffect(() => {
    const listening = new AbortController();
    // React sends a portal's events to the view. Safari does not focus a clicked button.
    for (const type of ['focusin', 'pointerdown'])
      panel?.addEventListener(type, () => setUsed(panel), { signal: listening.signal });
    return () => listening.abort();
  }, [panel]);
  const mayFold = useAppState((state) => {
    const run = player.run();
    const { deployment, application } = run.scenario.config;
    // The two clusters and the list name the faults that only Aurora had, but not such settings.
    const isFair =
      state.viewCaption?.lead && activePanel(state) === 'account' && !deployment && !application;
    return !!isFair && hasActs(run);
  });
  return !mayFold || (panel !== null && used === panel);
}

/** The view's own figures and controls, below “What happened”. They start folded if the list needs the space. */
export function ViewControls() {
  const { player, store } = usePage();
  const tab = useAppState((state) => state.tab);
  const isTable = useAppState((state) => state.asTable) && tab !== 'lab';
  const isNeeded = useAppState(needsViewControls);
  // biome-ignore lint/correctness/useExhaustiveDependencies: an action must not fold away the button that caused it.
  const hasSpace = useMemo(() => !hasActs(player.run()), [player, tab]);
  const [choices, setChoices] = useState<Readonly<Record<string, boolean>>>({});
  const key = `${tab} ${isNeeded}`;
  const isOpenInCompare = useOpenInCompare();
  const isOpen = choices[key] ?? (tab === 'compare' ? isOpenInCompare : hasSpace || isNeeded);
  // Of the tables, only Space-time's needs a control that it does not have itself.
  if (tab === 'cluster' || (isTable && tab !== 'spacetime')) return null;
  if (isTable)
    return (
      <div className={styles['controls']}>
        <ProtectionGroupSelect />
      </div>
    );
  return (
    <div key={tab} className={styles['controls']} data-open={isOpen || undefined}>
      <details
        className={inspectorStyles['more']}
        open={isOpen}
        onToggle={({ currentTarget: { open } }) => {
          if (open !== isOpen) setChoices({ ...choices, [key]: open });
        }}
      >
        <summary>Figures and controls</summary>
        {isOpen ? (
          <div ref={store.getState().setViewPanel} className={inspectorStyles['view-panel']} />
        ) : null}
      </details>
    </div>
  );
}
