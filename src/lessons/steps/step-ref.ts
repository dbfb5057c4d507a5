/** A step of the story, and the chapter it is of. */
export interface StoryStepRef {
  readonly chapter: string;
  /** '' for the first of the chapter. */
  readonly step: string;
}

/** The step that a text such as `s05.count`, or `s05`, names; null for anything else. Links and settings hold such texts. */
export function parseStepRef(text: unknown): StoryStepRef | null {
  if (typeof text !== 'string') return null;
  const [, chapter, step = ''] = /^(s\d\d)(?:\.([a-z0-9-]{1,40}))?$/.exec(text) ?? [];
  return chapter === undefined ? null : { chapter, step };
}

/** The text that names a step. */
export const formatStepRef = ({ chapter, step }: StoryStepRef): string =>
  step ? `${chapter}.${step}` : chapter;
