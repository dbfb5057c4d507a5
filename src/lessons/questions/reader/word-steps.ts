/** The reader writes the word while the replica is slow, and reads it there before and after it catches up. */
import { writeOutcome } from '../../../analysis/history/write-lifecycle.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { quoteWord } from '../../../text/word.ts';
import { writeWordAct } from '../../stepping/word-acts.ts';
import {
  findWordRead,
  findWordWrite,
  readWordAct,
  sentUs,
  untilResult,
  valueRead,
} from '../main-path/word-requests.ts';
import { ORDER_ID, wordAt } from '../main-path/word-run.ts';
import { pastInterventions } from '../prediction/observations.ts';
import type { CaptionText, QuestionAction, QuestionCaption, QuestionMoment } from '../question.ts';

const readAction = (id: string): QuestionAction => ({
  label: `Read it on ${id}`,
  acts: [readWordAct(id)],
  until: untilResult(2_000),
});

/** Returns the reader's SELECT, unless another act has followed it. */
export const latestRead = (moment: QuestionMoment) =>
  pastInterventions(moment).at(-1)?.act.op === 'sql' ? findWordRead(moment) : null;

function resultText(moment: QuestionMoment, id: string, value: string): CaptionText {
  const claim = { valueRead: value, replica: id };
  return value === wordAt(moment)
    ? {
        id: 'reader.fresh',
        step: 'Catch up',
        claim,
        headline: `Now ${id} returns ${quoteWord(value)}.`,
        detail:
          'Its read point has passed your commit. To be sure of reading your own write at once, ask the writer.',
      }
    : {
        id: 'reader.stale',
        step: 'Read',
        claim,
        headline: `${id} returns the old value, ${quoteWord(value)}.`,
        detail:
          'The query ran at a read point before your commit. Sharing storage does not remove replica lag.',
      };
}

/** Adds the word's steps to `lag`, the caption about the replica's speed. */
export function withWordSteps(
  moment: QuestionMoment,
  replica: InstanceView,
  lag: QuestionCaption,
): QuestionCaption {
  const { id, readPoint } = replica;
  const unanswered = { ...lag, isAnswered: false };
  if (sentUs(moment, 'update') === undefined) {
    const acts = [writeWordAct(ORDER_ID, wordAt(moment), 'W')];
    return { ...unanswered, action: { label: 'Update your row', acts, until: untilResult(700) } };
  }
  const value = latestRead(moment) && valueRead(moment);
  if (value === wordAt(moment)) return { ...resultText(moment, id, value), isAnswered: true };
  if (value) return { ...resultText(moment, id, value), action: lag.action ?? readAction(id) };
  const write = findWordWrite(moment);
  if (!write || (write.reply && writeOutcome(write) !== 'committed')) return lag;
  if (sentUs(moment, 'select') !== undefined) return { action: readAction(id), ...unanswered };
  if (!write.reply || readPoint >= (write.commitLsn ?? 0))
    return { ...unanswered, action: readAction(id) };
  return {
    id: 'reader.committed',
    step: 'Write',
    claim: { replica: id, showsDurable: true, showsText: ['committed'] },
    headline: `${quoteWord(wordAt(moment))} is committed, but ${id} has not applied it.`,
    detail: `A commit waits for storage nodes, never for a replica. What does a query on ${id} return now?`,
    action: readAction(id),
  };
}
