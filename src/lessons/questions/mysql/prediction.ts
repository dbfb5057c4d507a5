import { pastInterventions } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';
import { commitRaceFor } from './race.ts';

const CHOICES = { both: 'Both', mysql: 'Only MySQL’s', aurora: 'Only Aurora’s' };
/** A commit counts as delayed if it takes this many times as long as before. */
const DELAYED_RATIO = 2;

export const prediction: Prediction = {
  prompt: {
    headline: 'One disk slows down. Whose commits are delayed?',
    detail:
      'Aurora keeps six copies. Mirrored MySQL keeps four, on a primary and a standby. They first race with healthy disks.',
  },
  choices: Object.values(CHOICES),
  observe(_notes, moment) {
    const [first, second] = pastInterventions(moment).filter(({ act }) => act.op === 'sql');
    if (!first || !second) return null;
    const [healthy, slow] = [first, second].map((write) => commitRaceFor(moment.run, write));
    if (!healthy || !slow) return null;
    if (moment.view.timeUs < second.at.timeUs + slow.startDelayUs + slow.mysql.waitedUs)
      return null;
    const isDelayed = (system: 'aurora' | 'mysql'): boolean =>
      slow[system].waitedUs > DELAYED_RATIO * healthy[system].waitedUs;
    if (isDelayed('aurora')) return isDelayed('mysql') ? CHOICES.both : CHOICES.aurora;
    return isDelayed('mysql') ? CHOICES.mysql : 'Neither';
  },
};
