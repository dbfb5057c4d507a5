/** Words the result of a read, and explains a value that is not the expected one. */

import { locateRow } from '../../../analysis/requests/row/locate-row.ts';
import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import type { RowValue } from '../../../analysis/requests/row/row-value.ts';
import { valueInRow } from '../../../analysis/requests/row/row-value.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { describeFate, describeRecovered } from '../../../analysis/wording/fate.ts';
import { fateOf } from '../../../analysis/writes/write-fate.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import { wordOfStatement } from '../../../scenario/acts/written-words.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { hostOf } from '../../../status/components/groups.ts';
import type { Clause } from '../../../text/caption.ts';
import { formatCount, spellCount } from '../../../text/format.ts';
import { quoteRowValue } from '../../../text/word.ts';
import { VALUE_READ } from '../library/read.ts';
import type { StepCaption } from '../library/step.ts';
import { nameWord } from '../library/write.ts';
import { findLostGroup } from './disks.ts';
import { hasNoteSince, readVerdict, wasLagging } from './read-verdict.ts';
import type { ReadMoment } from './step-moment.ts';
import { nameChange } from './value-text.ts';

const writersPage = ({ inspect }: ReadMoment, no: PageNo) =>
  inspect((world) => peekPage(getCurrentWriter(world).context.db.cache, no));

/** True if the writer has changed the requested page beyond the read point. */
export function hasNewerPage(moment: ReadMoment): boolean {
  const read = moment.request.page?.shown;
  return !!read && (writersPage(moment, read.page)?.lsn ?? 0) > read.readPoint;
}

/** Returns null unless the writer has another value in the row than the one that was read. */
function explainOlderValue(moment: ReadMoment, value: RowValue): string | null {
  const { view, request, inspect, isTyped } = moment;
  const { select } = request;
  const address = select && inspect((world) => locateRow(world, view, select.statement));
  const body = address && writersPage(moment, address.page)?.body;
  const row = body?.kind === 'leaf' && body.rows.find(({ key }) => key === address?.key);
  if (!select || !address || !row) return null;
  const newer = valueInRow(row, address);
  if (newer === value) return null;
  const cameFirst =
    view.transactions.some(({ txn }) => txn === row.txn) ||
    hasNoteSince(
      moment,
      select.sinceUs,
      (note) => note.type === 'commit-returned' && note.txn === row.txn,
    );
  if (cameFirst) return `The read came first: ${nameWord(newer)} was not committed when it began.`;
  // A typed SELECT may filter the row out, or read from its transaction's snapshot.
  return isTyped || select.instance === view.endpoint.writer
    ? null
    : `${select.instance} had not applied ${nameWord(newer)} yet. That is replica lag.`;
}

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
function withWordResult(moment: ReadMoment, plain: StepCaption): StepCaption {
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
