import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { isWriting, writerOf } from '../components/machines.ts';
import type { ClusterStatus } from './contract.ts';

/** A new writer is there, and nobody who writes has found it yet; null otherwise. */
export function describeClientReconnect(view: ClusterView): ClusterStatus | null {
  const { clients, control } = view;
  const writer = writerOf(view);
  if (!control.failover || !writer || !isWriting(writer)) return null;
  const applications = clients.filter(({ kind }) => kind === 'application');
  const isFound = applications.some((client) => client.endpoint === writer.id);
  if (applications.length === 0 || isFound) return null;
  return {
    headline: `${writer.id} is the writer, but clients have not reconnected.`,
    why: 'They keep using the old address until their DNS cache expires.',
    action: null,
    isHalted: true,
    awaits: true,
  };
}
