import { PANEL_PERCENT_RANGE } from '../../../app/store/storage.ts';
import { useAppState, useCommand, usePage } from '../../kit/hooks/page.ts';
import styles from './panels.module.css';
import { Splitter } from './splitter.tsx';

/** The draggable divider between the side panel and the main view. */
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
        // Close the panel through its command, so that the shortcut reopens the same panel.
        onToggle={() => void close.run()}
      />
    </div>
  );
}
