import { openStaticPage } from '../../../../app/browser/site.ts';
import { CHAPTERS } from '../../../../lessons/chapters/chapters.ts';
import type { Chapter } from '../../../../lessons/chapters/model/step.ts';
import { formatStepRef } from '../../../../lessons/chapters/model/step-ref.ts';
import { APPENDIX_TITLES, PUZZLES_CHAPTER } from '../../../../lessons/course/contents.ts';
import { PART_DEPTHS } from '../../../../lessons/course/depths.ts';
import { QUESTIONS } from '../../../../lessons/course/order.ts';
import { COURSE_TITLE, partOf } from '../../../../lessons/course/outline.ts';
import { questionRowOf, questionScreenTitle } from '../../../../lessons/course/question-text.ts';
import { GLOSSARY, type GlossaryEntry, isTermKey } from '../../../../lessons/glossary/glossary.ts';
import { CODE_SAMPLES } from '../../../../lessons/incidents/code-samples.ts';
import { INCIDENT_NAMES } from '../../../../lessons/incidents/names.ts';
import { INCIDENT_SUMMARIES } from '../../../../lessons/incidents/summaries.ts';
import { type LessonName, PRACTICE_NAMES, PUZZLE_PREFIX } from '../../../../lessons/names.ts';
import { PRACTICE_TITLES } from '../../../../lessons/practice/titles.ts';
import { PUZZLES } from '../../../../lessons/puzzles/puzzles.ts';
import type { PaletteEntry } from './palette-entries.ts';
import { CHAPTER_KEYWORDS, GLOSSARY_KEYWORDS, QUESTION_KEYWORDS } from './palette-keywords.ts';

/** Says where the contents list a lesson. */
function categoryOf(name: LessonName): string {
  const place = partOf(name);
  if (!place) return 'course';
  const part = `part ${PART_DEPTHS.indexOf(place) + 1}`;
  if (place.part === name) return part;
  return `${part} · ${place.exercises.includes(name) ? 'try it' : 'go deeper'}`;
}

/** Opens the chapter from its start, because the query may name any of its steps. */
const chapterDestination = (chapter: Chapter): PaletteEntry => {
  const { id, title, question, steps } = chapter;
  const name = formatStepRef({ chapter: id, step: '' });
  return {
    id: `chapter ${id}`,
    name: questionScreenTitle(name) || title,
    category: categoryOf(name),
    description: question,
    keywords: [title, ...(CHAPTER_KEYWORDS[id] ?? []), ...steps.map((step) => step.title)],
    onSelect: ({ questions }) => void questions.open(name, true),
  };
};

/** The chapters, the puzzles and the glossary page. */
const CHAPTER_DESTINATIONS: readonly PaletteEntry[] = [
  ...CHAPTERS.map(chapterDestination),
  {
    id: `chapter ${PUZZLES_CHAPTER.id}`,
    name: PUZZLES_CHAPTER.title,
    category: 'course',
    description: PUZZLES_CHAPTER.question,
    keywords: ['exercises', 'challenges', 'quiz'],
    onSelect: ({ store }) => store.getState().openCourse('puzzles'),
  },
  ...PUZZLES.map(
    (puzzle, i): PaletteEntry => ({
      id: `puzzle ${puzzle.id}`,
      name: puzzle.title,
      category: categoryOf(`${PUZZLE_PREFIX}${puzzle.id}`),
      description: puzzle.goal,
      keywords: [`puzzle ${i + 1}`],
      onSelect: ({ questions }) => void questions.open(`${PUZZLE_PREFIX}${puzzle.id}`),
    }),
  ),
  {
    id: 'list glossary',
    name: APPENDIX_TITLES.glossary,
    category: 'course',
    description: 'Definitions of the terms that Redoscope uses, with their sources.',
    keywords: ['words', 'terms', 'acronyms', 'definitions'],
    onSelect: ({ store }) => openStaticPage(store, './glossary.html'),
  },
];

/** Each glossary term with its definition. Choosing one opens the run that shows it. */
const GLOSSARY_DESTINATIONS: readonly PaletteEntry[] = Object.keys(GLOSSARY)
  .filter(isTermKey)
  .map((key) => {
    const { term, acronym, definition, demoLink }: GlossaryEntry = GLOSSARY[key];
    return {
      id: `word ${key}`,
      name: acronym ? `${term} (${acronym})` : term,
      category: 'term',
      description: definition,
      keywords: [term, ...(acronym ? [acronym] : []), ...(GLOSSARY_KEYWORDS[key] ?? [])],
      onSelect: ({ links }) => links.open(demoLink),
    };
  });

