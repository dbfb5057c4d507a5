import type { Act } from '../../sim/aurora/intervention.ts';
import { selectAllOrdersStatement } from '../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { initialMembership, writeQuorumOf } from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import {
  AZS,
  type Az,
  hostIds,
  hostOfSegment,
  INITIAL_WRITER_ID,
  replicaId,
  zoneOfHost,
  zoneOfInstance,
} from '../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** A single fault that is never repaired. It never takes down the writer. */
export interface SingleFault {
  /** The type of fault without its target, such as `crash replica`. */
  readonly kind: string;
  /** The fault with its target, such as `crash R1`. */
  readonly name: string;
  readonly acts: readonly Act[];
  /** The storage nodes that stop acknowledging writes because of this fault. */
  readonly silencedNodes: readonly ActorId[];
}

const COUNT_ORDERS: Statement = { ...selectAllOrdersStatement(), columns: 'count' };

const faultAct = (op: 'crash' | 'lose' | 'slow' | 'isolate', target: ActorId): Act =>
  op === 'slow' || op === 'isolate' ? { op, target, on: true } : { op, target };

/** A replica has no `lose` fault, because it has no disk. */
const machineFaults = (machine: 'node' | 'replica', target: ActorId): readonly SingleFault[] =>
  (['crash', 'lose', 'slow', 'isolate'] as const)
    .filter((op) => machine === 'node' || op !== 'lose')
    .map((op) => ({
      kind: `${op} ${machine}`,
      name: `${op} ${target}`,
      acts: [faultAct(op, target)],
      silencedNodes: machine === 'node' && op !== 'slow' ? [target] : [],
    }));

function zoneFaults(
  az: Az,
  allNodes: readonly ActorId[],
  allReplicas: readonly ActorId[],
  { deployment }: ClusterConfig,
): readonly SingleFault[] {
  const nodes = allNodes.filter((node) => zoneOfHost(node) === az);
  const replicas = allReplicas.filter((replica) => zoneOfInstance(replica, { deployment }) === az);
  const crash: Act = { op: 'crash-zone', az };
  const acts: Readonly<Record<string, readonly Act[]>> = {
    crash: [crash],
    lose: [crash, ...nodes.map((node) => faultAct('lose', node))],
    slow: [...nodes, ...replicas].map((target) => faultAct('slow', target)),
    isolate: [{ op: 'isolate-zone', az, on: true }],
  };
  return Object.entries(acts).map(([op, all]) => ({
    kind: `${op} zone`,
    name: `${op} zone ${az}`,
    acts: all,
    silencedNodes: op === 'slow' ? [] : nodes,
  }));
}

function longReadFault(endpoint: ActorId): SingleFault {
  const statements: readonly Statement[] = [{ kind: 'begin' }, COUNT_ORDERS];
  return {
    kind: `long read on ${endpoint === INITIAL_WRITER_ID ? 'writer' : 'replica'}`,
    name: `long read on ${endpoint}`,
    acts: [{ op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint, statements, text: '' }],
    silencedNodes: [],
  };
}

const untargetedFault = (name: string, ...acts: Act[]): SingleFault => ({
  kind: name,
  name,
  acts,
  silencedNodes: [],
});

/** Lists every single fault that leaves the writer running, plus a baseline with no fault. */
export function listSingleFaults(config: ClusterConfig): readonly SingleFault[] {
  const nodes = hostIds(config.hostsPerZone);
  const replicas = Array.from({ length: config.replicas }, (_, i) => replicaId(i));
  const zones = AZS.filter((az) => az !== zoneOfInstance(INITIAL_WRITER_ID, config));
  return [
    untargetedFault('no fault'),
    untargetedFault('control plane down', { op: 'control', on: false }),
    ...[INITIAL_WRITER_ID, ...replicas].map(longReadFault),
    ...replicas.flatMap((id) => machineFaults('replica', id)),
    ...nodes.flatMap((id) => machineFaults('node', id)),
    ...zones.flatMap((az) => zoneFaults(az, nodes, replicas, config)),
  ];
}

/**
 * True if the papers guarantee that commits continue: no protocol mutation is enabled, and every
 * protection group keeps a write quorum despite the fault (SIGMOD'17 §2.1).
 */
export function isProgressGuaranteed(
  config: ClusterConfig,
  { silencedNodes }: SingleFault,
): boolean {
  const groups = Array.from({ length: config.groups }, (_, group) => group);
  return (
    config.mutations.length === 0 &&
    groups.every((group) =>
      satisfiesQuorum(
        writeQuorumOf(initialMembership(config, group)),
        (segment) => !silencedNodes.includes(hostOfSegment(config, segment)),
      ),
    )
  );
}
