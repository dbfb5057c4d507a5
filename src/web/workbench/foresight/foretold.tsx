import type { Prospect } from '../../../app/store/app-store.ts';
import { span } from '../../../sim/aurora/narration/words.ts';
import styles from './foretold.module.css';

/** What would come of an act: sentences, and how far ahead they were seen. */
export function Foretold({ answer }: Pick<Prospect, 'answer'>) {
  const sentences = answer?.sentences ?? [];
  return (
    <>
      <span className={styles['sentences']}>
        {sentences.length > 0 ? sentences.join(' ') : 'Simulating…'}
      </span>
      <span className={styles['ahead']}>
        {answer?.done
          ? `This is a preview of the next ${span(answer.aheadUs)}. Your run has not changed.`
          : 'Previewing the outcome…'}
      </span>
    </>
  );
}
