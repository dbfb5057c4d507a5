import { useEffect } from 'react';
import { SAID_AFTER_MS, STOP_WAY, waySaid, wayWords } from '../../../app/reading/way-words.ts';
import { usePage, useSummary } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { keepFocusInRegion } from '../layout/regions.ts';
import styles from './seek-progress.module.css';

/** A long way through a run: how far it has come, and a way to end it where it is. */
export function SeekProgress() {
  const { player, say } = usePage();
  const seeking = useSummary((summary) => summary.seeking);
  const words = seeking && wayWords(seeking);
  useEffect(() => {
    if (words === null) return;
    const timer = setTimeout(() => say(waySaid(words)), SAID_AFTER_MS);
    return () => clearTimeout(timer);
  }, [words, say]);
  if (!seeking) return null;
  const { toUs, part } = seeking;
  const stop = (): void => {
    keepFocusInRegion();
    player.pause();
  };
  return (
    <div className={styles['seeking']}>
      <label>
        <span>{words}</span>
        <progress value={toUs === null ? undefined : part} />
      </label>
      {toUs === null ? null : <span className={styles['part']}>{Math.floor(100 * part)}%</span>}
      <Button keys="K" onClick={stop}>
        {STOP_WAY}
      </Button>
    </div>
  );
}
