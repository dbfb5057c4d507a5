import {
  deliveryStatusOf,
  describePayload,
  messageKindLabel,
  spacetimeActorName,
} from '../../../../graphics/scene/spacetime/message-text.ts';
import { formatCount } from '../../../../text/format.ts';
import { useClusterView } from '../../../kit/hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import { useViewHistory } from '../frame/view-history.tsx';
import { ViewPlaceholder } from '../frame/view-placeholder.tsx';
import { MESSAGE_HISTORY } from './message-history.ts';
import { useExcerpt } from './use-excerpt.ts';

const MAX_ROWS = 200;

const formatMillis = (us: number): string => (us / 1_000).toFixed(3);

/** The table version of the space-time view, with one row per message, newest first. */
export function SpacetimeTable() {
  const view = useClusterView();
  const latest = useViewHistory(MESSAGE_HISTORY);
  const { excerpt, isLoading } = useExcerpt();
  if (!view || isLoading) return <ViewPlaceholder />;
  const history = excerpt?.history ?? latest();
  const messages = history.messages
    .filter(({ kind }) => kind !== 'heartbeat')
    .slice(-MAX_ROWS)
    .reverse();
  const count = formatCount(messages.length, 'message');
  return (
    <DataTable
      caption={
        excerpt
          ? `${excerpt.description} Its ${count}, newest first, without repeats (simulated).`
          : `Latest ${count}, newest first, without heartbeats (simulated).`
      }
      headers={[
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
        spacetimeActorName(view, message.from),
        spacetimeActorName(view, message.to),
        formatMillis(message.sentUs),
        message.lost === null ? formatMillis(message.dueUs) : 'never',
        message.lost ?? deliveryStatusOf(message, view.timeUs, history.isSlow(message)),
        message.count,
        describePayload(message),
      ])}
    />
  );
}
