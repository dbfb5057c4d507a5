/**
 * A link's `list` key names the course's expanded rows by question number, as in `2,5`. `chapters`
 * and `puzzles` expand every row that has some, and any other word expands none.
 */
import { questionNumber } from '../questions/names.ts';
import { COURSE_UNITS, type CourseUnit } from './outline.ts';

export function isRowExpanded(list: string, unit: CourseUnit): boolean {
  if (list === 'chapters' || list === 'puzzles') return unit[list].length > 0;
  return list.split(',').includes(`${questionNumber(unit.question)}`);
}

export const toggleRow = (list: string, unit: CourseUnit): string =>
  COURSE_UNITS.filter((each) => isRowExpanded(list, each) !== (each === unit))
    .map(({ question }) => questionNumber(question))
    .join() || 'course';
