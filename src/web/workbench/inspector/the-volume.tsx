import { useState } from 'react';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { loadedLater } from '../kit/later.tsx';
import { volumeFacts } from './facts/facts-of-volume.ts';
import { Figures } from './facts/figures.tsx';
import styles from './inspector.module.css';

const MoreOfVolume = loadedLater(async () => (await import('./more-of-volume.tsx')).MoreOfVolume);

/** The whole volume in a few lines, until something is selected. */
export function TheVolume({ view }: { readonly view: ClusterView }) {
  const [open, setOpen] = useState(false);
  return (
    <div className={styles['inspector']}>
      <h2 className={styles['name']}>Cluster volume</h2>
      <Figures facts={volumeFacts(view)} />
      <details
        className={styles['more']}
        onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      >
        <summary>More</summary>
        {open ? <MoreOfVolume view={view} /> : null}
      </details>
    </div>
  );
}
