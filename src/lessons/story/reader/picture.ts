import type { Note } from '../../../analysis/cluster/model.ts';
import { ADVANCED_MARKS } from '../../../analysis/cluster/options.ts';
import { enabledAction } from '../../../scenario/acts/act-definition.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { formatMillis } from '../../../text/time.ts';
import { quoteWord } from '../../../text/word.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { findWordRead, findWordWrite, readWordAct, UPCOMING_READ } from '../word-requests.ts';
import { wordAt } from '../word-run.ts';
import { HIGH_LAG_US, replicaLagHistory, replicaLagUs } from './lag-history.ts';
import { latestRead, wasRefused } from './word-steps.ts';

const NO_NOTE: Note = { wordings: [], tone: 'plain' };

function lagNote(moment: QuestionMoment): Note {
  const history = replicaLagHistory(moment);
  if (history?.replica.id !== 'R1') return NO_NOTE;
  const lagUs = replicaLagUs(history, moment.view.timeUs);
  return {
    wordings: [`${formatMillis(lagUs, 1)} behind`],
    tone: lagUs > HIGH_LAG_US ? 'warn' : 'page',
  };
}

function unappliedNote(moment: QuestionMoment): Note {
  const readPoint = replicaLagHistory(moment)?.replica.readPoint ?? Infinity;
  if (readPoint >= (findWordWrite(moment)?.commitLsn ?? 0)) return NO_NOTE;
  const word = quoteWord(wordAt(moment));
  return { wordings: [`${word} not applied yet`, `${word} pending`], tone: 'plain' };
}

function chooseWordPicture(moment: QuestionMoment): ClusterChoice {
  const [write, read] = [findWordWrite(moment), latestRead(moment)];
  // The client stays with the replica while it catches up.
  const select = pastInterventions(moment).at(-1)?.act.op === 'slow' ? findWordRead(moment) : read;
  return {
    show: ['replica wires'],
    hide: [...ADVANCED_MARKS, 'acks', 'count', 'services', 'elapsed time'],
    // The caption of a result states the lag itself.
    notes: { R1: read?.reply?.result ? unappliedNote(moment) : lagNote(moment) },
    lsnsPerColumn: 1,
    // Until the word is sent, the picture follows no other client's row.
    upcoming: UPCOMING_READ,
    write,
    select,
    ...(write && { follows: select ? 'read' : 'write' }),
  };
}

/** True if the word has been sent, and R1 is a running or reattaching replica with no read of it under way. */
function canRead(moment: QuestionMoment): boolean {
  const replica = replicaLagHistory(moment)?.replica;
  if (replica?.id !== 'R1' || !(isNodeReachable(replica) || wasRefused(moment))) return false;
  return Boolean(findWordWrite(moment)?.reply) && latestRead(moment)?.reply !== null;
}

const READ_NAME = 'Read your row on R1';
const READ_BUTTON = {
  id: 'read',
  name: READ_NAME,
  entity: null,
  action: enabledAction(READ_NAME, readWordAct('R1')),
};

/** Makes the client a button that reads the row, also while the run plays. */
export const createRenderer: Question['createRenderer'] = (measure) => {
  const render = createQuestionRenderer(measure, chooseWordPicture);
  return (moment, viewport, display) => {
    const picture = render(moment, viewport, display);
    const { client } = picture.boxes;
    if (!client || !canRead(moment)) return picture;
    // On a phone, the button takes in the text around the client, because a zone's kill button is just below.
    const box = viewport.narrow ? { x: 0, y: 0, w: 2 * client.w, h: client.y + client.h } : client;
    return { ...picture, hitTargets: [...picture.hitTargets, { ...READ_BUTTON, ...box }] };
  };
};
