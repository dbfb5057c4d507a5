import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import type { ClusterView, FlightKind } from '../../../sim/aurora/view/view.ts';
import { formatCount } from '../../../text/format.ts';
import { formatMillis, formatShortDuration } from '../../../text/time.ts';
import { formatLsnRangeWithCount } from '../drawing/quantity-text.ts';
import type { Micros } from '../drawing/view-types.ts';
import { eventKindLabel } from './event-styles.ts';

const MESSAGE_KIND_LABELS: Readonly<Record<FlightKind, string>> = {
  query: 'Statement',
  reply: 'Reply',
  redo: 'Redo batch',
  ack: 'Acknowledgment',
  stream: 'Redo stream',
  feedback: 'Replica feedback',
  'page-request': 'Page request',
  page: 'Page',
  refusal: 'Rejection',
  gossip: 'Gossip',
  'gossip-fill': 'Gossip fill',
  recovery: 'Recovery request',
  'recovery-answer': 'Recovery response',
  hydration: 'Repair data',
  backup: 'Backup',
  heartbeat: 'Heartbeat',
  order: 'Control message',
};

export const messageKindLabel = (kind: FlightKind): string => MESSAGE_KIND_LABELS[kind];

type Actors = Pick<ClusterView, 'groups' | 'instances'>;

const SERVICE_NAMES: Readonly<Record<string, string>> = {
  control: 'the control plane',
  S3: 'S3',
  cluster: 'the cluster endpoint',
  restored: 'the restored volume',
};

/** Returns an actor's display name, such as `B2’s copy of group 0`, `R1` or `app1`. */
export function spacetimeActorName({ groups, instances }: Actors, actor: string): string {
  if (actor === 'W' && instances.some(({ id, role }) => id === actor && role === 'writer'))
    return 'the writer';
  const [group, member] = actor.split('/');
  if (member === undefined) return SERVICE_NAMES[actor] ?? actor;
  const segment = groups[Number(group)]?.segments.find(({ id }) => id === actor);
  if (segment && groups.length === 1) return segment.host;
  return `${segment ? `${segment.host}’s copy` : `copy ${member.split('@')[0]}`} of group ${group}`;
}

const recordsText = (first: number | null, last: number | null, count: number): string =>
  first === null || last === null
    ? formatCount(count, 'record')
    : `LSN ${formatLsnRangeWithCount(first, last, count)}`;

export function describePayload(message: SentMessage): string {
  const { kind, first, last, count, page, label } = message;
  if (message.isError) return 'error';
  if (page !== null)
    return `page ${page}${kind === 'page' && last !== null ? ` as of LSN ${last}` : ''}`;

  if (count > 0) return recordsText(first, last, count);
  // Only an ack that lists no records reaches this line and is described by its SCL. Other acks are
  // described by their records, which can lie beyond a gap and thus above the SCL.
  if (kind === 'ack' || kind === 'gossip') return `SCL ${last}`;
  if (kind === 'stream') return 'VDL update only';
  return ['query', 'reply', 'feedback'].includes(kind) ? '' : label;
}

export type DeliveryStatus = 'in flight' | 'arrived' | 'slow' | 'ignored' | 'lost';

export function deliveryStatusOf(
  message: SentMessage,
  nowUs: Micros,
  slow: boolean,
): DeliveryStatus {
  if (message.dueUs > nowUs) return 'in flight';
  if (message.lost !== null) return 'lost';
  if (message.ignored) return 'ignored';
  return slow ? 'slow' : 'arrived';
}

export function describeMessage(
  view: Actors,
  message: SentMessage,
  nowUs: Micros,
  slow: boolean,
): string {
  const { kind, from, to, sentUs, dueUs, lost } = message;
  const payload = describePayload(message);
  const subject = `${MESSAGE_KIND_LABELS[kind]}${payload ? ` (${payload})` : ''}`;
  const route = `${spacetimeActorName(view, from)} to ${spacetimeActorName(view, to)}`;
  const duration = formatShortDuration(dueUs - sentUs);
  const outcome = {
    'in flight': 'still in flight',
    arrived: `took ${duration}`,
    slow: `took ${duration} (slow)`,
    ignored: `took ${duration} and was ignored`,
    lost: `never arrived (${lost})`,
  }[deliveryStatusOf(message, nowUs, slow)];
  return `${subject} from ${route}: sent at ${formatMillis(sentUs, 3)}, ${outcome}.`;
}

export const describeLaneEvent = (view: Actors, { actor, text, atUs }: ActorLocalEvent): string =>
  `At ${formatMillis(atUs, 3)}, ${spacetimeActorName(view, actor)} ${text}.`;

export function describeEventStreak(view: Actors, events: readonly ActorLocalEvent[]): string {
  const [first] = events;
  const last = events.at(-1);
  if (first === undefined || last === undefined) return '';
  if (events.length === 1) return describeLaneEvent(view, first);
  const span =
    last.atUs > first.atUs ? ` within ${formatShortDuration(last.atUs - first.atUs)}` : '';
  return `${events.length} “${eventKindLabel(first.action)}” events in a row${span}. ${describeLaneEvent(view, last)}`;
}
