import { useRef, useState } from 'react';
import { TimeSlice, yieldToPage } from '../../../app/clock/sliced-task.ts';
import { Button } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { onDialogClosed } from '../../kit/on-dialog-closed.ts';
import styles from '../share.module.css';

/** An export awaits this between its steps, with the fraction that is done. It throws on cancel. */
export type ReportProgress = (fraction: number) => Promise<void>;

/** A shorter export shows no progress, which would only flash. */
const PROGRESS_INTERVAL_MS = 250;

/**
 * Runs one export at a time, in slices. `progress` is the bar to show meanwhile. Its button cancels
 * the export, and so does closing Share.
 */
export function useExportTask() {
  const { store, frames } = usePage();
  const [fraction, setFraction] = useState<number | null>(null);
  const running = useRef<AbortController>(null);
  const start = async (work: (report: ReportProgress) => Promise<void>): Promise<void> => {
    if (running.current) return;
    const controller = new AbortController();
    running.current = controller;
    const trigger = document.activeElement as HTMLElement;
    const unsubscribe = onDialogClosed(store, 'share', () => controller.abort());
    const slice = new TimeSlice(() => frames.now());
    let shownMs = frames.now();
    try {
      await work((done) => {
        if (frames.now() - shownMs >= PROGRESS_INTERVAL_MS) {
          shownMs = frames.now();
          setFraction(done);
        }
        return yieldToPage(slice, controller.signal);
      });
    } catch (error) {
      if (!controller.signal.aborted)
        store.getState().toast(`The export failed. ${error}`, { tone: 'problem' });
    }
    unsubscribe();
    running.current = null;
    if (document.activeElement?.id === 'cancel-export') trigger.focus();
    setFraction(null);
  };
  const progress = fraction !== null && (
    <div className={styles['progress']}>
      <progress aria-label="Exporting" value={fraction} />
      <Button id="cancel-export" onClick={() => running.current?.abort()}>
        Cancel
      </Button>
    </div>
  );
  return { start, progress };
}
