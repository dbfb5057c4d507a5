import { MISCONCEPTIONS } from '../../../lessons/articles/misconceptions.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { MISCONCEPTIONS_INTRO } from '../../../lessons/contents.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { parseStepRef } from '../../../lessons/steps/step-ref.ts';
import { MisconceptionCard } from './misconception-cards.tsx';
import { OpenStepButton } from './open-step-button.tsx';
import styles from './story-list-page.module.css';

/**
 * Lists every misconception that the story corrects, each with a button that opens the relevant
 * step.
 */
export function MisconceptionList({ chapters }: { readonly chapters: readonly Chapter[] }) {
  return (
    <>
      <p>{MISCONCEPTIONS_INTRO}</p>
      <ol className={styles['cards']}>
        {MISCONCEPTIONS.map((misconception) => {
          const location = parseStepRef(misconception.shownIn);
          const chapter = chapters.find(({ id }) => id === location?.chapter);
          return (
            <li key={misconception.id}>
              <MisconceptionCard misconception={misconception}>
                {location && chapter ? (
                  <OpenStepButton
                    location={location}
                    label={`Show me, in chapter ${chapterNumberOf(chapter)}: ${misconception.claim}`}
                  >
                    Show me
                  </OpenStepButton>
                ) : null}
              </MisconceptionCard>
            </li>
          );
        })}
      </ol>
    </>
  );
}
