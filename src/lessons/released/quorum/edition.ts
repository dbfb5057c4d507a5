import { groupQuorumStatus } from '../../../analysis/requests/write/group-status.ts';
import {
  currentWriter,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/nodes.ts';
import { isSelectAct, pastInterventions } from '../../kit/observations.ts';
import type { FollowUp, Prediction, Question } from '../../kit/question.ts';
import { createRenderer, opening } from '../../questions/quorum/failure-run.ts';
import { followUp, prediction } from '../../questions/quorum/prediction.ts';

const releasedPrediction: Prediction = {
  ...prediction,
  leadIn: [
    {
      id: 'quorum.tiers',
      subject: { parts: ['machine:W'], label: 'a database instance', phrase: 'One instance' },
      claim: { copies: 6 },
      headline: 'Instances run your SQL. Storage nodes keep the data.',
      detail: 'An instance is a database server. One instance, the writer, makes every change.',
    },
    {
      id: 'quorum.group',
      subject: {
        parts: ['nodes'],
        label: 'six copies: a protection group',
        phrase: 'one copy of the data',
      },
      claim: { copies: 6 },
      headline: 'Each storage node holds a segment: one copy of the data.',
      detail:
        'Six segments with the same data form a protection group. The writer has a connection to each.',
    },
  ],
};

const releasedFollowUp: FollowUp = {
  ...followUp,
  prompt: {
    id: 'quorum.follow-up',
    step: 'Read',
    subject: {
      parts: ['count', 'nodes'],
      label: 'the writer’s count',
      phrase: 'fewer than three',
    },
    claim: {},
    headline: 'The writer needs rows from storage. Can it get them?',
    detail: 'The rows are not in its memory, and fewer than three segments are left.',
  },
  isDue(moment) {
    const { view, group } = moment;
    const { reachable, readQuorum, readsOk } = groupQuorumStatus(view, group, null);
    const writer = currentWriter(view);
    if (!writer || !isNodeReachable(writer) || view.hosts.some(isNodeRestarting)) return false;
    const hasRead = pastInterventions(moment).some(({ act }) => isSelectAct(act));
    // With one segment left, two of the choices would be the same.
    return !hasRead && readsOk && reachable > 1 && reachable < readQuorum;
  },
};

export const edition: Partial<Question> = {
  prediction: releasedPrediction,
  followUp: releasedFollowUp,
  opening,
  createRenderer,
};
