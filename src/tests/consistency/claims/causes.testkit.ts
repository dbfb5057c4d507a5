/** The causes that a sentence can name, and the state of the simulator that makes each one true. */

import {
  getActorState,
  getControlPlane,
  getCurrentWriter,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { AZS, CONTROL_PLANE_ID, zoneOfHost } from '../../../sim/aurora/volume/topology.ts';

/** A pattern captures the fault's subject, if it has one. */
const CAUSE_PHRASES = {
  down: /\b(the writer|the control plane|(?:Availability Zone|AZ) [ABC]|[ABCRW]\d+) (?:is|was) down\b/gi,
  partitioned:
    /\b(the writer|(?:Availability Zone|AZ) [ABC]|[ABCRW]\d+) (?:is|was) partitioned\b/gi,
  slow: /\b(the writer|[ABCRW]\d+) (?:is|was) slow\b|\bthe slow node ([ABC]\d+)/gi,
  recovering: /\bthe writer (?:is|was) recovering|a failover (?:is|was) replacing the writer/gi,
  loss: /([\d.]+)% of messages (?:are|were) lost/g,
  links: /links to storage (?:are|were) cut/gi,
  'quorum-change': /a quorum change ha[sd] too few nodes/gi,
} as const;

export interface NamedCause {
  /** A member of `listFaults`, such as "down the writer". */
  readonly fault: string;
  readonly isPast: boolean;
}

export const readCauses = (sentence: string): readonly NamedCause[] =>
  Object.entries(CAUSE_PHRASES).flatMap(([kind, pattern]) =>
    [...sentence.matchAll(pattern)].map(([phrase, ...subjects]) => ({
      fault: `${kind} ${subjects.join('').replace('Availability Zone', 'AZ')}`.trim().toLowerCase(),
      isPast: /\b(was|were|had)\b/.test(phrase),
    })),
  );

export function listFaults(world: World): readonly string[] {
  const { cluster, isolated, slow, blocked, lossPpm, endpoint } = world.network;
  const stateOf = (id: string): string => getActorState(world, id).state;
  const instances = instanceIds(world);
  // The endpoint moves only once a successor has opened the volume.
  const writers = [endpoint, getCurrentWriter(world).context.id];
  const names = (ids: readonly string[]): readonly string[] => [
    ...ids.map((id) => (id === CONTROL_PLANE_ID ? 'the control plane' : id)),
    ...(ids.some((id) => writers.includes(id)) ? ['the writer'] : []),
    ...AZS.filter((az) =>
      cluster.hosts.every((id) => zoneOfHost(id) !== az || ids.includes(id)),
    ).map((az) => `AZ ${az}`),
  ];
  const down = [...cluster.hosts, ...instances, CONTROL_PLANE_ID].filter((id) =>
    ['down', 'lost', 'unavailable'].includes(stateOf(id)),
  );
  return [
    ...names(down).map((name) => `down ${name}`),
    ...names(isolated).map((name) => `partitioned ${name}`),
    ...names(slow).map((name) => `slow ${name}`),
    ...(instances.some((id) => stateOf(id) === 'recovering') ? ['recovering'] : []),
    ...(blocked.length > 0 ? ['links'] : []),
    ...(getControlPlane(world).context.repair.quorumChange ? ['quorum-change'] : []),
    `loss ${lossPpm / 10_000}`,
  ].map((fault) => fault.toLowerCase());
}
