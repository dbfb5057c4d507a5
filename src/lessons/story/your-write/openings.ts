import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import {
  createSixCopiesRun,
  SANDBOX_SIM_US_PER_SECOND,
  SIX_COPIES_START_POSITION,
} from '../../../scenario/six-copies-run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import type { QuestionOpening } from '../../kit/question.ts';

/** The run that a visitor without a link sees. */
export const HOME_OPENING: QuestionOpening = {
  run: createHomeRun(),
  at: HOME_START_POSITION,
  rateUs: SANDBOX_SIM_US_PER_SECOND,
  isLive: true,
};

export const TERABYTE_OPENING: QuestionOpening = {
  ...HOME_OPENING,
  run: createTerabyteRun(),
  at: TERABYTE_START_POSITION,
};

/** What the published link `#q=1` opens. */
export const SANDBOX_OPENING: QuestionOpening = {
  ...HOME_OPENING,
  run: createSixCopiesRun(),
  at: SIX_COPIES_START_POSITION,
};
