/** The captions and words that only a statement which the user typed needs. */

import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { waitsForLock } from '../../../analysis/requests/typed-statement.ts';
import { mainStep, type WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { hasLostWriter } from '../../../analysis/writes/write-progress.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { minQuorumSize } from '../../../sim/aurora/volume/quorum.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import { findInstanceView, isNodeReachable, nodeStatus } from '../../../status/components/nodes.ts';
import { spellCount, spellNumber } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { markRowId, shorten } from '../../../text/word.ts';
import type { StepCaption } from '../library/step.ts';
import { actResultCaption, afterActResult, withActResult } from './acts.ts';
import { readerName } from './read-captions.ts';
import { explainResult, nameResult } from './result-caption.ts';
import {
  type AnyMoment,
  isReadMoment,
  isWriteMoment,
  keywordOf,
  leavesTransactionOpen,
  type ReadMoment,
  requestOf,
  type WriteMoment,
} from './step-moment.ts';
import { progressInGroup } from './write-acks.ts';

/** A caption has room for about two lines of SQL. */
const MAX_SQL_LENGTH = 90;

function sqlOf(moment: AnyMoment): string {
  if (isWriteMoment(moment)) return shorten(moment.request.text, MAX_SQL_LENGTH);
  const { select } = moment.request;
  return select ? shorten(printStatement(select.statement), MAX_SQL_LENGTH) : '';
}

/** Each change of a row first logs the old row as undo. */
function countRows({ logged }: WriteLifecycle): number {
  const rows = logged.flatMap(({ delta }) =>
    delta.kind === 'append-undo' ? `${delta.entry.root} ${delta.entry.key}` : [],
  );
  return new Set(rows).size;
}

function nameRow(write: WriteLifecycle): string {
  const change = rowChangeOf(write);
  return change ? `row ${markRowId(shorten(change.shownKey))}` : 'a row';
}

/** Counts the rows that the picture does not follow. Returns nothing for a single row. */
function describeOtherRows(write: WriteLifecycle): string {
  const count = countRows(write);
  const pages = write.logged
    .filter(({ delta }) => delta.kind === 'put-row')
    .map(({ page }) => page);
  return count > 1
    ? ` The picture follows ${nameRow(write)}, one of ${spellCount(count, 'row')} on ${spellCount(new Set(pages).size, 'page')}.`
    : '';
}

function describeRowChange(write: WriteLifecycle): string {
  const { before, after } = rowChangeOf(write) ?? {};
  const row = nameRow(write);
  if (after === null) return `marked ${row} as deleted in`;
  return before === null ? `added ${row} to` : `changed ${row} in`;
}

function refusedCaption(moment: AnyMoment, id: string): StepCaption {
  const instance = findInstanceView(moment.view, id);
  const isReachable = !!instance && isNodeReachable(instance);
  const isReadOnly = isReachable && instance.role === 'replica';
  let detail = `The client’s connection to ${id} can no longer be used.`;
  if (instance && !isReachable) detail = `${id} is ${nodeStatus(instance).label}.`;
  else if (isReadOnly) detail = `${id} is a read replica, and this statement needs the writer.`;
  return {
    id: 'typed.refused',
    headline: `${id} does not run your ${keywordOf(moment)}.`,
    detail,
    claim: { isClientWaiting: true },
    subject: {
      parts: [`machine:${id}`, 'client'],
      label: 'the instance you asked',
      phrase: 'does not run',
    },
  };
}

const replicaCaption = (moment: AnyMoment, id: string): StepCaption => ({
  id: 'typed.at-replica',
  headline: `Your ${keywordOf(moment)} reaches ${nameInRole('read replica', id)}.`,
  detail: 'A replica cannot change data. It refuses a write, unless it forwards it to the writer.',
  claim: { replica: id },
  subject: {
    parts: [`machine:${id}`, 'client'],
    label: 'read-only instance',
    phrase: 'read replica',
  },
});

const lockCaption = (moment: AnyMoment, id: string): StepCaption => ({
  id: 'typed.locked',
  headline: `Your ${keywordOf(moment)} waits for a lock.`,
  detail: 'Another transaction has locked the row. Storage is not involved in this wait.',
  claim: { isClientWaiting: true },
  subject: {
    parts: [`machine:${id}`, 'client'],
    label: 'row locks: in this instance',
    phrase: 'a lock',
  },
});

const openCaption = (moment: WriteMoment): StepCaption => ({
  id: 'typed.open',
  headline: `Your ${keywordOf(moment)} is done, but not committed.`,
  detail: `Inside a transaction, the reply does not wait for storage. Only the COMMIT does.${describeOtherRows(moment.request)}`,
  claim: { isCommitted: false },
  subject: { parts: ['client'], label: 'open transaction', phrase: 'not committed' },
});

/** A COMMIT changes no row, so its steps are about its commit record. */
function commitWords(moment: WriteMoment, caption: StepCaption): Partial<StepCaption> {
  const { request: write } = moment;
  switch (caption.id) {
    case 'step.statement':
      return { detail: 'The writer checks whether the transaction has changes to make durable.' };
    case 'step.in-memory':
      return {
        id: 'typed.commit-record',
        headline: 'Your COMMIT adds a commit record to the log.',
        detail: `The transaction has changed ${spellCount(countRows(write), 'row')}. Without this record, recovery would roll it back.`,
        claim: { isCommitted: false, isDurable: false },
        subject: {
          parts: [`machine:${write.instance}`],
          label: 'commit record: only in memory',
          phrase: 'a commit record',
        },
      };
    case 'step.sent':
      return {
        headline: 'The commit record leaves the writer.',
        detail:
          'The writer sends the rows’ redo without waiting for a COMMIT, and never sends a page.',
        subject: {
          ...caption.subject,
          label: 'commit record',
          phrase: 'commit record',
        },
      };
    case 'step.stored':
      return progressInGroup(moment)?.lastLsn === write.commitLsn
        ? { headline: `${write.storedBy} logs the commit record on disk, then acknowledges.` }
        : {};
    case 'step.unchanged':
      return {
        headline: afterActResult(moment, 'This COMMIT had no change to commit.'),
        subject: { parts: ['client'], label: 'empty transaction', phrase: 'This COMMIT' },
      };
    default:
      return {};
  }
}

function writeWords(moment: WriteMoment, { id, detail }: StepCaption): Partial<StepCaption> {
  const { request: write } = moment;
  if (id === 'step.in-memory')
    return { detail: `The writer ${describeRowChange(write)} one page, a 16 KB block of rows.` };
  if (id === 'step.unchanged')
    return { detail: 'It logged no redo, so storage has nothing to store.' };
  return id === 'step.sent' || id === 'step.committed'
    ? { detail: detail + describeOtherRows(write) }
    : {};
}

/** The picture follows the first page that came from storage. This counts all of them. */
function describePages(moment: ReadMoment, followed: string): string {
  const { pagesFromCache: cached, pagesFromStorage: stored } = moment.cost() ?? {};
  if (cached === undefined || stored === undefined) return followed;
  if (stored === 0)
    return `It used ${spellCount(cached, 'page')} from the buffer cache, and none from storage.`;
  const total = `In all, the SELECT used ${spellCount(stored, 'page')} from storage${cached > 0 ? ` and ${spellNumber(cached)} from the buffer cache` : ''}.`;
  // Without a request of its own, it has waited for pages that another session had asked for.
  return moment.request.page ? `${followed} ${total}` : total;
}

function readWords(moment: ReadMoment, caption: StepCaption): Partial<StepCaption> {
  if (caption.id === 'result.plain')
    return {
      headline: `You read ${nameResult(moment)}.`,
      detail: explainResult(moment) ?? describePages(moment, caption.detail),
      subject: { ...caption.subject, phrase: 'You read' },
    };
  if (caption.id !== 'read.cached') return {};
  return {
    headline: `${readerName(moment)} already has every page it needs.`,
    detail: 'They are in its memory, the buffer cache, so no storage node is asked.',
    subject: { ...caption.subject, label: 'cached pages' },
  };
}

/** The captions that predict a commit or a stall from the acks that are still possible. */
const PROSPECTS = ['step.can-commit', 'step.will-stall'];

/** A statement that stays open, or that may change no row, does not have to wait for acks. */
function uncertainCaption(moment: WriteMoment, act: Act): StepCaption | null {
  const isOpen = leavesTransactionOpen(moment);
  if (!isOpen && moment.request.txn !== null) return null;
  const acks = spellCount(minQuorumSize(moment.group.write), 'ack');
  return actResultCaption(moment, act, {
    id: 'typed.after-act',
    detail: isOpen
      ? `Inside a transaction, only the COMMIT waits for a write quorum of ${acks}.`
      : `The statement has logged no change yet. A change needs a write quorum of ${acks}.`,
  });
}

/** Returns the caption of a step that other requests do not have. */
function ownCaption(moment: AnyMoment, general: StepCaption): StepCaption | null {
  const id = requestOf(moment)?.instance ?? '';
  if (
    isWriteMoment(moment) &&
    mainStep(moment.request) === 'open' &&
    !hasLostWriter(moment.request)
  )
    return withActResult(moment, openCaption(moment), false);
  if (moment.act && isWriteMoment(moment) && PROSPECTS.includes(general.id))
    return uncertainCaption(moment, moment.act);
  if (moment.act || moment.isStuck) return null;
  if (waitsForLock(moment.request)) return lockCaption(moment, id);
  if (general.id === 'step.statement' && findInstanceView(moment.view, id)?.role === 'replica')
    return replicaCaption(moment, id);
  return moment.request.steps.at(-1)?.kind === 'refused' ? refusedCaption(moment, id) : null;
}

/** Fits the caption of a write's or a read's step to the typed statement. */
export function typedCaption(moment: AnyMoment, general: StepCaption): StepCaption {
  const { sql, ...caption } = ownCaption(moment, general) ?? general;
  const [first] = moment.request.steps;
  const isAtStart = first?.at.timeUs === moment.view.timeUs && !moment.act;
  const isCommit = requestOf(moment)?.statement.kind === 'commit';
  return {
    ...caption,
    ...((sql || isAtStart) && { sql: sqlOf(moment) }),
    ...(isReadMoment(moment) && readWords(moment, caption)),
    ...(isWriteMoment(moment) && writeWords(moment, caption)),
    ...(isWriteMoment(moment) && isCommit && commitWords(moment, caption)),
  };
}
