import { firstActUs, notesOfType } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';

const CHOICES = {
  page: 'The whole changed page',
  statement: 'The SQL statement',
  change: 'Only the change',
};
const PAGE_BYTES = 16_384;

export const prediction: Prediction = {
  prompt: {
    headline: 'You update one row. What does the writer send to storage?',
    detail: 'Rows are stored in 16 KB pages, and six storage nodes each keep a copy of this one.',
  },
  choices: Object.values(CHOICES),
  observe(notes, moment) {
    const [batch] = notesOfType(notes, 'batch-sent', firstActUs(moment, 'sql'));
    if (!batch) return null;
    return batch.bytes < PAGE_BYTES ? CHOICES.change : CHOICES.page;
  },
};
