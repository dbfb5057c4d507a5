/** The page that the reader has chosen in the picture. A link stores it as the question's sliders. */
import { groupOfPage } from '../../../analysis/requests/row/latest-page.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';

export interface ChosenPage {
  readonly page: number;
  readonly group: GroupView;
}

/** A choice records the number of acts so far, because the next write or kill takes its place. */
export const slidersForPage = (moment: QuestionMoment, page: number): readonly number[] => [
  page,
  pastInterventions(moment).length,
];

export function findChosenPage(moment: QuestionMoment): ChosenPage | null {
  const [page = -1, actCount] = moment.sliderSteps;
  if (!Number.isInteger(page) || page < 0 || actCount !== pastInterventions(moment).length)
    return null;
  const group = groupOfPage(moment, page);
  return group ? { page, group } : null;
}
