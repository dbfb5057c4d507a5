import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { withLogsDuringRecovery } from '../logs-picture.ts';
import type { QuestionRenderer } from '../question.ts';
import { createSixNodeRenderer } from '../six-node-picture.ts';
import { recoveryLogsAt } from './recovery-progress.ts';

/** Creates this question's renderer, which shows the segments' logs during a failover. */
export const createFailoverRenderer = (measure: MeasureText): QuestionRenderer =>
  withLogsDuringRecovery(measure, recoveryLogsAt, createSixNodeRenderer(measure));
