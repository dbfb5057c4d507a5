/** What Search offers first during a presented tour, for the questions of an audience. */

import { openMisconception } from '../../../../app/course/open-misconception.ts';
import { MISCONCEPTIONS } from '../../../../lessons/articles/misconceptions.ts';
import { VERDICT_LABELS } from '../../../../lessons/articles/verdict.ts';
import { STORY } from '../../../../lessons/story/order.ts';
import type { PageServices } from '../../../kit/hooks/page.ts';
import { QUESTION_DESTINATIONS } from './palette-destinations.ts';
import type { PaletteEntry } from './palette-entries.ts';

export const takesQuestions = ({ store, links }: PageServices): boolean =>
  store.getState().presenting && links.tours.state.getState() !== null;

/** The first part is the sandbox itself, which asks nothing. */
export const STORY_QUESTIONS: readonly PaletteEntry[] = STORY.slice(1).flatMap(
  ({ name }) => QUESTION_DESTINATIONS.find(({ id }) => id === `question ${name}`) ?? [],
);

export const MISCONCEPTION_ENTRIES: readonly PaletteEntry[] = MISCONCEPTIONS.map((each) => ({
  id: `misconception ${each.id}`,
  name: `“${each.claim}”`,
  category: VERDICT_LABELS[each.verdict].toLowerCase(),
  onSelect: (page) => void openMisconception(page, each),
}));
