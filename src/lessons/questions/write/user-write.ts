import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { QuestionMoment } from '../question.ts';

/** What the reader has written last; null while somebody else has. */
export const latestUserWrite = ({ write }: QuestionMoment): WriteLifecycle | null =>
  write?.session === FIRST_CONSOLE_SESSION ? write : null;
