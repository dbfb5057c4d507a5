/**
 * This folder turns what earlier releases stored into today's form, so that no other code knows an old
 * name. This file has the names of lessons. The entry script reads it, so it needs no simulator code.
 *
 * Question 1 was the first screen until it got a screen of its own, so `1` and `copies` mean the first
 * screen in an address, and `quorum` in a list of questions.
 */

import { formatStepRef, parseStepRef } from '../chapters/model/step-ref.ts';
import { isScreenName, isStepName, type LessonName } from '../names.ts';

export type StoredFields = Readonly<Record<string, unknown>>;

/** Links name these questions by number, starting at 1, so a removed one keeps its position. */
const NUMBERED_QUESTIONS = [
  'quorum',
  'write',
  'page',
  'reader',
  'writer',
  'zone',
  'repair',
  'growth',
  'row',
  'mysql',
  'odds',
  'three',
  'only-log',
  'failures',
  'sooner',
  'failover',
];

/** The questions, chapters and steps that no longer exist, each with the lesson that covers its subject. */
const SUCCESSORS = new Map<unknown, LessonName>([
  ['write', 'only-log'],
  ['mysql', 'only-log'],
  ['zone', 'failures'],
  ['repair', 'failures'],
  ['growth', 'row'],
  ['s00', 'failures'],
  ['s00.kill', 'failures'],
  ['s00.go-on', 'failures'],
  ['s01', 'your-write'],
  ['s01.database', 'your-write'],
  ['s01.storage', 'your-write'],
  ['s01.group', 'your-write'],
  ['s01.lose-a-zone', 's09.two-each'],
  ['s01.still-writing', 's09.two-each'],
  ['s02.send', 's02.change'],
  ['s03.one-group', 's03.another-group'],
  ['s03.the-map', 's03.another-group'],
  ['s07.miss', 's07.change'],
  ['s08.write', 's08.at-once'],
  ['s08.slow', 's08.lag'],
  ['s09.zone', 's09.two-each'],
  ['s09.read', 's09.one-more'],
  ['s09.back', 's09.one-more'],
  ['s10.lose', 's10.suspect'],
  ['s12.warm', 's12.crash'],
  ['s13', 'row'],
  ['s13.mixed', 'row'],
  ['s13.another', 'row'],
  ['s13.grow', 'row'],
  ['s13.fill', 'row'],
  ['s14.same', 's14.load'],
  ['s14.slow', 's14.load'],
]);

/** Anchors in the transcript whose sections were renamed or removed, by the section that has them now. */
const FORMER_ANCHORS: Readonly<Record<string, readonly string[]>> = {
  quorum: ['q-copies'],
  papers: ['recap', 'recap-title', 'recap-writes', 'recap-storage', 'recap-passages'],
};

/** Returns the transcript's earlier anchors that lead to a lesson, a step or an appendix. */
export const formerAnchors = (section: string): readonly string[] =>
  [...SUCCESSORS]
    .flatMap(([former, successor]) => (successor === section ? `${former}` : []))
    .map((former) => (isStepName(former) ? former.replace('.', '-') : `q-${former}`))
    .concat(FORMER_ANCHORS[section] ?? []);

/** True if `#q=` opens the first screen with the run that question 1 was published with. */
export const isQuestionOne = (name: unknown): boolean => name === '1' || name === 'copies';

/** In a tour, question 1 asks what it asked when it was the first screen, after one more Forward. */
export const questionAfterMoment = (link: string): LessonName | null =>
  isQuestionOne(link.replace('#q=', '')) ? 'quorum' : null;

const withoutNumber = (name: unknown): unknown =>
  NUMBERED_QUESTIONS.find((_, i) => `${i + 1}` === name) ?? name;

/** Reads a name from stored progress or a link's `list`. Returns null if no release had it. */
export function restoreQuestionName(stored: unknown): LessonName | null {
  if (isQuestionOne(stored)) return 'quorum';
  const name = withoutNumber(stored);
  if (isScreenName(name)) return name;
  return parseStepRef(name) ? null : (SUCCESSORS.get(name) ?? null);
}

/** Reads the value of a link's `q`. Returns null if no release had it. */
export const restoreScreenName = (name: unknown): LessonName | null =>
  isQuestionOne(name) ? 'your-write' : restoreQuestionName(name);

/** Reads a link's `ch` or a stored step. A step of a removed chapter leads to a part of the story. */
export function restoreStepName(name: unknown): LessonName | null {
  const step = parseStepRef(name);
  return step && (SUCCESSORS.get(name) ?? formatStepRef(step));
}

/** Returns the question or chapter that a link names, as its release called it. */
export const linkedLesson = ({ q, ch }: StoredFields): unknown =>
  parseStepRef(ch)?.chapter ?? (isQuestionOne(q) ? null : withoutNumber(q));

export const isRemoved = (name: unknown): boolean => SUCCESSORS.has(name);
