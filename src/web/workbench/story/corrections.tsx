import { MISCONCEPTIONS } from '../../../lessons/articles/corrections.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { MISCONCEPTIONS_INTRO } from '../../../lessons/contents.ts';
import { parseStepRef } from '../../../lessons/steps/place.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { Card } from './cards.tsx';
import styles from './pages.module.css';
import { SeeStep } from './see-step.tsx';

/** Everything the story puts right, each with the step that shows it. */
export function Corrections({ chapters }: { readonly chapters: readonly Chapter[] }) {
  return (
    <>
      <p>{MISCONCEPTIONS_INTRO}</p>
      <ol className={styles['cards']}>
        {MISCONCEPTIONS.map((card) => {
          const place = parseStepRef(card.shownIn);
          const chapter = chapters.find(({ id }) => id === place?.chapter);
          return (
            <li key={card.id}>
              <Card card={card}>
                {place && chapter ? (
                  <SeeStep
                    place={place}
                    label={`Show me, in chapter ${chapterNumberOf(chapter)}: ${card.claim}`}
                  >
                    Show me
                  </SeeStep>
                ) : null}
              </Card>
            </li>
          );
        })}
      </ol>
    </>
  );
}
