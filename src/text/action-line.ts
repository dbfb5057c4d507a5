/** How the sandbox and the guide show the line that stands while an action plays. */

import type { ActionLine, Caption } from './caption.ts';
import { inTransit, type Subject } from './subject.ts';

export const MIN_LINE_MS = 1_200;

/** How long a line must stand to be read. */
export const readingMs = (headline: string): number =>
  Math.max(MIN_LINE_MS, 250 * headline.split(' ').length);

/** A line without a subject keeps the colors of `previous`, so that the picture does not flash. */
export const captionOfLine = (line: ActionLine, previous: Subject | undefined): Caption => ({
  ...line,
  detail: '',
  subject: inTransit(line.subject ?? previous),
});
