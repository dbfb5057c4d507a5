/** Words the immediate result of a kill, a restart or a partition, for the live caption and the steps. */

import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, HostView } from '../../sim/aurora/view/view.ts';
import type { NodeOrInstanceView } from '../../status/components/nodes.ts';
import {
  currentWriter,
  isComingOnline,
  isNodeReachable,
  nodeStatus,
} from '../../status/components/nodes.ts';
import { hostsInZone } from '../../status/components/zones.ts';
import { formatList } from '../../text/format.ts';
import { formatNodesWithVerb } from '../../text/node-names.ts';

/** Returns a phrase such as "A1 and B1 are down". */
export function describeHosts(hosts: readonly HostView[]): string {
  const [state, other] = new Set(hosts.map((host) => nodeStatus(host).label));
  const names = hosts.map(({ id }) => id);
  const subject = names.length === 3 ? `${formatList(names)} are` : formatNodesWithVerb(names);
  return `${subject} ${other ? 'unreachable' : state}`;
}

/** Names an instance by its role if it is the first writer. */
export function instanceName(view: ClusterView, id: string): string {
  if (id !== 'W') return id;
  return currentWriter(view)?.id === id ? 'the writer' : 'the old writer';
}

/** Returns a clause such as "A1 is down" or "the old writer is back". */
export function machineResult(view: ClusterView, machine: NodeOrInstanceView, act: Act): string {
  const { id } = machine;
  if (machine.state === 'lost') return `${id}’s disk is destroyed`;
  const isBeingReplaced = id === 'W' && (view.control.failover?.target ?? id) !== id;
  const back = act.op === 'isolate' ? 'reconnected' : 'back';
  const state = isNodeReachable(machine) ? back : nodeStatus(machine).label;
  return `${isBeingReplaced ? 'the old writer' : instanceName(view, id)} is ${state}`;
}

/** Returns a clause such as "AZ A is partitioned". */
export function zoneResult(view: ClusterView, act: Extract<Act, { readonly az: string }>): string {
  if (act.op === 'crash-zone') return `AZ ${act.az} is down`;
  if ('on' in act) return `AZ ${act.az} is ${act.on ? 'partitioned' : 'reconnected'}`;
  return `AZ ${act.az} is ${hostsInZone(view, act.az).some(isComingOnline) ? 'restarting' : 'back'}`;
}
