import { Check } from 'lucide-react';
import type { StoryIndexTab } from '../../../app/store/story.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { APPENDIX_TITLES, PUZZLES_CHAPTER } from '../../../lessons/contents.ts';
import type { QuestionName } from '../../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES } from '../../../lessons/questions/words.ts';
import { parseStepRef } from '../../../lessons/steps/place.ts';
import { glyphOf } from '../../landing/questions/glyphs.ts';
import { useApp, usePage } from '../hooks/page.ts';
import styles from './questions.module.css';
import { useArrival } from './use-arrival.ts';

const LISTS: readonly (readonly [page: StoryIndexTab, title: string])[] = [
  ['chapters', 'Chapters'],
  ['puzzles', PUZZLES_CHAPTER.title],
  ['read', 'Misconceptions'],
];

/** The twelve questions, each with a stage of its own; below them, quietly, all else there is to read. */
export function Questions() {
  const { questions, store } = usePage();
  const seen = useApp((state) => state.settings.seen);
  const heading = useArrival();
  return (
    <div className={styles['page']}>
      <h2 ref={heading} tabIndex={-1} className="visually-hidden">
        Twelve questions
      </h2>
      <ol className={styles['questions']}>
        {QUESTION_SUMMARIES.map(({ name, question }) => (
          <li key={name}>
            <button type="button" onClick={() => void questions.show(name)}>
              <Glyph of={name} />
              {seen.includes(name) ? <Check role="img" aria-label="Viewed:" /> : null}
              <span>{question}</span>
            </button>
          </li>
        ))}
      </ol>
      <nav className={styles['lists']} aria-label="Further reading">
        <GoOn />
        {LISTS.map(([page, title]) => (
          <button key={page} type="button" onClick={() => store.getState().setStoryPage(page)}>
            {title}
          </button>
        ))}
        <a href="./papers.html">{APPENDIX_TITLES.papers}</a>
        <a href="./glossary.html">{APPENDIX_TITLES.glossary}</a>
      </nav>
    </div>
  );
}

/** The same small picture as in the list on the stage of the questions. */
const Glyph = ({ of }: { readonly of: QuestionName }) => (
  <i aria-hidden="true" ref={(place) => place?.replaceChildren(glyphOf(of))} />
);

/** Where somebody has begun to read. */
function GoOn() {
  const { story } = usePage();
  const last = useApp((state) => state.settings.story.last);
  const place = last === null ? null : parseStepRef(last);
  if (!place) return null;
  return (
    <button type="button" data-begun onClick={() => void story.open()}>
      Continue chapter {chapterNumberOf({ id: place.chapter })}
    </button>
  );
}