const openScreen =
  (name: LessonName): PaletteEntry['onSelect'] =>
  ({ questions }) =>
    void questions.open(name, true);

/** Choosing a lesson opens it from the beginning. */
const lessonEntry = (id: string, name: LessonName) => ({
  id,
  name: questionScreenTitle(name),
  category: categoryOf(name),
  onSelect: openScreen(name),
});

export const QUESTION_DESTINATIONS: readonly PaletteEntry[] = QUESTIONS.map(({ name }) => ({
  ...lessonEntry(`question ${name}`, name),
  keywords: [
    questionRowOf(name)?.question ?? name,
    `question ${name}`,
    ...(QUESTION_KEYWORDS[name] ?? []),
  ],
}));

/** The course, and what it links to besides questions, chapters and puzzles. */
const COURSE_DESTINATIONS: readonly PaletteEntry[] = [
  {
    id: 'course',
    name: 'Contents',
    category: 'course',
    description: `${COURSE_TITLE}, each with the lessons that go deeper.`,
    keywords: [
      'course',
      'table of contents',
      'questions',
      'chapters',
      'lessons',
      'tutorial',
      'learn',
      'reset progress',
    ],
    onSelect: openScreen('course'),
  },
  {
    ...lessonEntry('lose', 'lose'),
    description: 'Pick the nodes that get a write, and those that reply after a crash.',
    keywords: ['lose a commit', 'lost write', 'overlap', 'challenge', 'game'],
  },
  {
    ...lessonEntry('vdl', 'vdl'),
    description: 'Four rules, each on a small log that you change.',
    keywords: ['How much is durable?', 'VDL lesson', 'gaps in the log'],
  },
  {
    ...lessonEntry('own log', 'log'),
    description: 'Enter the logs of an exercise, and see what is durable and what recovery keeps.',
    keywords: ['edit a log', 'paste a log', 'exercise', 'calculator', 'PGCL', 'PGCLs'],
  },
  ...PRACTICE_NAMES.map((name) => ({
    ...lessonEntry(name, name),
    name: `Practice: ${PRACTICE_TITLES[name]}`,
    description: 'Solve as many problems as you like. The simulator sets and grades them.',
    keywords: [name.replace('-', ' '), 'homework', 'problems'],
  })),
  {
    id: 'list misconceptions',
    name: APPENDIX_TITLES.read,
    category: 'course',
    keywords: ['misconceptions', 'myths'],
    onSelect: ({ store }) => openStaticPage(store, './papers.html#misconceptions'),
  },
];

/** Returns the drivers and tools for which an incident has code samples. */
const toolsOf = (incident: string): readonly string[] =>
  Object.entries(CODE_SAMPLES)
    .filter(([key]) => key.startsWith(`${incident}/`))
    .flatMap(([, samples]) => samples.map(({ tool }) => tool));

/** The incidents, which operators find by their symptoms, and the failover drill. */
export const OPERATIONS_DESTINATIONS: readonly PaletteEntry[] = [
  ...INCIDENT_NAMES.map((name) => {
    const { title, symptom, keywords } = INCIDENT_SUMMARIES[name];
    return {
      id: `incident ${name}`,
      name: title,
      category: 'incident',
      description: symptom,
      keywords: [...keywords, ...toolsOf(name)],
      onSelect: openScreen(name),
    };
  }),
  {
    id: 'list incidents',
    name: 'Incidents',
    category: 'incident',
    description: 'Pick a symptom, check the evidence, and try a fix.',
    keywords: ['troubleshooting', 'on call', 'runbook', 'symptoms'],
    onSelect: openScreen('incidents'),
  },
  {
    id: 'drill',
    name: 'Drill your own cluster',
    category: 'drill',
    description: 'Paste the output of two AWS CLI commands to rehearse a failover.',
    keywords: [
      'failover drill',
      'game day',
      'describe-db-clusters',
      'describe-db-instances',
      'Terraform',
      'terraform show -json',
      'terraform plan',
      'tfstate',
      'AWS CLI',
    ],
    onSelect: openScreen('drill'),
  },
];

export const STORY_AND_GLOSSARY_DESTINATIONS: readonly PaletteEntry[] = [
  ...CHAPTER_DESTINATIONS,
  ...GLOSSARY_DESTINATIONS,
  ...COURSE_DESTINATIONS,
];
