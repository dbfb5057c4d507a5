/** Follows one SELECT from its arrival at an instance until the client has its result. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { QueryReply } from '../../../sim/aurora/messages/messages.ts';
import type { PageNo, SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { type LastSent, lastSentOf, matchReply, withLastSent } from '../../events/reply-matcher.ts';
import { formatValue, type RowValue } from './row-value.ts';

export interface RowRead {
  readonly session: SessionId;
  readonly instance: ActorId;
  readonly statement: Statement;
  readonly lastSent: LastSent;
  /** When the client sent the statement. */
  readonly sinceUs: Micros;
  /** The segment that sent each page that the instance received while the client waited. */
  readonly fetched?: Readonly<Record<PageNo, ActorId>>;
  /** Null while the client waits. */
  readonly reply: Pick<QueryReply, 'result' | 'problem' | 'refused' | 'lost'> | null;
}

export function startRowRead({ envelope }: AuroraEvent): RowRead | null {
  if (envelope.type !== 'QUERY' || envelope.message.statement.kind !== 'select') return null;
  const { session, statement } = envelope.message;
  const { to: instance, sentUs: sinceUs } = envelope;
  const lastSent = lastSentOf(envelope.message, instance);
  return { session, statement, lastSent, instance, sinceUs, reply: null };
}

/** Applies an event to one read. Returns the same object if the event does not concern it. */
export function followRowRead(read: RowRead, event: AuroraEvent): RowRead {
  const { envelope } = event;
  const retry = read.reply?.result ? null : startRowRead(event);
  if (retry?.statement === read.statement)
    return { ...retry, sinceUs: read.sinceUs, lastSent: (read.reply ? retry : read).lastSent };
  if (read.reply || envelope.lost !== null) return read;
  if (envelope.type === 'PAGE' && envelope.to === read.instance)
    return { ...read, fetched: { [envelope.message.page.no]: envelope.from, ...read.fetched } };
  const reply = matchReply(read.lastSent, event);
  return reply ? { ...read, reply } : withLastSent(read, event);
}

/** Returns the last column of the first row that the client received, or undefined without a result. */
export function valueInReply(reply: Pick<QueryReply, 'result'> | null): RowValue | undefined {
  if (reply?.result?.kind !== 'rows') return undefined;
  const [row] = reply.result.rows;
  return row ? formatValue(row.at(-1)) : null;
}
