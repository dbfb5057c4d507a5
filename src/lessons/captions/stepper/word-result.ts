/** Words the result of a later read of the row to which the reader wrote a word. */
import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { writeOutcome } from '../../../analysis/requests/write/write-outcome.ts';
import { wordOfStatement } from '../../../scenario/acts/written-words.ts';
import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import { quoteRowValue } from '../../../text/word.ts';
import type { StepCaption } from '../library/step.ts';
import { wasLagging } from './read-verdict.ts';
import type { ReadMoment } from './step-moment.ts';

function explainAbsence(moment: ReadMoment, write: WriteLifecycle): string {
  const outcome = writeOutcome(write);
  const isAnnulled = write.logged.some(({ lsn, group }) =>
    isRecordAnnulled(moment.view, lsn, group),
  );
  if (isAnnulled || outcome === 'lost' || outcome === 'commit-lost')
    return 'Your write was lost, because recovery did not find its commit.';
  if (outcome !== 'survived' && !write.isConfirmed)
    return 'The writer had not confirmed your write when this read began.';
  return wasLagging(moment, write)
    ? 'The replica had not applied your write yet. That is replica lag.'
    : 'A later write has changed your row.';
}

/** Returns `plain` itself for a read of any other row. */
export function withWordResult(moment: ReadMoment, plain: StepCaption): StepCaption {
  const { wordWrite, select } = moment.request;
  if (!wordWrite) return plain;
  const value = valueInReply(select?.reply ?? null) ?? null;
  return value === wordOfStatement(wordWrite.statement)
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
