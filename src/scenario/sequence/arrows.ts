import { errorNumberOf } from '../../sim/aurora/application/mysql-errors.ts';
import type { AuroraEnvelope } from '../../sim/aurora/aurora-event.ts';
import type {
  QueryReply,
  RedoStreamMessage,
  WriteAckMessage,
} from '../../sim/aurora/messages/messages.ts';
import type { ForwardResponse } from '../../sim/aurora/messages/messages-forwarding.ts';
import { toTruncatedLine } from '../../sim/aurora/narration/format.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { flightKindOf, messageContent } from '../../sim/aurora/view/message-content.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import { FIRST_POOL_SESSION } from '../../sim/database/statements/connections.ts';
import { messageDisplayName } from '../../text/message-names.ts';

/** An arrow has no room for more, and a whole INSERT would list all its rows. */
const MAX_SQL_LENGTH = 100;

export interface MessageArrow {
  readonly envelope: AuroraEnvelope;
  readonly from: string;
  readonly to: string;
  readonly kind: FlightKind;
  /** The reason that the message was lost or rejected, or null if the receiver accepted it. */
  readonly lossReason: string | null;
  /**
   * The note that the writer emitted when it counted this ack. Null for other messages and for acks
   * that were not counted.
   */
  readonly ackNote: NoteOf<'acked'> | null;
}

/**
 * Mermaid arrow styles: dashed for responses, open for asynchronous messages. Other kinds use
 * `REQUEST_ARROWHEAD`.
 */
const ARROWHEADS: Readonly<Partial<Record<FlightKind, string>>> = {
  ack: '-->>',
  reply: '-->>',
  page: '-->>',
  refusal: '-->>',
  'recovery-answer': '-->>',
  stream: '-)',
  feedback: '-)',
  gossip: '-)',
  'gossip-fill': '-)',
  backup: '-)',
  heartbeat: '-)',
  order: '-)',
  hydration: '-)',
};
const REQUEST_ARROWHEAD = '->>';
const LOST_ARROWHEAD = '-x';

export const arrowheadOf = ({ kind, lossReason }: MessageArrow): string =>
  lossReason === null ? (ARROWHEADS[kind] ?? REQUEST_ARROWHEAD) : LOST_ARROWHEAD;

export const arrowLabel = (arrow: MessageArrow): string =>
  arrow.lossReason === null
    ? contentText(arrow.envelope)
    : `${contentText(arrow.envelope)} (${arrow.lossReason})`;

function contentText({ message, type, from }: AuroraEnvelope): string {
  const { label, group } = messageContent(message, from);
  switch (type) {
    case 'QUERY':
      return toTruncatedLine(message.text, MAX_SQL_LENGTH);
    case 'REPLY':
      return replyText(message);
    case 'FORWARD':
      return typeof message.wants === 'string'
        ? FORWARD_REQUEST_LABELS[message.wants]
        : `forwards ${toTruncatedLine(message.text, MAX_SQL_LENGTH)}`;
    case 'FORWARDED':
      return forwardedText(message);
    case 'WRITE':
      return `redo ${label} for PG ${group}`;
    case 'ACK':
      return ackText(message);
    case 'STREAM':
      return streamText(message, label);
    case 'GOSSIP':
      return `gossip: PG ${group}, SCL ${message.scl}`;
    case 'GOSSIP_FILL':
      return label === ''
        ? `gossip: no missing records for PG ${group}`
        : `gossip: sends redo ${label} for PG ${group}`;
    case 'READ_PAGE':
      return `reads ${label}`;
    case 'PAGE':
      return `page ${message.page.no} at LSN ${message.page.lsn}`;
    case 'ROLE':
    case 'ENDPOINT':
      return `the writer is ${message.writer}`;
    case 'RESTORE':
      return 'data for the restore';
    default:
      return TYPES_WITH_DETAIL.has(type)
        ? `${messageDisplayName(type)}: ${label}`
        : messageDisplayName(type);
  }
}

/** Message types whose canvas label adds detail to their name, such as an epoch or an LSN range. */
const TYPES_WITH_DETAIL: ReadonlySet<string> = new Set([
  'READ_REFUSED',
  'REFUSED',
  'STAGE',
  'FETCH_BLOCK',
  'BLOCK',
  'RECOVERY_READ',
  'RECOVERY_STATE',
  'TRUNCATE',
  'RECORD_RANGE',
  'VOLUME_OPENED',
]);

const FORWARD_REQUEST_LABELS = {
  vdl: 'requests the durable LSN (VDL)',
  end: 'rolls back the open transaction',
} as const;

function forwardedText({ answer }: ForwardResponse): string {
  if (answer.kind === 'ran') return replyText(answer.reply);
  if (answer.kind === 'vdl') return `VDL ${answer.vdl}`;
  return answer.kind === 'working' ? 'still running' : answer.problem;
}

/** Formats an ack. The SCL comes before the stored LSNs because quorums are computed from it. */
function ackText({ group, scl, got }: WriteAckMessage): string {
  const stored = got.length === 0 ? 'nothing new' : formatLsnSpan(got);
  return `ack: PG ${group}, SCL ${scl}, stored ${stored}`;
}

function streamText({ vdl }: RedoStreamMessage, label: string): string {
  return label === '' ? `redo stream: VDL ${vdl}` : `redo stream: ${label}, VDL ${vdl}`;
}

function replyText(reply: QueryReply): string {
  const { session, problem, lost, commit, result } = reply;
  const error = (session ?? 0) >= FIRST_POOL_SESSION ? errorNumberOf(reply) : null;
  if (error !== null && reply.code !== 'duplicate-key') return `error ${error}: ${problem}`;
  if (commit !== null) return `committed transaction ${commit.txn} at LSN ${commit.lsn}`;
  if (problem !== null) return problem;
  if (lost) return 'connection lost';
  return result === null ? 'done' : 'result';
}

/** Formats LSNs as "7", or as a range with a count, such as "7–9 ×3". */
export function formatLsnSpan(lsns: readonly number[]): string {
  const [first] = lsns;
  const last = lsns.at(-1);
  return first === last ? `${first ?? ''}` : `${first}–${last} ×${lsns.length}`;
}

/**
 * Returns the kind of arrow to draw for a message, or null for a message that is internal to a
 * host. Lost messages are always drawn.
 */
export function arrowKindOf({ type, lost }: AuroraEnvelope): FlightKind | null {
  return flightKindOf(type) ?? (lost === null ? null : 'order');
}
