/**
 * Shows where a row is stored (SIGMOD'17 §2.2 and §4.2.1). On twelve storage nodes, the reader's row
 * goes to six, another row goes to the other six, and a second database shares their segments.
 */
import { currentWriter } from '../../../status/components/nodes.ts';
import { quoteWord } from '../../../text/word.ts';
import { createQuestionRenderer } from '../cluster-renderer.ts';
import { mainPathQuestion, wordAt } from '../main-path/word-run.ts';
import type { CaptionText, Question, QuestionCaption, QuestionMoment } from '../question.ts';
import { canWrite, isQueryPending } from '../write-readiness.ts';
import { chooseRowPicture } from './picture.ts';
import { followUp, prediction } from './prediction.ts';
import {
  groupName,
  pageName,
  recipientsText,
  secondRowText,
  untilCommitted,
} from './recipients.ts';
import { releasedEdition } from './released/edition.ts';
import { locateLastWrittenRow, type WrittenRow, writtenRows } from './row-location.ts';
import { BLOG, opening, plannedWrites, updateAct } from './run.ts';

const databasesText = (own: WrittenRow, row: WrittenRow): CaptionText => ({
  id: 'row.databases',
  step: 'Databases',
  claim: { databases: 2, writtenGroup: own.group.id, showsText: [own.database, row.database] },
  headline: 'Several databases share the same segments.',
  detail: `The ${row.database}’s ${pageName(row)} is in ${groupName(row.group)}, like ${quoteWord(own.word)} on ${pageName(own)}. A cluster’s storage is one volume, divided by page and not by database.`,
});

function writtenText(moment: QuestionMoment, first: WrittenRow | undefined): CaptionText {
  const row = locateLastWrittenRow(moment);
  if (!first || !row)
    return {
      id: 'row.waiting',
      claim: { isClientWaiting: false, hasWriter: true },
      headline: 'The writer is ready for your next UPDATE.',
      detail: 'Which storage nodes will get its redo records?',
    };
  if (row.database === BLOG.database) return databasesText(first, row);
  if (row.key === first.key) return recipientsText(moment, row, quoteWord(row.word));
  return {
    ...secondRowText(moment, first, row),
    more: [
      'More nodes can therefore take more writes. A failed node affects only the groups that have a segment on it.',
    ],
  };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !canWrite(view)) return null;
  if (isQueryPending(view))
    return {
      id: 'row.writing',
      claim: { isClientWaiting: true },
      headline: 'The writer runs your UPDATE.',
      detail:
        'It finds the row’s page in the table’s index. The page’s number decides the protection group.',
      action: { label: 'Next step', until: untilCommitted() },
    };
  const rows = writtenRows(moment);
  const text = writtenText(moment, rows[0]);
  const next = plannedWrites(wordAt(moment))[rows.length];
  if (!next) return { ...text, isAnswered: true };
  const acts = [updateAct(writer.id, next.table, next.key, next.word)];
  return { ...text, action: { label: next.label, acts, until: untilCommitted() } };
}

export const question: Question = mainPathQuestion(
  {
    steps: ['Predict', 'Your row', 'Another row', 'Databases'],
    prediction,
    followUp,
    opening,
    caption,
    createRenderer: (measure) => createQuestionRenderer(measure, chooseRowPicture),
  },
  releasedEdition,
);
