import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { withLogsDuringRecovery } from '../logs-picture.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { createSixNodeRenderer } from '../six-node-picture.ts';
import { lastCommitLsn, recoveryLogsAt } from './recovery-progress.ts';

/** In the order of `recoveryCaption`'s lead-ins. */
const LEAD_IN_FOCUS = ['highest SCL', 'MTR end'] as const;

function focusedLogsAt(moment: QuestionMoment): SixLogs | null {
  const logs = recoveryLogsAt(moment);
  if (!logs || logs.recovery.vdl === null || !findRecoveringInstance(moment.view)) return logs;
  const focus = LEAD_IN_FOCUS[moment.leadInIndex ?? Infinity];
  if (focus) return { ...logs, focus };
  const commitLsn = lastCommitLsn(moment);
  const columns = logs.columns.map((each) => ({ ...each, isInWrite: each.lsn === commitLsn }));
  return { ...logs, columns, focus: 'commit record' };
}

/** Creates this question's renderer, which shows the segments' logs during a failover. */
export const createFailoverRenderer = (measure: MeasureText): QuestionRenderer =>
  withLogsDuringRecovery(measure, focusedLogsAt, createSixNodeRenderer(measure));
