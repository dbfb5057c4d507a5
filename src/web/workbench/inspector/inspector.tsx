import { useApp, useView } from '../hooks/page.ts';
import { loadedLater } from '../kit/later.tsx';
import styles from './inspector.module.css';
import { TheVolume } from './the-volume.tsx';

const Selected = loadedLater(async () => (await import('./selected.tsx')).Selected, TheVolume);

/** Everything known of what is selected at this moment; its code comes with the first selection. */
export function Inspector() {
  const view = useView();
  const selection = useApp((state) => state.selection);
  // A view puts its own figures and tools here; of its tables only the laboratory's have any.
  const isOfView = useApp(({ tab, asTable }) => tab === 'lab' || (tab !== 'cluster' && !asTable));
  const place = useApp((state) => state.setViewPanel);
  const isLeftBehind = useApp((state) => state.selectionBeforeLab === state.selection);
  if (!view) return null;
  if (isOfView && (!selection || isLeftBehind))
    return <div ref={place} className={styles['inspector']} />;
  if (!selection) return <TheVolume view={view} />;
  return (
    <Selected view={view} selection={selection}>
      {isOfView ? <div ref={place} className={styles['of-view']} /> : null}
    </Selected>
  );
}
