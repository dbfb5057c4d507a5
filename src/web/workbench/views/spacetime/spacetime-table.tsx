import {
  actorDisplayName,
  deliveryStatusOf,
  describePayload,
  messageKindLabel,
} from '../../../../graphics/scene/spacetime/message-words.ts';
import { formatCount } from '../../../../text/format.ts';
import { useView } from '../../hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import { useMessages } from './use-messages.ts';

const MAX_ROWS = 200;

const inMillis = (us: number): string => (us / 1_000).toFixed(3);

/** The diagram as a table: one row a message, newest first. */
export function SpacetimeTable() {
  const view = useView();
  const history = useMessages()();
  if (!view) return null;
  const messages = history.messages
    .filter(({ kind }) => kind !== 'heartbeat')
    .slice(-MAX_ROWS)
    .reverse();
  return (
    <DataTable
      caption={`Latest ${formatCount(messages.length, 'message')}, newest first, without heartbeats (simulated).`}
      heads={[
        'Message',
        'Kind',
        'From',
        'To',
        'Sent (ms)',
        'Arrives (ms)',
        'Status',
        'Records',
        'Contents',
      ]}
      rows={messages.map((message) => [
        message.order,
        messageKindLabel(message.kind),
        actorDisplayName(view, message.from),
        actorDisplayName(view, message.to),
        inMillis(message.sentUs),
        message.lost === null ? inMillis(message.dueUs) : 'never',
        message.lost ?? deliveryStatusOf(message, view.timeUs, history.isSlow(message)),
        message.count,
        describePayload(message),
      ])}
    />
  );
}
