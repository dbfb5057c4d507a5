/**
 * What lies under each part of the story. The contents, the ending, Search, the header, the transcript
 * and the links in captions all take their structure and their titles from here.
 */
import type { LessonName, PracticeName, QuestionName } from '../names.ts';

/** An optional lesson, as a reader of the story meets it. */
export interface Depth {
  /** A chapter is named by the step with its first new point. */
  readonly name: LessonName;
  /** Says what the lesson adds to the story. */
  readonly title: string;
  /** The ID of the caption with a question's first new point, if earlier ones repeat the story. */
  readonly opensAt?: string;
  /** The problems whose rule the lesson teaches. */
  readonly practice?: PracticeName;
}

export interface PartDepths {
  readonly part: QuestionName;
  /** Sums up the depths while the contents hide them. */
  readonly adds: string;
  /** In reading order. The part offers the first at its end. */
  readonly depths: readonly [Depth, ...Depth[]];
  /** Puzzles, practice and experiments, which have their own titles. */
  readonly exercises: readonly LessonName[];
}

export const PART_DEPTHS: readonly PartDepths[] = [
  {
    part: 'your-write',
    adds: 'pages, and the papers’ terms',
    depths: [
      {
        name: 'page',
        title: 'Read points and caching',
        opensAt: 'page.applying',
        practice: 'practice-page',
      },
      { name: 'vdl', title: 'The papers’ terms', practice: 'practice-vdl' },
      { name: 's04.receive', title: 'Inside a storage node' },
    ],
    exercises: ['practice-page', 'practice-vdl', 'log'],
  },
  {
    part: 'only-log',
    adds: 'batches and eviction',
    depths: [
      { name: 's02.change', title: 'How redo is batched' },
      { name: 's07.evict', title: 'Evicting a changed page' },
      { name: 's16.change', title: 'The paper’s misprinted eviction rule' },
      { name: 's14.zone', title: 'What MySQL’s standby costs' },
    ],
    exercises: ['s15.two-slow-nodes'],
  },
  {
    part: 'row',
    adds: 'commit order',
    depths: [
      { name: 's03.two-groups', title: 'Writing to two groups' },
      { name: 's05.three', title: 'What a commit waits for' },
    ],
    exercises: [],
  },
  {
    part: 'failures',
    adds: 'quorums, repairs and risk',
    depths: [
      { name: 'three', title: 'Why not a write quorum of three?' },
      {
        name: 'quorum',
        title: 'The read quorum',
        opensAt: 'quorum.read-quorum',
        practice: 'practice-quorum',
      },
      { name: 'odds', title: 'How likely is data loss?' },
      { name: 's06.lost', title: 'How a node notices a lost message' },
      { name: 's09.two-each', title: 'Which groups an outage stops' },
      { name: 's10.suspect', title: 'Writing during a repair' },
      { name: 's19.write', title: 'When a new segment counts' },
    ],
    exercises: [
      'lose',
      'practice-quorum',
      's15.stop-commits',
      's15.without-the-zone',
      's15.without-the-writer',
    ],
  },
  {
    part: 'sooner',
    adds: 'recovery and fencing',
    depths: [
      {
        name: 'writer',
        title: 'Where recovery cuts the log',
        opensAt: 'writer.choose',
        practice: 'practice-recovery',
      },
      { name: 's11.open', title: 'Rolling back an open transaction' },
      { name: 's18.ask', title: 'When to fence the old writer' },
      { name: 's17.drawn', title: 'Does an ack after a gap count?' },
    ],
    exercises: ['practice-recovery', 's15.three-records'],
  },
  {
    part: 'failover',
    adds: 'DNS and the old writer',
    depths: [{ name: 's12.endpoint', title: 'DNS and the old writer' }],
    exercises: [],
  },
  {
    part: 'reader',
    adds: 'a replica’s own cache',
    depths: [{ name: 's08.private', title: 'What a replica does with redo' }],
    exercises: ['s15.late-replica'],
  },
];
