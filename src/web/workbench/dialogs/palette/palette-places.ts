import { openPuzzle } from '../../../../app/story/puzzling.ts';
import { openStoryList } from '../../../../app/story/story-list.ts';
import { chapterNumberOf } from '../../../../lessons/chapters/chapter-number.ts';
import { CHAPTERS } from '../../../../lessons/chapters/chapters.ts';
import {
  APPENDIX_TITLES,
  chaptersWithPuzzles,
  PUZZLES_CHAPTER,
} from '../../../../lessons/contents.ts';
import { GLOSSARY, type GlossaryEntry, isTermKey } from '../../../../lessons/glossary/glossary.ts';
import { PUZZLES } from '../../../../lessons/puzzles/puzzles.ts';
import { QUESTION_SUMMARIES } from '../../../../lessons/questions/words.ts';
import type { Chapter } from '../../../../lessons/steps/step.ts';
import type { PageParts } from '../../hooks/page.ts';
import type { PaletteLine } from './palette-lines.ts';
import { CHAPTER_KEYWORDS, GLOSSARY_KEYWORDS, QUESTION_KEYWORDS } from './palette-words.ts';

type Around = Pick<PageParts, 'questions' | 'player' | 'story' | 'store'>;

/** Somewhere to go and read. */
export interface PalettePlace
  extends Pick<PaletteLine, 'item' | 'name' | 'is' | 'others' | 'description'> {
  open(page: Around): void;
}

const chapterPlace = (chapter: Chapter): PalettePlace => {
  const { id, title, question, steps } = chapter;
  return {
    item: `chapter ${id}`,
    name: title,
    is: `chapter · ${chapterNumberOf(chapter)}`,
    description: question,
    others: [
      `chapter ${chapterNumberOf(chapter)}`,
      ...(CHAPTER_KEYWORDS[id] ?? []),
      ...steps.map((step) => step.title),
    ],
    open: ({ story }) => void story.open({ chapter: id, step: steps[0].id }),
  };
};

const PUZZLES_PLACE: PalettePlace = {
  item: `chapter ${PUZZLES_CHAPTER.id}`,
  name: PUZZLES_CHAPTER.title,
  is: `chapter · ${chapterNumberOf(PUZZLES_CHAPTER)}`,
  description: PUZZLES_CHAPTER.question,
  others: [`chapter ${chapterNumberOf(PUZZLES_CHAPTER)}`, 'exercises', 'challenges', 'quiz'],
  open: ({ store, story }) => openStoryList(store, story, 'puzzles'),
};

/** The chapters of the story in order, the puzzles, and the lists to look things up in. */
const STORY_PLACES: readonly PalettePlace[] = [
  ...chaptersWithPuzzles(CHAPTERS).map((each) =>
    'steps' in each ? chapterPlace(each) : PUZZLES_PLACE,
  ),
  ...PUZZLES.map(
    (puzzle, i): PalettePlace => ({
      item: `puzzle ${puzzle.id}`,
      name: puzzle.title,
      is: `puzzle · ${i + 1}`,
      description: puzzle.goal,
      others: [`puzzle ${i + 1}`],
      open: (page) => {
        openStoryList(page.store, page.story, 'puzzles');
        openPuzzle(page, puzzle);
      },
    }),
  ),
  {
    item: 'list glossary',
    name: APPENDIX_TITLES.glossary,
    is: 'story',
    description: 'Definitions of the terms that Redoscope uses, with their sources.',
    others: ['words', 'terms', 'acronyms', 'definitions'],
    open: () => location.assign('./glossary.html'),
  },
];

/** Each glossary term with its definition. Choosing one opens the run that shows it. */
export const GLOSSARY_DESTINATIONS: readonly PalettePlace[] = Object.keys(GLOSSARY)
  .filter(isTermKey)
  .map((key) => {
    const { term, acronym, definition, demoLink }: GlossaryEntry = GLOSSARY[key];
    return {
      item: `word ${key}`,
      name: acronym ? `${term} (${acronym})` : term,
      is: 'term',
      description: definition,
      others: [term, ...(acronym ? [acronym] : []), ...(GLOSSARY_KEYWORDS[key] ?? [])],
      open: () => location.assign(demoLink),
    };
  });

/** The twelve questions, each as it begins. */
export const QUESTION_PLACES: readonly PalettePlace[] = QUESTION_SUMMARIES.map(
  ({ name, question }, i) => ({
    item: `question ${name}`,
    name: question,
    is: `question · ${i + 1}`,
    others: [`question ${i + 1}`, ...(QUESTION_KEYWORDS[name] ?? [])],
    open: ({ questions, story, store }) => {
      story.close();
      store.getState().setLanding(true);
      void questions.open(name, true);
    },
  }),
);

/** The story, and what its words mean. */
export const PLACES: readonly PalettePlace[] = [...STORY_PLACES, ...GLOSSARY_DESTINATIONS];
