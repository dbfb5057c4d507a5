import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { findHostView } from '../../../status/components/nodes.ts';
import { commitsWithin, pastInterventions } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'];

export const prediction: Prediction = {
  leadIn: [
    {
      headline: 'Instances run your SQL. Storage nodes keep the data.',
      detail:
        'An instance is a database server. One instance, the writer, makes every change. Read replicas only read.',
    },
    {
      headline: 'Each storage node holds a segment: one copy of the data.',
      detail:
        'Six segments with the same data form a protection group. The hexagon has one sector for each.',
    },
  ],
  prompt: {
    headline: 'Storage nodes fail one by one. Which failure stops writes?',
    detail: 'Make a prediction, and the simulation will test it.',
  },
  choices: ['The first', 'The third', 'The fourth'],
  observe(notes, moment) {
    const { view, group } = moment;
    const acts = pastInterventions(moment);
    const spareCount = group.copies - minQuorumSize(group.write);
    let didCommit = true;
    for (const [i, { at, act }] of acts.entries()) {
      if (act.op !== 'crash' || !findHostView(view, act.target)) return null;
      const commits = commitsWithin(notes, at.timeUs, acts[i + 1]?.at.timeUs);
      // While a quorum is left, a lack of commits means only that the next kill came too soon.
      if (commits.length === 0 && i >= spareCount) return didCommit ? `The ${ORDINALS[i]}` : null;
      didCommit = commits.length > 0;
    }
    return null;
  },
};
