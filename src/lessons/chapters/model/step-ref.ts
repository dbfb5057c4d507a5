export interface StepRef {
  readonly chapter: string;
  /** An empty string means the chapter's first step. */
  readonly step: string;
}

/** A step's name in links and settings, such as `s05.count`. A chapter's own ID names its first step. */
export type StepName = `s${number}${string}`;

/**
 * Parses a step reference such as `s05.count` or `s05`, as stored in links and settings. Returns
 * null for any other input.
 */
export function parseStepRef(text: unknown): StepRef | null {
  if (typeof text !== 'string') return null;
  const [, chapter, step = ''] = /^(s\d\d)(?:\.([a-z0-9-]{1,40}))?$/.exec(text) ?? [];
  return chapter === undefined ? null : { chapter, step };
}

export const formatStepRef = ({ chapter, step }: StepRef): StepName =>
  (step ? `${chapter}.${step}` : chapter) as StepName;
