/** The update of an old row, which shows that a full protection group still receives redo. */

import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';

/** Returns the time of each of the user's SQL acts so far, and the kind of its first statement. */
export const pastStatements = (moment: QuestionMoment) =>
  pastInterventions(moment).flatMap(({ at: { timeUs }, act }) =>
    act.op === 'sql' ? { timeUs, kind: act.statements[0]?.kind } : [],
  );

/** True while the volume has just grown for the first time, and no update has been tried. */
export const isUpdateNext = (moment: QuestionMoment): boolean =>
  moment.view.groups.length === 2 &&
  canWrite(moment.view) &&
  !isQueryPending(moment.view) &&
  pastStatements(moment).every(({ kind }) => kind !== 'update');

/** If the latest write is a committed update, returns the row's page and the groups that got redo. */
export function committedUpdate(
  moment: QuestionMoment,
): { readonly page: PageNo | undefined; readonly groups: readonly number[] } | null {
  if (pastStatements(moment).at(-1)?.kind !== 'update') return null;
  const { write } = moment;
  if (!write?.isConfirmed || !write.text.startsWith('UPDATE') || write.groups.length === 0)
    return null;
  return { page: rowChangeOf(write)?.page, groups: write.groups.map(({ id }) => id) };
}
