import { useDeferredValue } from 'react';
import { isClusterDiagramVisible } from '../../../app/store/look.ts';
import { useApp } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';
import { ActionMenu } from './action-menu-loader.tsx';
import { ClusterView } from './cluster-view.tsx';
import styles from './stage.module.css';

const View = loadedLater(
  async () => (await import('../views/view.tsx')).View,
  () => <div className={styles['view']} aria-busy />,
);
const FollowWrite = loadedLater(async () => (await import('./follow-write.tsx')).FollowWrite);
const Legend = loadedLater(async () => (await import('./legend.tsx')).Legend);

/** The picture: of the cluster, drawn and pressable, or another view of the run. */
export function ClusterStage() {
  // The tab pressed lights up at once; a view takes longer to build than an eye waits.
  const pressed = useApp((state) => state.tab);
  const tab = useDeferredValue(pressed);
  const asTable = useApp((state) => state.asTable);
  const legend = useApp((state) => state.legend);
  return (
    <div
      className={styles['stage']}
      role="tabpanel"
      id={`views-${tab}-panel`}
      aria-labelledby={`views-${tab}-tab`}
      aria-busy={tab !== pressed}
    >
      {isClusterDiagramVisible({ tab, asTable }) ? <ClusterView /> : <View tab={tab} />}
      <Following />
      {legend ? <Legend /> : null}
      <ActionMenu />
    </div>
  );
}

function Following() {
  const txn = useApp((state) => state.followedTxn);
  return txn === null ? null : <FollowWrite key={txn} txn={txn} />;
}
