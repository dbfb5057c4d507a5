/** Finds a lesson's place under the parts of the story. */

import { spellNumber } from '../../text/format.ts';
import { type LessonName, lessonKindOf, type PracticeName } from '../names.ts';
import { type Depth, PART_DEPTHS, type PartDepths } from './depths.ts';

export const COURSE_TITLE = `Aurora’s storage in ${spellNumber(PART_DEPTHS.length)} parts`;

export const DEPTHS = PART_DEPTHS.flatMap(({ depths }) => depths);

/** All steps of a chapter are one lesson. */
export const isSameLesson = (a: LessonName, b: LessonName): boolean =>
  lessonKindOf(a) === 'chapter' ? a.split('.')[0] === b.split('.')[0] : a === b;

export const findDepth = (name: LessonName): Depth | undefined =>
  DEPTHS.find((depth) => isSameLesson(name, depth.name));

/** Returns the part that a lesson is, or lies under. */
export const partOf = (name: LessonName): PartDepths | undefined =>
  PART_DEPTHS.find(({ part, depths, exercises }) =>
    [part, ...depths.map((depth) => depth.name), ...exercises].some((each) =>
      isSameLesson(name, each),
    ),
  );

/** Returns the depth that a part of the story offers at its end. */
export const depthOf = (name: LessonName): Depth | undefined =>
  PART_DEPTHS.find(({ part }) => part === name)?.depths[0];

export const depthLinkLabel = ({ title }: Depth): string => `Go deeper: ${title}`;

/** Returns the lessons that teach the rule behind a kind of problem. */
export const depthsOfPractice = (name: PracticeName): readonly Depth[] =>
  DEPTHS.filter(({ practice }) => practice === name);
