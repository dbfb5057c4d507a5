import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import { readVerdict } from './read-verdict.ts';
import { type AnyMoment, isReadMoment, isWriteMoment } from './step-moment.ts';
import { readBackAct } from './word-acts.ts';

/** Returns what the main button does after a request's last step. */
export function actionAtEnd(moment: AnyMoment): 'write' | 'read' | 'coalesce' | 'resume' {
  if (moment.isTyped) return 'resume';
  if (isWriteMoment(moment))
    return readBackAct(moment.request, moment.request.instance) ? 'read' : 'write';
  const { write } = moment.request;
  const change = write && rowChangeOf(write);
  if (!change || !isReadMoment(moment)) return 'resume';
  const verdict = readVerdict(moment)?.kind;
  if (!verdict || verdict === 'lagging') return 'read';
  const isInLogs =
    moment.request.repeatsAfter !== 'coalescing' &&
    !isRecordAnnulled(moment.view, change.lsn, moment.group.id) &&
    moment.group.segments.every(({ floor }) => floor < change.lsn);
  return verdict === 'kept' && isInLogs ? 'coalesce' : 'resume';
}
