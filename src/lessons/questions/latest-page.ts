import type { GroupView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { segmentPageView } from '../../sim/aurora/view/view-segment-contents.ts';
import { applyDelta } from '../../sim/database/pages/delta.ts';
import type { Page } from '../../sim/database/pages/page.ts';
import type { QuestionMoment } from './question.ts';

/** Returns the protection group whose page range contains page `no`. */
export const groupOfPage = (
  { view }: Pick<QuestionMoment, 'view'>,
  no: number,
): GroupView | undefined =>
  view.groups.find(({ firstPage, lastPage }) => no >= firstPage && no <= lastPage);

/**
 * Reconstructs page `no` from the full segment with the highest SCL. Returns undefined if there is
 * no such segment.
 */
export function reconstructLatestPage(
  moment: Pick<QuestionMoment, 'view'>,
  world: World,
  no: number,
): Page | undefined {
  const fullSegments =
    groupOfPage(moment, no)?.segments.filter(({ kind }) => kind === 'full') ?? [];
  const [first, ...others] = fullSegments;
  if (!first) return undefined;
  const best = others.reduce((highest, each) => (each.scl > highest.scl ? each : highest), first);
  const { stored, laterRecords } = segmentPageView(world, best.id, no);
  return laterRecords.reduce<Page>(
    (page, { lsn, delta }) => applyDelta(page, no, lsn, delta),
    stored,
  );
}
