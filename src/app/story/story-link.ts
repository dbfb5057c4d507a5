import { parseStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';

/**
 * Parses a URL whose fragment contains only a story step, such as `#ch=s05.count`. Returns null for
 * any other URL.
 */
export const parseStepFromUrl = (url: string): StoryStepRef | null =>
  parseStepRef(/#ch=([^&]*)$/.exec(url)?.[1]);
