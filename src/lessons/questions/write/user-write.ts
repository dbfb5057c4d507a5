import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { QuestionMoment } from '../../kit/question.ts';

/** Returns the latest write if the user issued it, or null if it came from another session. */
export const latestUserWrite = ({ write }: QuestionMoment): WriteLifecycle | null =>
  write?.session === FIRST_CONSOLE_SESSION ? write : null;
