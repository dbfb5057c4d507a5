/** Divides one SELECT into steps: its arrival, the read of its page if it needs one, and its result. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { positionOf, type WithSteps, withStep } from '../../events/step.ts';
import {
  type FollowedRead,
  followRead,
  isReadFinished,
  type ReadStepKind,
  startRead,
} from '../read/followed-read.ts';
import type { WriteLifecycle } from '../write/write-lifecycle.ts';
import { rowChangeOf } from './row-change.ts';
import { followRowRead, type RowRead, startRowRead } from './row-read.ts';

/** `refused` means that no instance has accepted the statement, and the client is retrying it. */
export type SelectStepKind = 'refused' | 'query' | 'locked' | ReadStepKind | 'result';

export interface FollowedSelect extends WithSteps<SelectStepKind> {
  /** Null if a link starts at a page request that came later than its statement. */
  readonly select: RowRead | null;
  /** Null unless the instance has asked storage for the page. */
  readonly page: FollowedRead | null;
  /** The write whose row is read back, if any. */
  readonly write: WriteLifecycle | null;
  /** The earlier write of the reader's word to this row, if the read is not its read-back. */
  readonly wordWrite?: WriteLifecycle | null;
  /** Set for “Read it again”, which branches off after a read's result or after its page's coalescing. */
  readonly repeatsAfter?: 'read' | 'coalescing';
  /** True once the instance has sent the result. */
  readonly isAnswered: boolean;
}

const hasOwnNote = (
  { select }: FollowedSelect,
  { notes }: AuroraEvent,
  type: 'statement' | 'replied',
): boolean => notes.some((note) => note.type === type && note.session === select?.session);

export function isSelectFinished({ select, steps }: FollowedSelect): boolean {
  const kind = steps.at(-1)?.kind;
  return kind === 'result' || kind === 'failed' || (!select && kind === 'returned');
}

/** False for an event in which another instance, or another session's statement, needs a page. */
const canRequestPage = ({ instance, session }: RowRead, { envelope }: AuroraEvent): boolean =>
  envelope.to === instance &&
  !('session' in envelope.message && envelope.message.session !== session);

function followPage(read: FollowedSelect, event: AuroraEvent): FollowedSelect {
  const { page: before, select, isAnswered } = read;
  // An empty cache also fetches the pages that lead to the row's.
  const write = read.write ?? read.wordWrite;
  if (!before && (isAnswered || (select && !canRequestPage(select, event)))) return read;
  const page = before
    ? followRead(before, event)
    : startRead(event, (write && rowChangeOf(write))?.page);
  if (!page || page === before) return read;
  const added = page.steps.slice(before?.steps.length);
  return { ...read, page, steps: added.length > 0 ? [...read.steps, ...added] : read.steps };
}

/** Applies the event in which an instance starts to run the statement. */
function accept(read: FollowedSelect, event: AuroraEvent): FollowedSelect {
  const select = read.select && { ...read.select, instance: event.envelope.to };
  const next = followPage(
    { ...read, select, isAnswered: hasOwnNote(read, event, 'replied') },
    event,
  );
  return next.page ? next : withStep(next, 'query', positionOf(event));
}

/** Returns the read that begins in this event, with a statement or a page request. */
export function startSelect(
  event: AuroraEvent,
  write: WriteLifecycle | null,
  wordWrite: WriteLifecycle | null = null,
): FollowedSelect | null {
  const select = startRowRead(event);
  if (!select && !startRead(event)) return null;
  const read: FollowedSelect = {
    select,
    page: null,
    write,
    wordWrite,
    isAnswered: false,
    steps: [],
  };
  return !select || hasOwnNote(read, event, 'statement')
    ? accept(read, event)
    : withStep(read, 'refused', positionOf(event));
}

function followReply(read: FollowedSelect, event: AuroraEvent): FollowedSelect {
  const { envelope } = event;
  if (!read.select) return read;
  const isAnswered = read.isAnswered || hasOwnNote(read, event, 'replied');
  const select = envelope.type === 'QUERY' ? read.select : followRowRead(read.select, event);
  return select === read.select && isAnswered === read.isAnswered
    ? read
    : { ...read, select, isAnswered };
}

function lastStep(
  { select, page, isAnswered, steps }: FollowedSelect,
  { notes }: AuroraEvent,
): SelectStepKind | null {
  if (select?.reply?.result) return 'result';
  // The instance still fetches the page after its client has timed out.
  if (select?.reply) return !page || isReadFinished(page) ? 'failed' : null;
  const hasStopped = notes.some(
    (note) => note.type === 'instance' && note.instance === select?.instance,
  );
  return hasStopped && !isAnswered && steps.at(-1)?.kind !== 'refused' ? 'failed' : null;
}

/** Applies an event to one read. Returns the same object if the event does not concern it. */
export function followSelect(read: FollowedSelect, event: AuroraEvent): FollowedSelect {
  if (isSelectFinished(read)) return read;
  const isRefused = read.steps.at(-1)?.kind === 'refused';
  if (isRefused && hasOwnNote(read, event, 'statement')) return accept(read, event);
  const next = followReply(isRefused ? read : followPage(read, event), event);
  const kind = isSelectFinished(next) ? null : lastStep(next, event);
  return kind ? withStep(next, kind, positionOf(event)) : next;
}
