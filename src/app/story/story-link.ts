import { parseStepRef, type StoryStepRef } from '../../lessons/steps/step-ref.ts';

/** The step that an address names and nothing else: `#ch=s05.count` opens it where it begins. */
export const parseStepFromUrl = (url: string): StoryStepRef | null =>
  parseStepRef(/#ch=([^&]*)$/.exec(url)?.[1]);
