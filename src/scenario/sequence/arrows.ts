import type { AuroraEnvelope } from '../../sim/aurora/aurora-event.ts';
import type {
  QueryReply,
  RedoStreamMessage,
  WriteAckMessage,
} from '../../sim/aurora/messages/messages.ts';
import type { ForwardResponse } from '../../sim/aurora/messages/messages-forwarding.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { flightKindOf, messageContent } from '../../sim/aurora/view/message-content.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import { messageDisplayName } from '../../text/message-names.ts';

/** One message as a line of the diagram. */
export interface MessageArrow {
  readonly envelope: AuroraEnvelope;
  readonly from: string;
  readonly to: string;
  readonly kind: FlightKind;
  /** Why it was for nothing; null when it was heard. */
  readonly lossReason: string | null;
  /** What the writer made of an acknowledgement; null where it did not count. */
  readonly ackNote: NoteOf<'acked'> | null;
}

/** What nobody waits for, what answers, and what asks. */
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

/** What a line says of its message. */
export const arrowLabel = (arrow: MessageArrow): string =>
  arrow.lossReason === null
    ? contentText(arrow.envelope)
    : `${contentText(arrow.envelope)} (${arrow.lossReason})`;

function contentText({ message, type, from }: AuroraEnvelope): string {
  const { label, group } = messageContent(message, from);
  switch (type) {
    case 'QUERY':
      return message.text;
    case 'REPLY':
      return replyText(message);
    case 'FORWARD':
      return typeof message.wants === 'string'
        ? FORWARD_REQUEST_LABELS[message.wants]
        : `forwards ${message.text}`;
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

/** Messages whose label in the picture says more than their name, such as an epoch or an LSN range. */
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

/** SCL first: how far the segment is complete is what a quorum is counted by. */
function ackText({ group, scl, got }: WriteAckMessage): string {
  const stored = got.length === 0 ? 'nothing new' : formatLsnSpan(got);
  return `ack: PG ${group}, SCL ${scl}, stored ${stored}`;
}

function streamText({ vdl }: RedoStreamMessage, label: string): string {
  return label === '' ? `redo stream: VDL ${vdl}` : `redo stream: ${label}, VDL ${vdl}`;
}

function replyText({ problem, lost, commit, result }: QueryReply): string {
  if (commit !== null) return `committed transaction ${commit.txn} at LSN ${commit.lsn}`;
  if (problem !== null) return problem;
  if (lost) return 'connection lost';
  return result === null ? 'done' : 'result';
}

/** Record numbers as "7" or "7–9 ×3". */
export function formatLsnSpan(lsns: readonly number[]): string {
  const [first] = lsns;
  const last = lsns.at(-1);
  return first === last ? `${first ?? ''}` : `${first}–${last} ×${lsns.length}`;
}

/** Whether anybody outside a host sees such a message; a lost one is always worth a line. */
export function arrowKindOf({ type, lost }: AuroraEnvelope): FlightKind | null {
  return flightKindOf(type) ?? (lost === null ? null : 'order');
}
