import type { ActionPreviewState } from '../../../app/store/app-store.ts';
import { formatDuration } from '../../../sim/aurora/narration/format.ts';
import styles from './preview-text.module.css';

/** What would come of an act: sentences, and how far ahead they were seen. */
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
