import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { currentWriter, isActiveWriter } from '../components/nodes.ts';
import { isCommitting } from './classify.ts';
import type { ClusterStatus } from './status-types.ts';

/** True if some of the workload can reach the writer without looking up the cluster endpoint. */
export function hasWorkloadFound(view: ClusterView, instance: InstanceView): boolean {
  if (isCommitting(view, instance)) return true;
  const { clients, endpoint } = view;
  const { id } = instance;
  const workload = clients.filter(({ kind }) => kind === 'application');
  if (workload.length === 0) return endpoint.writer === id;
  return workload.some(({ writer, chart }) => writer === id && chart !== 'reconnecting');
}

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
  const hasUserSession = clients.some(({ endpoint }) => endpoint === writer.id);
  const cause = 'Its clients use the old address until their DNS cache expires.';
  return {
    id: 'status.reconnecting',
    headline: `${writer.id} is the writer, but the workload has not reconnected.`,
    detail: hasUserSession ? `${cause} Your session already uses ${writer.id}.` : cause,
    claim: { writer: writer.id, withoutClients: writer.id },
    action: null,
    blocksWrites: !isCommitting(view, writer),
    isWaiting: true,
  };
}
