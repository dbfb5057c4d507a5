/**
 * A link's `list` key names the parts whose depths the contents show, as in `row,failures`. A question's
 * name or number stands for its part. `chapters` and `puzzles` expand every part that has some, `read`
 * expands the misconceptions, and any other word expands none.
 */

import { isStepName } from '../names.ts';
import { restoreQuestionName } from '../released/restore.ts';
import { PART_DEPTHS, type PartDepths } from './depths.ts';
import { partOf } from './outline.ts';

export function isRowExpanded(list: string, row: PartDepths): boolean {
  if (list === 'chapters') return true;
  if (list === 'puzzles') return row.exercises.some(isStepName);
  const names = list.split(',').flatMap((item) => restoreQuestionName(item) ?? []);
  return names.map(partOf).includes(row);
}

const MISCONCEPTIONS_NAME = 'read';

export const listsMisconceptions = (list: string): boolean =>
  list.split(',').includes(MISCONCEPTIONS_NAME);

/** Returns the `list` with one section expanded or collapsed. */
export const toggleSection = (list: string, section: PartDepths | 'misconceptions'): string =>
  [
    ...PART_DEPTHS.filter((row) => isRowExpanded(list, row) !== (row === section)).map(
      ({ part }) => part,
    ),
    ...(listsMisconceptions(list) !== (section === 'misconceptions') ? [MISCONCEPTIONS_NAME] : []),
  ].join() || 'course';
