import { MISCONCEPTIONS } from '../../../lessons/articles/corrections.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { MISCONCEPTIONS_INTRO } from '../../../lessons/contents.ts';
import { parseStepRef } from '../../../lessons/steps/place.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { MisconceptionCard } from './cards.tsx';
import styles from './pages.module.css';
import { OpenStepButton } from './see-step.tsx';

/** Everything the story puts right, each with the step that shows it. */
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
