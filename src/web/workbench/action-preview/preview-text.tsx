import type { ActionPreviewState } from '../../../app/store/app-store.ts';
import { formatDuration } from '../../../sim/aurora/narration/format.ts';
import styles from './preview-text.module.css';

/** Shows the predicted effects of an act and how much simulated time the preview covers. */
export function PreviewText({ result }: Pick<ActionPreviewState, 'result'>) {
  const sentences = result?.sentences ?? [];
  return (
    <>
      <span className={styles['sentences']}>
        {sentences.length > 0 ? sentences.join(' ') : 'Simulating…'}
      </span>
      <span className={styles['horizon']}>
        {result?.done
          ? `This is a preview of the next ${formatDuration(result.simulatedUs)}. Your run has not changed.`
          : 'Previewing the outcome…'}
      </span>
    </>
  );
}
