/**
 * Shows where a row is stored (SIGMOD'17 §2.2 and §4.2.1), on the 1 TB picture. The reader's row goes
 * to the six nodes of its protection group, a second database shares that group, and the volume grows.
 */
import { workloadOf } from '../../../analysis/cluster/context.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';
import { ORDER_ID, wordAt, wordIn } from '../word-run.ts';
import { afterGrowthText, killedText, killLine, latestText, updateLine } from './captions.ts';
import { growAction, growingCaption } from './growth.ts';
import { createRenderer } from './picture.ts';
import { followUp, prediction } from './prediction.ts';
import { untilCommitted } from './recipients.ts';
import { isSameRow, writtenRows } from './row-location.ts';
import { OTHER_ORDER, opening, PART, type RowUpdate, SHOP, updateAct } from './run.ts';

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !canWrite(view)) return null;
  const growing = growingCaption(moment, killedText);
  if (growing) return growing;
  if (view.groups.length > moment.run.scenario.config.groups) {
    const again = growAction(moment);
    return { ...afterGrowthText(moment), otherActions: again ? [again] : [], isAnswered: true };
  }
  if (isQueryPending(view) && !moment.inspect(workloadOf).on)
    return {
      id: 'row.writing',
      claim: { isClientWaiting: true },
      headline: 'The writer runs your UPDATE.',
      detail:
        'It finds the row’s page in the table’s index. The page’s number decides the protection group.',
      action: { label: 'Next step', until: untilCommitted() },
    };
  const rows = writtenRows(moment);
  const text = latestText(moment, rows[0]);
  const isWritten = ({ table, key }: RowUpdate): boolean =>
    rows.some((row) => isSameRow(row, { ...table, key }));
  const update = (label: string, row: RowUpdate): QuestionAction => ({
    label,
    line: updateLine(row),
    acts: [updateAct(writer.id, row)],
    until: untilCommitted(),
  });
  const own = { table: SHOP, key: ORDER_ID, word: wordAt(moment) };
  if (!isWritten(own)) return { ...text, action: update('Update your row', own) };
  const grow = isWritten(PART) && growAction(moment);
  if (grow) return { ...text, action: grow };
  return {
    ...text,
    action: update('Use a second database', PART),
    otherActions: isWritten(OTHER_ORDER) ? [] : [update('Update another row', OTHER_ORDER)],
  };
}

export const question: Question = {
  steps: ['Groups', 'Nodes', 'Your row', 'Databases', 'Growth'],
  hasFixedZoom: true,
  prediction,
  followUp,
  opening,
  caption,
  lineAfter: killLine,
  createRenderer,
  wordIn,
};
