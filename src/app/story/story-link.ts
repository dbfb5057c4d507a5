import { parseStepRef, type StoryStepRef } from '../../lessons/steps/place.ts';

/** The step that an address names and nothing else: `#ch=s05.count` opens it where it begins. */
export const stepOfAddress = (address: string): StoryStepRef | null =>
  parseStepRef(/#ch=([^&]*)$/.exec(address)?.[1]);
