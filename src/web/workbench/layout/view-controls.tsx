import { useMemo, useState } from 'react';
import { needsViewControls } from '../../../app/store/active-panel.ts';
import { hasActs } from '../../../scenario/run.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import inspectorStyles from '../inspector/inspector.module.css';
import { ProtectionGroupSelect } from '../views/frame/group-select.tsx';
import styles from './panels.module.css';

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
  // Compare's figures say which faults only Aurora had. Without them, its picture would be unfair.
  const isOpen = choices[key] ?? (hasSpace || isNeeded || tab === 'compare');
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
