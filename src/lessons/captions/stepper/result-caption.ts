import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import { describeRecovered } from '../../../analysis/wording/fate.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { hostOf } from '../../../status/components/groups.ts';
import type { Clause } from '../../../text/caption.ts';
import { formatCount, spellCount } from '../../../text/format.ts';
import { quoteRowValue } from '../../../text/word.ts';
import { VALUE_READ } from '../library/read.ts';
import type { StepCaption } from '../library/step.ts';
import { explainOlderValue, hasNewerPage } from './newer-write.ts';
import { readVerdict } from './read-verdict.ts';
import type { ReadMoment } from './step-moment.ts';
import { nameChange } from './value-text.ts';
import { withWordResult } from './word-result.ts';

/** Says where the page came from. */
function describeSource(moment: ReadMoment): Clause {
  const { page, select } = moment.request;
  if (!page)
    return {
      text: `${select?.instance} had the page in its buffer cache, so it was not reconstructed.`,
      claim: {},
    };
  const { segment, recordCount, page: no } = page.shown;
  const node = hostOf(moment.group, segment);
  const text = recordCount
    ? `${node} reconstructed page ${no} from an old version and ${spellCount(recordCount, 'redo record')}.`
    : `${node} already had the ${hasNewerPage(moment) ? 'requested' : 'current'} version of page ${no}.`;
  return { text, claim: { served: { node, records: recordCount ?? 0 } } };
}

function resultOf(moment: ReadMoment) {
  const reply = moment.request.select?.reply ?? null;
  const count = reply?.result?.kind === 'rows' ? reply.result.rows.length : 0;
  return { count, value: valueInReply(reply) ?? null };
}

export function nameResult(moment: ReadMoment): string {
  const { count, value } = resultOf(moment);
  return count > 1 ? formatCount(count, 'row') : quoteRowValue(value);
}

/** Returns null unless the writer has a newer value of the one row that was read. */
export function explainResult(moment: ReadMoment): string | null {
  const { count, value } = resultOf(moment);
  return count > 1 ? null : explainOlderValue(moment, value);
}

function plainCaption(moment: ReadMoment): StepCaption {
  const { count, value } = resultOf(moment);
  const [source, result] = [describeSource(moment), nameResult(moment)];
  return {
    id: 'result.plain',
    headline: `The client reads ${result}.`,
    detail: explainResult(moment) ?? source.text,
    claim: { ...source.claim, ...(count > 1 ? { readRows: count } : { valueRead: value }) },
    subject: { parts: ['client'], label: `result: ${result}`, phrase: 'The client' },
  };
}

/** Returns the caption for a result that has reached the client. */
export function resultCaption(moment: ReadMoment): StepCaption {
  const { write, select } = moment.request;
  const verdict = readVerdict(moment);
  if (!write || !verdict) return withWordResult(moment, plainCaption(moment));
  const valueRead = verdict.value;
  const source = describeSource(moment);
  const read = (meaning: string): StepCaption => {
    const caption = VALUE_READ.caption({ value: valueRead, verdict: meaning });
    const parts = [...caption.subject.parts, `page:${select?.instance}`] as const;
    return { ...caption, subject: { ...caption.subject, parts } };
  };
  const wasConfirmed = write.reply?.problem === null;
  const subject = wasConfirmed ? 'The commit' : 'The write';
  switch (verdict.kind) {
    case 'kept': {
      const claim = { ...source.claim, valueRead, writtenValue: valueRead };
      if (!hasLostWriter(write)) return { ...read(''), detail: source.text, claim };
      return {
        ...read(`${subject} survived`),
        id: 'result.survived',
        detail:
          'The crash took the writer’s memory, but the logs were enough. The log is the database.',
        claim,
      };
    }
    case 'overwritten':
      return {
        ...read('A later write changed the row'),
        id: 'result.overwritten',
        detail: `The application has kept writing since it sent ${nameChange(write)}.`,
        claim: { valueRead },
      };
    case 'lagging':
      return {
        ...read(`${select?.instance} is behind the writer`),
        id: 'result.lagging',
        detail: `It had not applied ${nameChange(write)} yet. That is replica lag, and not a lost write.`,
        claim: { valueRead, replica: select?.instance, isAnnulled: false },
      };
    case 'lost':
      return {
        ...read(`${subject} was ${describeRecovered(false, wasConfirmed).label}`),
        id: wasConfirmed ? 'result.commit-lost' : 'result.write-lost',
        detail: wasConfirmed
          ? `The writer confirmed ${nameChange(write)}, but recovery did not find it.`
          : `The writer never confirmed ${nameChange(write)}, so the client must send it again.`,
        claim: { valueRead, isAnnulled: true, isCommitted: wasConfirmed },
      };
  }
}
