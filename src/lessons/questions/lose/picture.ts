import type { Note, RowSelection } from '../../../analysis/cluster/model.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type { Question, QuestionMoment, QuestionPicture } from '../../kit/question.ts';
import {
  type AttemptStatus,
  attemptStatus,
  checkedNodes,
  isChoosing,
  sliderOf,
} from './attempt.ts';
import { NEW_WRITER, NODES, writeQuorumOf } from './attempt-run.ts';

const note = (tone: Note['tone'], ...wordings: string[]): Note => ({ wordings, tone });

const HIDDEN = [
  'controls',
  'pages',
  'services',
  'axis',
  'scls',
  'mtrs',
  'epochs',
  'durable line',
] as const;

const IN_BOTH: RowSelection = { isSelected: true, tag: ['in both quorums', 'in both'] };

function holdingNote(hasWrite: boolean, hasReplied: boolean): Note {
  const [tone, verb] = hasWrite ? (['ack', 'has'] as const) : (['plain', 'lacks'] as const);
  return note(tone, hasReplied ? `replied: ${verb} it` : `${verb} the write`, `${verb} it`);
}

function nodeNote(status: AttemptStatus, node: string, isChecked: boolean): Note {
  const { stage, holders, repliers, isKept } = status;
  const hasWrite = holders.includes(node);
  if (stage === 'choosing holders')
    return isChecked ? note('redo', 'gets the write', 'gets it') : note('plain');
  // Recovery may have copied the write to other nodes by now. The logs show that, so only a node
  // whose write was annulled gets a note.
  if (stage === 'reading' || stage === 'read')
    return hasWrite && !isKept ? note('fail', 'write annulled', 'annulled') : note('plain');
  if (stage === 'writing' && !hasWrite) return note('plain');
  return holdingNote(hasWrite, repliers.includes(node));
}

function instanceNotes({ run }: QuestionMoment) {
  const quorum = `${writeQuorumOf(run)} of ${NODES.length}`;
  return {
    W: note('plain', `write quorum: ${quorum}`, `quorum: ${quorum}`, quorum),
    [NEW_WRITER]: note('plain'),
  };
}

function choosePicture(moment: QuestionMoment): ClusterChoice {
  const status = attemptStatus(moment);
  const { stage, write, select, overlap } = status;
  const checked = checkedNodes(stage, moment);
  const selections = isChoosing(stage)
    ? NODES.map((id) => [id, { isSelected: checked.includes(id), hasCheckbox: true }])
    : overlap.map((id) => [id, IN_BOTH]);
  const nodeNotes = NODES.map((id) => [id, nodeNote(status, id, checked.includes(id))]);
  return {
    follows: select ? 'read' : 'write',
    write,
    select,
    // The acks of an earlier write, or the replies to a finished recovery, would mislead.
    countsNodes: stage === 'choosing holders',
    hide: stage === 'read' ? [...HIDDEN, 'count'] : HIDDEN,
    notes: { ...Object.fromEntries(nodeNotes), ...instanceNotes(moment) },
    selections: Object.fromEntries(selections),
  };
}

/** Makes each node's whole row the button of its checkbox. */
function checkboxTargets(
  moment: QuestionMoment,
  boxes: QuestionPicture['boxes'],
): readonly ClusterTarget[] {
  const { stage, holders } = attemptStatus(moment);
  if (!isChoosing(stage)) return [];
  const checked = checkedNodes(stage, moment);
  const nameOf = (id: string): string =>
    stage === 'choosing holders'
      ? `${id} gets the write`
      : `${id} replies (${holders.includes(id) ? 'has' : 'lacks'} the write)`;
  return NODES.flatMap((id) => {
    const checkbox = { slider: sliderOf(stage, id), isChecked: checked.includes(id) };
    const box = boxes[id];
    return box ? { ...box, id: `check:${id}`, name: nameOf(id), entity: null, checkbox } : [];
  });
}

export const createRenderer: Question['createRenderer'] = (measure) => {
  const render = createQuestionRenderer(measure, choosePicture);
  return (moment, viewport, display) => {
    const picture = render(moment, viewport, display);
    return { ...picture, hitTargets: checkboxTargets(moment, picture.boxes) };
  };
};
