import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { currentWriter, isActiveWriter } from '../components/nodes.ts';
import type { ClusterStatus } from './status-types.ts';

/**
 * Returns a status if a failover has produced a new writer but no application client has
 * reconnected to it. Returns null otherwise.
 */
export function describeClientReconnect(view: ClusterView): ClusterStatus | null {
  const { clients, control } = view;
  const writer = currentWriter(view);
  if (!control.failover || !writer || !isActiveWriter(writer)) return null;
  const applications = clients.filter(({ kind }) => kind === 'application');
  const hasReconnected = applications.some((client) => client.endpoint === writer.id);
  if (applications.length === 0 || hasReconnected) return null;
  return {
    headline: `${writer.id} is the writer, but clients have not reconnected.`,
    detail: 'They keep using the old address until their DNS cache expires.',
    action: null,
    blocksWrites: true,
    isWaiting: true,
  };
}
