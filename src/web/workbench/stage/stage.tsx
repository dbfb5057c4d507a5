import { useDeferredValue } from 'react';
import { isClusterDiagramVisible } from '../../../app/store/ui-state.ts';
import { useAppState } from '../hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { ActionMenu } from './action-menu-loader.tsx';
import { ClusterView } from './cluster-view.tsx';
import styles from './stage.module.css';

const ViewContent = lazyComponent(
  async () => (await import('../views/view.tsx')).ViewContent,
  () => <div className={styles['view']} aria-busy />,
);
const FollowedTransactionBar = lazyComponent(
  async () => (await import('./followed-transaction-bar.tsx')).FollowedTransactionBar,
);
const Legend = lazyComponent(async () => (await import('./legend.tsx')).Legend);

/** The picture: of the cluster, drawn and pressable, or another view of the run. */
export function ClusterStage() {
  // The tab pressed lights up at once; a view takes longer to build than an eye waits.
  const selectedTab = useAppState((state) => state.tab);
  const tab = useDeferredValue(selectedTab);
  const asTable = useAppState((state) => state.asTable);
  const legend = useAppState((state) => state.legend);
  return (
    <div
      className={styles['stage']}
      role="tabpanel"
      id={`views-${tab}-panel`}
      aria-labelledby={`views-${tab}-tab`}
      aria-busy={tab !== selectedTab}
    >
      {isClusterDiagramVisible({ tab, asTable }) ? <ClusterView /> : <ViewContent tab={tab} />}
      <FollowedTransactionSlot />
      {legend ? <Legend /> : null}
      <ActionMenu />
    </div>
  );
}

function FollowedTransactionSlot() {
  const txn = useAppState((state) => state.followedTxn);
  return txn === null ? null : <FollowedTransactionBar key={txn} txn={txn} />;
}
