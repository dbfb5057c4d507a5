import { Check } from 'lucide-react';
import type { StoryIndexTab } from '../../../app/store/navigation/screen.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { PUZZLES_CHAPTER } from '../../../lessons/contents.ts';
import { questionFragment } from '../../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES } from '../../../lessons/questions/question-text.ts';
import { parseStepRef } from '../../../lessons/steps/step-ref.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { QuestionGlyph } from '../../questions/question-glyph.tsx';
import { ReferenceLinks } from '../../questions/reference-links.tsx';
import styles from './question-list.module.css';
import { useHeadingFocus } from './use-heading-focus.ts';

const LIST_PAGE_LINKS: readonly (readonly [page: StoryIndexTab, title: string])[] = [
  ['chapters', 'Chapters'],
  ['puzzles', PUZZLES_CHAPTER.title],
  ['read', 'Misconceptions'],
];

/**
 * Lists the twelve questions, each of which opens its own scene, followed by links to further
 * reading.
 */
export function QuestionList() {
  const { questions, store } = usePage();
  const seen = useAppState((state) => state.settings.seen);
  const heading = useHeadingFocus();
  return (
    <div className={styles['page']}>
      <h2 ref={heading} tabIndex={-1} className="visually-hidden">
        Twelve questions
      </h2>
      <ol className={styles['questions']}>
        {QUESTION_SUMMARIES.map(({ name, question }) => (
          <li key={name}>
            <button type="button" onClick={() => void questions.show(name)}>
              <QuestionGlyph name={name} />
              {seen.includes(name) ? <Check role="img" aria-label="Viewed:" /> : null}
              <span>{question}</span>
            </button>
          </li>
        ))}
      </ol>
      <nav className={styles['lists']} aria-label="Further reading">
        <ContinueStoryButton />
        {LIST_PAGE_LINKS.map(([page, title]) => (
          <button key={page} type="button" onClick={() => store.getState().setStoryPage(page)}>
            {title}
          </button>
        ))}
        <a href={questionFragment('incidents')}>Incidents</a>
        <ReferenceLinks />
      </nav>
    </div>
  );
}

/**
 * Resumes the story at the last step the user visited. Renders nothing if the user has not started
 * it.
 */
function ContinueStoryButton() {
  const { story } = usePage();
  const last = useAppState((state) => state.settings.story.last);
  const location = last === null ? null : parseStepRef(last);
  if (!location) return null;
  return (
    <button type="button" data-continue onClick={() => void story.open()}>
      Continue chapter {chapterNumberOf({ id: location.chapter })}
    </button>
  );
}
