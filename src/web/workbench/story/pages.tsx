import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import type { StoryIndexTab } from '../../../app/store/story.ts';
import { APPENDIX_TITLES, PUZZLES_CHAPTER } from '../../../lessons/contents.ts';
import { PUZZLES } from '../../../lessons/puzzles/puzzles.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { Contents } from './contents.tsx';
import { Corrections } from './corrections.tsx';
import { PuzzlePanel } from './puzzle-panel.tsx';
import { Puzzles } from './puzzles.tsx';
import styles from './story.module.css';
import { useArrival } from './use-arrival.ts';

type ListName = Exclude<StoryIndexTab, 'questions'>;

const TITLES: Readonly<Record<ListName, string>> = {
  read: APPENDIX_TITLES.read,
  chapters: 'The story',
  puzzles: PUZZLES_CHAPTER.title,
};

interface PagesProps {
  readonly page: ListName;
  readonly chapters: readonly Chapter[];
}

/** The lists of the story, to which that of the questions leads. */
export function Pages({ page, chapters }: PagesProps) {
  const now = useApp((state) => state.puzzle);
  const puzzle = PUZZLES.find(({ id }) => id === now?.id);
  if (page === 'puzzles' && puzzle && now) {
    return (
      <List key={puzzle.id} title={puzzle.title}>
        <PuzzlePanel puzzle={puzzle} hints={now.hintsShown} />
      </List>
    );
  }
  return (
    <List key={page} title={TITLES[page]}>
      {page === 'chapters' ? <Contents chapters={chapters} /> : null}
      {page === 'puzzles' ? <Puzzles /> : null}
      {page === 'read' ? <Corrections chapters={chapters} /> : null}
    </List>
  );
}

function List({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const { store } = usePage();
  const heading = useArrival();
  return (
    <section className={styles['page']} aria-label={title}>
      <Button
        kind="quiet"
        icon={ArrowLeft}
        className={styles['back']}
        onClick={() => store.getState().setStoryPage('questions')}
      >
        Questions
      </Button>
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      {children}
    </section>
  );
}
