/**
 * The stage is the workbench's main area. It shows the cluster diagram or one of the other views of
 * the run (see `../views`). The diagram (`cluster-view.tsx`) is a canvas with accessible buttons,
 * which `entity-targets.ts` places, `accessible-names.ts` names and `toolbar.ts` navigates. The
 * stage also hosts the legend and the bars that say what is followed.
 */
import { memo, useEffect, useState } from 'react';
import { isClusterDiagramVisible } from '../../../app/store/ui-state.ts';
import type { ViewTab } from '../../../app/store/views.ts';
import { useAppState } from '../../kit/hooks/page.ts';
import { tabPanelProps } from '../../kit/tabs.tsx';
import { ClusterDiagram } from '../views/cluster/cluster-view.tsx';
import { ViewContent } from '../views/view.tsx';
import { FollowedTransactionBar } from './followed-transaction-bar.tsx';
import { Legend } from './legend.tsx';
import styles from './stage.module.css';
import { SubjectBar } from './subject-bar.tsx';

export function ClusterStage() {
  // Building a view can be slow, so defer it and let the clicked tab highlight immediately.
  const selectedTab = useAppState((state) => state.tab);
  const tab = useValueAfterPaint(selectedTab);
  const legend = useAppState((state) => state.legend);
  const isDiagram = useAppState(({ asTable }) => isClusterDiagramVisible({ tab, asTable }));
  const txn = useAppState((state) => state.followedTxn);
  return (
    <div
      className={styles['stage']}
      {...tabPanelProps('views', tab)}
      aria-busy={tab !== selectedTab}
    >
      <CurrentView tab={tab} isDiagram={isDiagram} />
      {isDiagram ? <SubjectBar /> : null}
      {txn === null ? null : <FollowedTransactionBar key={txn} txn={txn} />}
      {legend ? <Legend /> : null}
    </div>
  );
}

/** Memoized because a view redraws on every render, which is wasted on a view that is closing. */
const CurrentView = memo(function View({ tab, isDiagram }: { tab: ViewTab; isDiagram: boolean }) {
  return isDiagram ? <ClusterDiagram /> : <ViewContent tab={tab} />;
});

/** The longest wait for a frame. A hidden page paints none. */
const MAX_WAIT_MS = 100;

/**
 * Returns `value`, but after a change keeps the previous value until the browser has painted.
 * React's `useDeferredValue` does not wait for a paint, so a slow render would still delay it.
 */
function useValueAfterPaint<T>(value: T): T {
  const [painted, setPainted] = useState(value);
  useEffect(() => {
    if (value === painted) return;
    const update = (): void => setPainted(value);
    let timer = setTimeout(update, MAX_WAIT_MS);
    // A frame callback runs just before the paint, so a task that it queues runs just after.
    const frame = requestAnimationFrame(() => {
      clearTimeout(timer);
      timer = setTimeout(update);
    });
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [value, painted]);
  return painted;
}
