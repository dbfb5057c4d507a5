import type { LessonName } from '../../../lessons/names.ts';

/** Returns the URL fragment that opens a screen from its start. Chapters are named like `s05`. */
export const questionFragment = (name: LessonName): string =>
  `#${/^s\d/.test(name) ? 'ch' : 'q'}=${name}`;
