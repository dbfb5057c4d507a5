import { valueInReply } from '../../analysis/history/row/row-read.ts';
import type { RowValue } from '../../analysis/history/row/row-value.ts';
import { hasLostWriter } from '../../analysis/history/write-lifecycle.ts';
import { formatCount, spellCount } from '../../text/format.ts';
import { quoteWord } from '../../text/word.ts';
import { readVerdict } from './read-verdict.ts';
import { hostOf, type ReadMoment, type StepCaption } from './step-moment.ts';
import { nameChange } from './value-text.ts';

const nameValue = (value: RowValue): string => (value === null ? 'no row' : quoteWord(value));

/** Says where the page came from. */
function describeSource({ request: { page, select }, group }: ReadMoment): string {
  if (!page)
    return `${select?.instance} had the page in its buffer cache, so it was not reconstructed.`;
  const { segment, recordCount, page: no } = page.shown;
  return recordCount
    ? `${hostOf(group, segment)} reconstructed page ${no} from an old version and ${spellCount(recordCount, 'redo record')}.`
    : `${hostOf(group, segment)} already had the current version of page ${no}.`;
}

function plainCaption(moment: ReadMoment): StepCaption {
  const reply = moment.request.select?.reply ?? null;
  const count = reply?.result?.kind === 'rows' ? reply.result.rows.length : 0;
  const result = count > 1 ? formatCount(count, 'row') : nameValue(valueInReply(reply) ?? null);
  return { headline: `The client reads ${result}.`, detail: describeSource(moment) };
}

/** Returns the caption for a result that has reached the client. */
export function resultCaption(moment: ReadMoment): StepCaption {
  const { write, select } = moment.request;
  const verdict = readVerdict(moment);
  if (!write || !verdict) return plainCaption(moment);
  const read = `You read ${nameValue(verdict.value)}.`;
  const wasConfirmed = write.reply?.problem === null;
  const subject = wasConfirmed ? 'The commit' : 'The write';
  switch (verdict.kind) {
    case 'kept':
      return {
        headline: hasLostWriter(write) ? `${read} ${subject} survived.` : read,
        detail: describeSource(moment),
      };
    case 'overwritten':
      return {
        headline: `${read} A later write changed the row.`,
        detail: `The application has kept writing since it sent ${nameChange(write)}.`,
      };
    case 'lagging':
      return {
        headline: `${read} ${select?.instance} is behind the writer.`,
        detail: `It had not applied ${nameChange(write)} yet. That is replica lag, and not a lost write.`,
      };
    case 'lost':
      return {
        headline: `${read} ${subject} was lost.`,
        detail: wasConfirmed
          ? `The writer confirmed ${nameChange(write)}, but recovery did not find it.`
          : `The writer never confirmed ${nameChange(write)}, so the client must send it again.`,
      };
  }
}
