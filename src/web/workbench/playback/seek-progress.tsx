import { useEffect } from 'react';
import {
  SEEK_ANNOUNCE_DELAY_MS,
  STOP_SEEK_LABEL,
  seekAnnouncement,
  seekProgressText,
} from '../../../app/selectors/seek-text.ts';
import { Button } from '../../kit/button.tsx';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { keepFocusInRegion } from '../../kit/regions.ts';
import styles from './seek-progress.module.css';

/** Shows the progress of a long seek, with a button that stops it at the current position. */
export function SeekProgressOverlay() {
  const { player, announce } = usePage();
  const seeking = useRunSummary((summary) => summary.seeking);
  const label = seeking && seekProgressText(seeking);
  useEffect(() => {
    if (label === null) return;
    const timer = setTimeout(() => announce(seekAnnouncement(label)), SEEK_ANNOUNCE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [label, announce]);
  if (!seeking) return null;
  const { toUs, fraction } = seeking;
  const stop = (): void => {
    keepFocusInRegion();
    player.pause();
  };
  return (
    <div className={styles['seeking']}>
      <label>
        <span>{label}</span>
        <progress value={toUs === null ? undefined : fraction} />
      </label>
      {toUs === null ? null : (
        <span className={styles['percent']}>{Math.floor(100 * fraction)}%</span>
      )}
      <Button shortcut="K" onClick={stop}>
        {STOP_SEEK_LABEL}
      </Button>
    </div>
  );
}
