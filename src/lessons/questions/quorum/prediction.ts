import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { commitsWithin } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';
import { failurePeriods, KILL_ORDER } from './failure-periods.ts';

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'];

export const prediction: Prediction = {
  leadIn: [
    {
      headline: 'Instances run your SQL. Storage nodes keep the data.',
      detail:
        'An instance is a database server. One instance, the writer, makes every change. Read replicas only read.',
      outlines: [{ ids: ['W'], label: 'instance' }],
    },
    {
      headline: 'Each storage node holds a segment: one copy of the data.',
      detail:
        'Six segments with the same data form a protection group. The writer has a connection to each.',
      outlines: [{ ids: KILL_ORDER.toSorted(), label: 'protection group' }],
    },
  ],
  prompt: {
    headline: 'Storage nodes fail one by one. Which failure stops writes?',
    detail: 'Make a prediction, and the simulation will test it.',
  },
  choices: ['The first', 'The third', 'The fourth'],
  plannedActs: KILL_ORDER.map((target) => ({ op: 'crash', target })),
  observe(notes, moment) {
    const { group } = moment;
    const periods = failurePeriods(moment);
    const writing = periods.filter(
      ({ fromUs, toUs }) => commitsWithin(notes, fromUs, toUs).length > 0,
    );
    const tolerated = Math.max(0, ...writing.map(({ down }) => down.length));
    // While a quorum is left, a lack of commits means only that the next kill came too soon.
    if (tolerated < group.copies - minQuorumSize(group.write)) return null;
    return periods.some(({ down }) => down.length === tolerated + 1)
      ? `The ${ORDINALS[tolerated]}`
      : null;
  },
};
