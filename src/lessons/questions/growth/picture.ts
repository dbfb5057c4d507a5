import { reconstructLatestPage } from '../../../analysis/requests/row/latest-page.ts';
import type { PageUse } from '../../../graphics/scene/lesson-diagrams/group-pages.ts';
import type { VolumeData } from '../../../graphics/scene/lesson-diagrams/volume-picture.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { initialSpaceBitmap, pageIndexesInBitmap } from '../../../sim/database/pages/layout.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { committedUpdate } from './update.ts';

/**
 * Reads each group's used pages from its space map. The pages that are allocated when a group is
 * created are internal, and belong to no table.
 */
const pageUses = (moment: QuestionMoment, changed: PageNo | undefined) =>
  moment.inspect((world) =>
    moment.view.groups.map(({ id, firstPage, lastPage }) => {
      const body = reconstructLatestPage(moment, world, firstPage)?.body;
      const internal = pageIndexesInBitmap(initialSpaceBitmap(id));
      const used = body?.kind === 'space' ? pageIndexesInBitmap(body.used) : [];
      return Array.from({ length: lastPage - firstPage + 1 }, (_, k): PageUse => {
        if (internal.includes(k)) return 'internal';
        if (!used.includes(k)) return 'free';
        return firstPage + k === changed ? 'changed' : 'table';
      });
    }),
  );

/** Keeps the first group in the middle. After an update, only the groups that got its redo are green. */
export function chooseGrowthPicture(moment: QuestionMoment): Partial<VolumeData> {
  const { view, group } = moment;
  const update = committedUpdate(moment);
  const picture = { focus: view.groups[0] ?? group, pages: pageUses(moment, update?.page) };
  if (!update) return picture;
  const appearances = view.groups.map(({ id }) =>
    update.groups.includes(id) ? 'written' : 'idle',
  );
  return { ...picture, appearances };
}
