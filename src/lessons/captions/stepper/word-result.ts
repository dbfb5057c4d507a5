/** Words the result of a later read of the row to which the reader wrote a word. */

import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { describeFate } from '../../../analysis/wording/fate.ts';
import { fateOf } from '../../../analysis/writes/write-fate.ts';
import { wordOfStatement } from '../../../scenario/acts/written-words.ts';
import { quoteRowValue } from '../../../text/word.ts';
import type { StepCaption } from '../library/step.ts';
import { findLostGroup } from './disks.ts';
import { wasLagging } from './read-verdict.ts';
import type { ReadMoment } from './step-moment.ts';

function explainAbsence(moment: ReadMoment, write: WriteLifecycle): string {
  const fate = moment.inspect((world) => fateOf(write, world));
  if (fate.storage === 'discarded') return `Your write ${describeFate(fate).predicate}.`;
  if (!write.isRecovered && !write.isConfirmed)
    return 'The writer had not confirmed your write when this read began.';
  return wasLagging(moment, write)
    ? 'The replica had not applied your write yet. That is replica lag.'
    : 'A later write has changed your row.';
}

/** Returns `stuck` itself, unless the read waits for a word that no restart can bring back. */
export function withLostWord(moment: ReadMoment, stuck: StepCaption): StepCaption {
  const { wordWrite } = moment.request;
  if (!wordWrite || !findLostGroup(moment, wordWrite)) return stuck;
  const { label } = describeFate(moment.inspect((world) => fateOf(wordWrite, world)));
  return {
    ...stuck,
    id: 'read.word-lost',
    headline: `This read is stuck: ${quoteRowValue(wordOfStatement(wordWrite.statement))} is ${label}.`,
    detail: 'Every disk that had your word is destroyed, so no restart can bring it back.',
  };
}

/** Returns `plain` itself for a read of any other row. */
export function withWordResult(moment: ReadMoment, plain: StepCaption): StepCaption {
  const { wordWrite, select } = moment.request;
  if (!wordWrite) return plain;
  const value = valueInReply(select?.reply ?? null) ?? null;
  const isWord = value === wordOfStatement(wordWrite.statement);
  if (isWord && findLostGroup(moment, wordWrite))
    return {
      ...plain,
      id: 'result.word-in-memory',
      headline: `The client reads ${quoteRowValue(value)}, but no disk has it.`,
      detail: `It came from ${select?.instance}’s memory. Every disk that had your word is destroyed.`,
    };
  return isWord
    ? {
        ...plain,
        id: 'result.word',
        headline: `The client reads your word, ${quoteRowValue(value)}.`,
        detail: `${plain.detail} We keep the workload off your row.`,
      }
    : {
        ...plain,
        id: 'result.not-word',
        headline: `The client reads ${quoteRowValue(value)}, not your word.`,
        detail: explainAbsence(moment, wordWrite),
      };
}
