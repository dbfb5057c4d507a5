import type { QuestionRow } from '../kit/question-row.ts';

/** The parts of the story, in order. */
export const STORY: readonly QuestionRow[] = [
  {
    name: 'your-write',
    question: 'Your write',
    answer: 'It commits once four of six nodes have its redo, and then it survives a crash.',
    icon: 'write',
  },
  {
    name: 'only-log',
    question: 'Why only the log?',
    answer: 'Small redo records, sent in parallel, commit sooner than a chain of mirrored writes.',
    icon: 'mysql',
  },
  {
    name: 'row',
    question: 'Where is my row?',
    answer: 'In one 10 GB protection group, on six nodes. The volume grows by adding groups.',
    icon: 'row',
  },
  {
    name: 'failures',
    question: 'How many nodes can fail?',
    answer: 'Writes survive two failed nodes, and your data three. Aurora replaces them by itself.',
    icon: 'copies',
  },
  {
    name: 'sooner',
    question: 'What if it crashes sooner?',
    answer: 'An unconfirmed write may be kept or discarded. A confirmed write is always kept.',
    icon: 'writer',
  },
  {
    name: 'failover',
    question: 'Why is failover faster?',
    answer: 'MySQL must replay its log before it opens. Aurora’s storage builds pages on demand.',
    icon: 'replay',
  },
  {
    name: 'reader',
    question: 'How far behind is a replica?',
    answer: 'Milliseconds, and the writer does not wait for them.',
    icon: 'reader',
  },
];
