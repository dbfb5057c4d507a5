import type { LessonName, QuestionName } from './names.ts';
import { questionOf } from './names.ts';

interface QuestionSummary {
  readonly name: QuestionName;
  readonly question: string;
  readonly answer: string;
}

/** The twelve questions in display order, each with its short answer. */
export const QUESTION_SUMMARIES: readonly QuestionSummary[] = [
  {
    name: 'copies',
    question: 'How many nodes can fail?',
    answer: 'Writes (4 of 6) survive two failures. Data and quorum reads (3 of 6) survive three.',
  },
  {
    name: 'write',
    question: 'What does a write send?',
    answer: 'Redo records, never pages.',
  },
  {
    name: 'page',
    question: 'Where do pages come from?',
    answer: 'A storage node reconstructs them from its redo log.',
  },
  {
    name: 'reader',
    question: 'How far behind are read replicas?',
    answer: 'Milliseconds, and the writer does not wait for them.',
  },
  {
    name: 'writer',
    question: 'What if the writer crashes?',
    answer: 'Failover: a replica is promoted, and no commit is lost.',
  },
  {
    name: 'zone',
    question: 'What if an Availability Zone fails?',
    answer: 'Writes continue. Lose one more node (AZ+1) and data survives.',
  },
  {
    name: 'repair',
    question: 'How is a lost segment repaired?',
    answer: 'A new node copies it from a peer, in seconds.',
  },
  {
    name: 'growth',
    question: 'How does the volume grow?',
    answer: 'Aurora adds a protection group for every 10 GB.',
  },
  {
    name: 'row',
    question: 'Where is my row?',
    answer: 'On one page, in one protection group, on six storage nodes.',
  },
  {
    name: 'mysql',
    question: 'Why is Aurora faster than mirrored MySQL?',
    answer: 'One parallel round trip instead of 12 sequential hops.',
  },
  {
    name: 'odds',
    question: 'How likely is data loss?',
    answer: 'Less than once in 10 billion years, if failures are independent.',
  },
  {
    name: 'three',
    question: 'Why not a write quorum of three?',
    answer: 'Two sets of three need not overlap, so a commit can be lost.',
  },
];

const EXTRA_SCREEN_TITLES = { answers: 'All 12 answers', own: 'Try your own' } as const;

const findSummary = (name: LessonName): QuestionSummary | undefined =>
  QUESTION_SUMMARIES.find((each) => each.name === questionOf(name));

/** Returns the title used to label links to a screen. */
export const questionScreenTitle = (name: LessonName): string =>
  name === 'answers' || name === 'own'
    ? EXTRA_SCREEN_TITLES[name]
    : (findSummary(name)?.question ?? '');
