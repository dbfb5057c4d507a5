import type { AuroraMessage } from '../aurora-event.ts';
import type { WriteAckMessage } from '../messages/messages.ts';
import type { LogRecord } from '../volume/record.ts';
import { parseSegmentId } from '../volume/topology.ts';
import { controlMessageLabel } from './control-message-content.ts';
import type { FlightKind, FlightView } from './view.ts';

const FLIGHT_KIND_BY_TYPE: Readonly<Record<string, FlightKind>> = {
  QUERY: 'query',
  RAW: 'query',
  REPLY: 'reply',
  FORWARD: 'query',
  FORWARDED: 'reply',
  WRITE: 'redo',
  ACK: 'ack',
  STREAM: 'stream',
  ATTACHED: 'stream',
  RESUMED: 'stream',
  FALLEN_BEHIND: 'refusal',
  FEEDBACK: 'feedback',
  ATTACH: 'feedback',
  READ_PAGE: 'page-request',
  PAGE: 'page',
  READ_REFUSED: 'refusal',
  REFUSED: 'refusal',
  GOSSIP: 'gossip',
  GOSSIP_FILL: 'gossip-fill',
  FETCH_BLOCK: 'gossip',
  BLOCK: 'gossip-fill',
  STAGE: 'backup',
  RESTORE: 'backup',
  POINTS: 'heartbeat',
  RECOVERY_READ: 'recovery',
  RECOVERY_STATE: 'recovery-answer',
  TRUNCATE: 'recovery',
  TRUNCATED: 'recovery-answer',
  OPEN_VOLUME: 'order',
  VOLUME_OPENED: 'order',
  VOLUME_REFUSED: 'refusal',
  RECORD_RANGE: 'order',
  RANGE_RECORDED: 'order',
  VOLUME_READY: 'order',
  REGISTER: 'order',
  ROLE: 'order',
  TAKE_OVER: 'order',
  LAUNCH: 'order',
  SHUT_DOWN: 'order',
  REJOIN: 'order',
  REPLICA_REMOVED: 'order',
  HEARTBEAT: 'heartbeat',
  HEALTH_CHECK: 'heartbeat',
  HEALTHY: 'heartbeat',
  RESOLVE: 'order',
  ENDPOINT: 'order',
  COPY: 'order',
  COPY_PART: 'hydration',
  JOIN: 'order',
  JOINED: 'order',
  MEMBERSHIP: 'order',
  RECORDED: 'order',
  ASK_MEMBERSHIP: 'order',
  ANSWERS: 'order',
  SUSPECT: 'order',
  RETIRING: 'order',
};

/**
 * Returns the display category of a message type, or undefined if messages of that type are not
 * displayed.
 */
export const flightKindOf = (type: string): FlightKind | undefined => FLIGHT_KIND_BY_TYPE[type];

/** The fields of `FlightView` that describe a message's payload. */
export type MessageContent = Pick<
  FlightView,
  'group' | 'first' | 'last' | 'count' | 'undoes' | 'txns' | 'page' | 'label'
>;

const EMPTY_CONTENT: MessageContent = {
  group: null,
  first: null,
  last: null,
  count: 0,
  undoes: 0,
  txns: [],
  page: null,
  label: '',
};

/** Describes a message's payload from the message alone, without reading any actor's state. */
export function messageContent(message: AuroraMessage, from: string): MessageContent {
  switch (message.type) {
    case 'WRITE':
    case 'STAGE':
      return recordsContent(message.records, message.group);
    case 'STREAM':
      return recordsContent(message.records, null);
    case 'ACK':
      return ackContent(message);
    case 'READ_PAGE': {
      const { page, readPoint } = message;
      return { ...EMPTY_CONTENT, page, last: readPoint, label: `page ${page}` };
    }
    case 'PAGE': {
      const { page } = message;
      const { group } = parseSegmentId(message.segment);
      return {
        ...EMPTY_CONTENT,
        group,
        page: page.no,
        last: page.lsn,
        label: `page ${page.no}@${page.lsn}`,
      };
    }
    case 'GOSSIP': {
      const { scl, segment } = message;
      return {
        ...EMPTY_CONTENT,
        group: parseSegmentId(segment).group,
        last: scl,
        label: `${scl}?`,
      };
    }
    case 'GOSSIP_FILL': {
      const { records, segment } = message;
      return recordsContent(records, parseSegmentId(segment).group);
    }
    case 'READ_REFUSED':
      return { ...EMPTY_CONTENT, label: message.reason };
    case 'FETCH_BLOCK':
    case 'BLOCK': {
      const { page, lsn, segment } = message;
      const { group } = parseSegmentId(segment);
      return { ...EMPTY_CONTENT, group, page, last: lsn, label: `page ${page}` };
    }
    case 'RECOVERY_READ':
    case 'RECOVERY_STATE':
    case 'TRUNCATE':
    case 'REFUSED':
      return { ...EMPTY_CONTENT, group: message.group, label: controlMessageLabel(message) ?? '' };
    default:
      return { ...EMPTY_CONTENT, label: controlMessageLabel(message) ?? from };
  }
}

function recordsContent(records: readonly LogRecord[], group: number | null): MessageContent {
  const first = records[0]?.lsn ?? null;
  const last = records[records.length - 1]?.lsn ?? null;
  const txns = [...new Set(records.map(({ txn }) => txn).filter((txn) => txn !== 0))];
  const count = records.length;
  const undoes = records.filter(({ kind }) => kind === 'clr').length;
  const span = first === last ? `${first ?? ''}` : `${first}–${last} ×${count}`;
  const label = count > 0 && undoes === count ? `undo ${span}` : span;
  return { group, first, last, count, undoes, txns, page: null, label };
}

function ackContent({ group, scl, got }: WriteAckMessage): MessageContent {
  const [first = scl] = got;
  return { ...EMPTY_CONTENT, group, first, last: got.at(-1) ?? scl, count: got.length };
}
