import { PANEL_PERCENT_RANGE } from '../../../app/store/storage.ts';
import { useAppState, useCommand, usePage } from '../hooks/page.ts';
import styles from './panels.module.css';
import { Splitter } from './splitter.tsx';

/** The edge that the panel shares with the picture. */
export function PanelSplitter() {
  const { store } = usePage();
  const close = useCommand('panel');
  const size = useAppState((state) => state.settings.panel.size);
  const { min, max } = PANEL_PERCENT_RANGE;
  return (
    <div className={styles['edge']}>
      <Splitter
        label="Panel width"
        controls="panel"
        value={size}
        min={min}
        max={max}
        onResize={(percent) => store.getState().setPanelSize(percent)}
        // The key for it brings the same panel back.
        onToggle={() => void close.run()}
      />
    </div>
  );
}
