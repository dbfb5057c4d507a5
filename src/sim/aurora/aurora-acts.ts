import { withItem, withoutItem } from '../engine/containers/arrays.ts';
import type { ActorId } from '../engine/effect.ts';
import { deliverMessage, type InterventionResult, resultWithMessages } from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import { commandMessage } from './aurora-commands.ts';
import type { AuroraSystem } from './aurora-event.ts';
import { type BlockedLink, type NetworkState, reconnectHosts } from './cluster/network.ts';
import { POSSIBLE_INSTANCE_IDS } from './control/instance-specs.ts';
import type { Act, DropAct } from './intervention.ts';
import type { HostLostMessage } from './messages/messages-membership.ts';
import type { AuroraNote } from './notes/notes.ts';
import { withPartitionNotice } from './partitioned-instances.ts';
import { engineHasRule } from './settings/engine-version.ts';
import {
  CONTROL_PLANE_ID,
  INITIAL_WRITER_ID,
  nextWriterId,
  REPLICA_IDS,
  recreatesInOwnZone,
} from './volume/topology.ts';
import { withZoneOutages } from './zone-outages.ts';

/**
 * Returns the immediate effects of an act (a fault or user command): messages to actors, notes, and
 * the new network state.
 */
export function applyAct(
  network: NetworkState,
  act: Exclude<Act, DropAct>,
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<AuroraSystem> {
  const { engine } = network.cluster.config;
  let result = applyActDirectly(network, act, actorExists);
  if (engineHasRule(engine, 'no instance in a failed zone'))
    result = withZoneOutages(network, act, result);
  return engineHasRule(engine, 'reads follow the open replicas')
    ? withPartitionNotice(network, result)
    : result;
}

function applyActDirectly(
  network: NetworkState,
  act: Exclude<Act, DropAct>,
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<AuroraSystem> {
  switch (act.op) {
    case 'restore':
      return deliverMessage(clearHostFaults(network, [act.target]), act.target, signal('RESTORE'));
    case 'crash-zone':
      return applyZonePower(network, act.az, 'CRASH', actorExists);
    case 'restore-zone':
      return applyZonePower(network, act.az, 'RESTORE', actorExists);
    case 'slow': {
      const slow = (act.on ? withItem : withoutItem)(network.slow, act.target);
      return deliverMessage({ ...network, slow }, act.target, signal(act.on ? 'SLOW' : 'NORMAL'));
    }
    case 'isolate': {
      const next = act.on
        ? { ...network, isolated: withItem(network.isolated, act.target) }
        : reconnectHosts(network, [act.target]);
      return deliverMessage(next, act.target, signal(act.on ? 'ISOLATE' : 'CONNECT'));
    }
    case 'isolate-zone':
      return applyZoneIsolation(network, act, actorExists);
    case 'drop-next': {
      const dropNext = withItem(network.dropNext, act.target);
      return resultWithNote({ ...network, dropNext }, { type: 'drop-armed', target: act.target });
    }
    case 'loss':
      return resultWithNote({ ...network, lossPpm: act.ppm }, { type: 'loss-rate', ppm: act.ppm });
    case 'duplicate':
      return resultWithNote(
        { ...network, duplicatePpm: act.ppm },
        { type: 'duplicate-rate', ppm: act.ppm },
      );
    case 'partition':
      return applyPartition(network, act);
    case 'lose': {
      const lost: HostLostMessage = { type: 'HOST_LOST', host: act.target };
      return resultWithMessages(network, [
        { to: act.target, message: signal('LOSE') },
        { to: CONTROL_PLANE_ID, message: lost },
      ]);
    }
    default:
      return resultWithMessages(network, [commandMessage(network, act)]);
  }
}

/** Blocks or unblocks the one-way links from every node in `from` to every node in `to`. */
function applyPartition(
  network: NetworkState,
  { from, to, on }: Extract<Act, { readonly op: 'partition' }>,
): InterventionResult<AuroraSystem> {
  const isAffected = (pair: BlockedLink): boolean =>
    from.includes(pair.from) && to.includes(pair.to);
  const others = network.blocked.filter((pair) => !isAffected(pair));
  const blockedPairs = from.flatMap((one) => to.map((other) => ({ from: one, to: other })));
  const note: AuroraNote = { type: 'partition', from, to, state: on ? 'cut' : 'mended' };
  return resultWithNote({ ...network, blocked: on ? [...others, ...blockedPairs] : others }, note);
}

/** Partitions a whole Availability Zone from the network, or reconnects it. */
function applyZoneIsolation(
  network: NetworkState,
  { az, on }: Extract<Act, { readonly op: 'isolate-zone' }>,
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<AuroraSystem> {
  const all = nodesInZone(network, az, actorExists);
  const isolated = [...new Set([...network.isolated, ...all, az])];
  const message = signal(on ? 'ISOLATE' : 'CONNECT');
  return resultWithMessages(
    on ? { ...network, isolated } : reconnectHosts(network, all),
    all.map((to) => ({ to, message })),
  );
}

/** Clears the hosts' slowness and isolation, so that a restored host is fully healthy. */
function clearHostFaults(network: NetworkState, hosts: readonly ActorId[]): NetworkState {
  const slow = network.slow.filter((id) => !hosts.includes(id));
  return reconnectHosts({ ...network, slow }, hosts);
}

const resultWithNote = (
  network: NetworkState,
  note: AuroraNote,
): InterventionResult<AuroraSystem> => ({
  network,
  messages: [],
  notes: [note],
});

/** Returns the IDs of the instances that have been created to replace the writer. */
function replacementWriterIds(actorExists: (actor: ActorId) => boolean): readonly ActorId[] {
  const ids: ActorId[] = [];
  for (
    let next = nextWriterId([INITIAL_WRITER_ID]);
    actorExists(next);
    next = nextWriterId([INITIAL_WRITER_ID, ...ids])
  )
    ids.push(next);
  return ids;
}

/** Returns all storage hosts and instances in a zone, including instances added during the run. */
function nodesInZone(
  { cluster }: NetworkState,
  az: string,
  actorExists: (actor: ActorId) => boolean,
): readonly ActorId[] {
  const { hosts, replicas, config } = cluster;
  const added = recreatesInOwnZone(config)
    ? POSSIBLE_INSTANCE_IDS.slice(1 + replicas.length)
    : [...REPLICA_IDS.slice(replicas.length), ...replacementWriterIds(actorExists)];
  const allInstances = [INITIAL_WRITER_ID, ...replicas, ...added.filter(actorExists)];
  const instances = allInstances.filter((id) => cluster.placeOf(id).zone === az);
  return [...hosts.filter((host) => host.startsWith(az)), ...instances];
}

function applyZonePower(
  network: NetworkState,
  az: string,
  power: 'CRASH' | 'RESTORE',
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<AuroraSystem> {
  const all = nodesInZone(network, az, actorExists);
  const state = power === 'CRASH' ? 'down' : 'restored';
  const note: AuroraNote = { type: 'zone', az, state };
  const next = power === 'CRASH' ? network : clearHostFaults(network, all);
  return {
    network: next,
    messages: all.map((to) => ({ to, message: signal(power) })),
    notes: [note],
  };
}
