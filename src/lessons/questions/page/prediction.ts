import { notesOfType, pastInterventions } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';

const CHOICES = {
  rebuilt: 'An up-to-date page',
  stored: 'The page as it is on disk',
  log: 'The old page and its redo records',
};

export const prediction: Prediction = {
  prompt: {
    headline: 'R1 needs this page. What does storage send back?',
    detail:
      'The replica has not cached the page. Storage has an old version of it, and newer redo records, numbered by LSN.',
  },
  choices: Object.values(CHOICES),
  observe(notes, moment) {
    const read = pastInterventions(moment).find(({ act }) => act.op === 'sql');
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
