import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import type { StoryIndexTab } from '../../../app/store/navigation/screen.ts';
import { APPENDIX_TITLES, PUZZLES_CHAPTER } from '../../../lessons/contents.ts';
import { PUZZLES } from '../../../lessons/puzzles/puzzles.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { MisconceptionList } from './misconception-list.tsx';
import { PuzzleList } from './puzzle-list.tsx';
import { PuzzlePanel } from './puzzle-panel.tsx';
import styles from './story-panel.module.css';
import { TableOfContents } from './table-of-contents.tsx';
import { useHeadingFocus } from './use-heading-focus.ts';

type ListPageName = Exclude<StoryIndexTab, 'questions'>;

const PAGE_TITLES: Readonly<Record<ListPageName, string>> = {
  read: APPENDIX_TITLES.read,
  chapters: 'The story',
  puzzles: PUZZLES_CHAPTER.title,
};

interface StoryListPageProps {
  readonly page: ListPageName;
  readonly chapters: readonly Chapter[];
}

/** Renders one of the pages linked from the question list: chapters, puzzles or misconceptions. */
export function StoryListPage({ page, chapters }: StoryListPageProps) {
  const activePuzzle = useAppState((state) => state.puzzle);
  const puzzle = PUZZLES.find(({ id }) => id === activePuzzle?.id);
  if (page === 'puzzles' && puzzle && activePuzzle) {
    return (
      <PageLayout key={puzzle.id} title={puzzle.title}>
        <PuzzlePanel puzzle={puzzle} hintsShown={activePuzzle.hintsShown} />
      </PageLayout>
    );
  }
  return (
    <PageLayout key={page} title={PAGE_TITLES[page]}>
      {page === 'chapters' ? <TableOfContents chapters={chapters} /> : null}
      {page === 'puzzles' ? <PuzzleList /> : null}
      {page === 'read' ? <MisconceptionList chapters={chapters} /> : null}
    </PageLayout>
  );
}

function PageLayout({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const { store } = usePage();
  const heading = useHeadingFocus();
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
