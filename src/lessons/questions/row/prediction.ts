import { capitalize, spellNumber } from '../../../text/format.ts';
import { groupOfPage } from '../latest-page.ts';
import { notesOfType } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';

export const prediction: Prediction = {
  prompt: {
    headline: 'You insert one row. How many segments will store it?',
    detail:
      'This volume has 42 segments, in seven protection groups (PGs) and three Availability Zones.',
  },
  choices: ['Three', 'Six', 'All 42'],
  observe(notes, moment) {
    const [commit] = notesOfType(notes, 'commit-returned');
    const record = notesOfType(notes, 'mtr-closed')
      .flatMap(({ records }) => records)
      .find(({ delta }) => delta.kind === 'put-row');
    const group = record && groupOfPage(moment, record.page);
    if (!commit || !record || !group) return null;
    return capitalize(spellNumber(group.segments.filter(({ scl }) => scl >= record.lsn).length));
  },
};
