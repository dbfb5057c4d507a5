/** The reader's place in the story, which leads from the first screen's stepper to the ending. */

import type { LessonName } from '../names.ts';
import { STORY } from '../story/order.ts';
import { depthLinkLabel, depthOf } from './outline.ts';

export interface StoryPlace {
  /** Such as “Part 2 of 7”. */
  readonly section: string;
  readonly title: string;
  /** How much of each part lies behind the reader, from 0 to 1. */
  readonly progress: readonly number[];
  /** The label of the link that the part offers at its end. */
  readonly depthLabel: string | undefined;
}

/** Returns the place of a lesson's step, or null if the lesson is not a part of the story. */
export function storyPlace(name: LessonName, stepIndex = 0, stepCount = 1): StoryPlace | null {
  const part = STORY.findIndex((each) => each.name === name);
  const row = STORY[part];
  if (!row) return null;
  const depth = depthOf(name);
  const reached = (stepIndex + 1) / Math.max(1, stepCount);
  return {
    section: `Part ${part + 1} of ${STORY.length}`,
    title: row.question,
    depthLabel: depth && depthLinkLabel(depth),
    progress: STORY.map((_, i) => (i === part ? reached : Number(i < part))),
  };
}

export const isStoryPart = (name: LessonName): boolean => storyPlace(name) !== null;

export const countFinishedParts = (seen: readonly LessonName[]): number =>
  STORY.filter(({ name }) => seen.includes(name)).length;
