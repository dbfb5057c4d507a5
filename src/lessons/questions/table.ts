import type { QuestionRow } from '../kit/question-row.ts';

/** The questions outside the story, in reading order. */
export const OPTIONAL_QUESTIONS: readonly QuestionRow[] = [
  {
    name: 'quorum',
    question: 'How many nodes make a quorum?',
    answer: 'Writes (4 of 6) survive two failures. Data and quorum reads (3 of 6) survive three.',
    icon: 'copies',
  },
  {
    name: 'page',
    question: 'Where do pages come from?',
    answer: 'A storage node reconstructs them from its redo log.',
    icon: 'page',
  },
  {
    name: 'writer',
    question: 'What if the writer crashes?',
    answer: 'A replica is promoted. No commit is lost, but an unconfirmed write may be discarded.',
    icon: 'writer',
  },
  {
    name: 'odds',
    question: 'How likely is data loss?',
    answer: 'Less than once in 10 billion years, if failures are independent.',
    icon: 'odds',
  },
  {
    name: 'three',
    question: 'Why not a write quorum of three?',
    answer: 'Two sets of three need not overlap, so a commit can be lost.',
    icon: 'three',
  },
];
