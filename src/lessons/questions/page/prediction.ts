import { isSelectAct, notesOfType, pastInterventions } from '../../kit/observations.ts';
import type { Prediction } from '../../kit/question.ts';
import { rebootActs } from './cache-hit.ts';

const CHOICES = {
  rebuilt: 'An up-to-date page',
  stored: 'The page as it is on disk',
  log: 'The old page and its redo records',
};

export const prediction: Prediction = {
  prompt: {
    id: 'page.prompt',
    claim: {},
    headline: 'R1 needs this page. What does storage send back?',
    detail:
      'The replica has not cached it. Storage has only an old version, and newer redo records.',
    subject: {
      parts: ['inside:stored page', 'inside:log'],
      label: 'the page on disk',
      phrase: 'this page',
    },
  },
  choices: Object.values(CHOICES),
  plannedActs: rebootActs('R1'),
  observe(notes, moment) {
    const read = pastInterventions(moment).find(({ act }) => isSelectAct(act));
    if (read?.act.op !== 'sql') return null;
    const { endpoint } = read.act;
    const answers = notesOfType(notes, 'page-answered', read.at.timeUs).filter(
      ({ instance }) => instance === endpoint,
    );
    if (answers.some(({ applied }) => applied > 0)) return CHOICES.rebuilt;
    // The query may first read unchanged pages of the B+tree.
    const hasEnded = notesOfType(notes, 'replied', read.at.timeUs).some(
      ({ instance }) => instance === endpoint,
    );
    return hasEnded && answers.length > 0 ? CHOICES.stored : null;
  },
};
