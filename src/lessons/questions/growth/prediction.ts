import { notesOfType } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';

const CHOICES = {
  added: 'Into a new protection group',
  enlarged: 'Into enlarged segments',
  refused: 'Nowhere, until you add storage',
};

export const prediction: Prediction = {
  prompt: {
    headline: 'The volume is full. Where do new rows go?',
    detail:
      'The volume is all of a cluster’s storage. This one has a single protection group, in which 8 pages stand for 10 GB.',
  },
  choices: Object.values(CHOICES),
  observe(notes) {
    const [commit] = notesOfType(notes, 'commit-returned');
    if (!commit) return notesOfType(notes, 'growth-refused').length > 0 ? CHOICES.refused : null;
    return notesOfType(notes, 'group-founded', 0, commit.timeUs).length > 0 ? CHOICES.added : null;
  },
};
