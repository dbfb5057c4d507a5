import { pastInterventions } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';
import { commitRaceFor } from './race.ts';

const CHOICES = {
  small: 'Under twice as long',
  medium: '2 to 20 times as long',
  large: 'Over 20 times as long',
};

export const prediction: Prediction = {
  prompt: {
    headline: 'Both commit the same update. How long does MySQL take?',
    detail:
      'Aurora keeps six copies. Mirrored MySQL keeps four, on a primary and a standby. Compare its time with Aurora’s.',
  },
  choices: Object.values(CHOICES),
  observe(_notes, moment) {
    const write = pastInterventions(moment).find(({ act }) => act.op === 'sql');
    const race = write && commitRaceFor(moment.run, write);
    if (!race || moment.view.timeUs < write.at.timeUs + race.startDelayUs + race.mysql.waitedUs)
      return null;
    const ratio = race.mysql.waitedUs / race.aurora.waitedUs;
    if (ratio < 2) return CHOICES.small;
    return ratio <= 20 ? CHOICES.medium : CHOICES.large;
  },
};
