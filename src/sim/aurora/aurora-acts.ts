import { undoPageOf } from '../database/pages/layout.ts';
import { clientOfSession } from '../database/statements/connections.ts';
import type { ActorId } from '../engine/effect.ts';
import type { ExternalMessage, InterventionResult } from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import type { Aurora } from './aurora-happening.ts';
import { type Blocked, type Network, reconnected, withItem, without } from './cluster/network.ts';
import type { Act } from './intervention.ts';
import type {
  Burst,
  Corrupt,
  ExtendedLoss,
  Patch,
  Promote,
  Raw,
  ReadOnce,
  Replace,
  RestoreVolume,
  SetWorkload,
  Submit,
} from './messages/messages.ts';
import type { HostLost } from './messages/messages-membership.ts';
import type { AddInstance } from './messages/recovery-messages.ts';
import type { AuroraNote } from './notes/notes.ts';
import { playsBy } from './settings/engine-version.ts';
import {
  CONTROL,
  isInstance,
  LOAD,
  nextWriterId,
  REPLICA_IDS,
  STORE,
  WRITER,
  zoneOfInstance,
} from './volume/topology.ts';
import { withZoneOutages } from './zone-outages.ts';

/** What an act does at once: posts to actors, and changes to the network. */
export function reactTo(
  network: Network,
  act: Act,
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<Aurora> {
  const reaction = directReaction(network, act, actorExists);
  return playsBy(network.cluster.config.engine, 'no instance in a failed zone')
    ? withZoneOutages(network, act, reaction)
    : reaction;
}

function directReaction(
  network: Network,
  act: Act,
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<Aurora> {
  switch (act.op) {
    case 'crash':
      return posted(network, [{ to: act.target, message: signal('CRASH') }]);
    case 'restore':
      return posted(healed(network, [act.target]), [
        { to: act.target, message: signal('RESTORE') },
      ]);
    case 'crash-zone':
      return zone(network, act.az, 'CRASH', actorExists);
    case 'restore-zone':
      return zone(network, act.az, 'RESTORE', actorExists);
    case 'slow': {
      const slow = (act.on ? withItem : without)(network.slow, act.target);
      const message = signal(act.on ? 'SLOW' : 'NORMAL');
      return posted({ ...network, slow }, [{ to: act.target, message }]);
    }
    case 'isolate': {
      const next = act.on
        ? { ...network, isolated: withItem(network.isolated, act.target) }
        : reconnected(network, [act.target]);
      return posted(next, [{ to: act.target, message: signal(act.on ? 'ISOLATE' : 'CONNECT') }]);
    }
    case 'isolate-zone':
      return island(network, act, actorExists);
    case 'drop-next': {
      const dropNext = withItem(network.dropNext, act.target);
      return reactionWithNote({ ...network, dropNext }, { type: 'drop-armed', target: act.target });
    }
    case 'loss':
      return reactionWithNote(
        { ...network, lossPpm: act.ppm },
        { type: 'loss-rate', ppm: act.ppm },
      );
    case 'duplicate':
      return reactionWithNote(
        { ...network, duplicatePpm: act.ppm },
        { type: 'duplicate-rate', ppm: act.ppm },
      );
    case 'partition':
      return partition(network, act);
    case 'sql':
    case 'write':
    case 'read':
    case 'workload':
      return posted(network, [request(act)]);
    case 'lose': {
      const lost: HostLost = { type: 'HOST_LOST', host: act.target };
      return posted(network, [order(network, act), { to: CONTROL, message: lost }]);
    }
    default:
      return posted(network, [order(network, act)]);
  }
}

type Order = Extract<
  Act,
  {
    readonly op:
      | 'control'
      | 'lose'
      | 'corrupt'
      | 'promote'
      | 'add-instance'
      | 'replace'
      | 'patch'
      | 'extended-loss'
      | 'grow'
      | 'records'
      | 'restore-volume';
  }
>;

/** Acts that an operator would ask of the control plane, or do to one machine. */
function order({ cluster }: Network, act: Order): ExternalMessage {
  switch (act.op) {
    case 'control':
      return { to: CONTROL, message: signal(act.on ? 'CONTROL_UP' : 'CONTROL_DOWN') };
    case 'lose':
      return { to: act.target, message: signal('LOSE') };
    case 'corrupt': {
      const corrupt: Corrupt = { type: 'CORRUPT', page: act.page };
      return { to: act.target, message: corrupt };
    }
    case 'promote': {
      const promote: Promote = { type: 'PROMOTE', target: act.target };
      return { to: CONTROL, message: promote };
    }
    case 'add-instance': {
      const add: AddInstance = { type: 'ADD_INSTANCE', az: act.az };
      return { to: CONTROL, message: add };
    }
    case 'replace': {
      const replace: Replace = { type: 'REPLACE', target: act.target, reason: act.reason };
      return { to: CONTROL, message: replace };
    }
    case 'patch': {
      const patch: Patch = { type: 'PATCH', target: act.target };
      return { to: isInstance(act.target) ? act.target : CONTROL, message: patch };
    }
    case 'extended-loss': {
      const loss: ExtendedLoss = { type: 'EXTENDED_LOSS', az: act.az, on: act.on };
      return { to: CONTROL, message: loss };
    }
    case 'records': {
      const pages = act.groups.map((group) => undoPageOf(cluster.config, group, 0));
      const raw: Raw = { type: 'RAW', pages };
      return { to: LOAD, message: raw };
    }
    case 'grow':
      return { to: CONTROL, message: signal('GROW') };
    case 'restore-volume': {
      const restore: RestoreVolume = { type: 'RESTORE_VOLUME', toUs: act.toUs };
      return { to: STORE, message: restore };
    }
  }
}

/** Cuts or mends the links from every one of `from` to every one of `to`. */
function partition(
  network: Network,
  { from, to, on }: Extract<Act, { readonly op: 'partition' }>,
): InterventionResult<Aurora> {
  const isMeant = (pair: Blocked): boolean => from.includes(pair.from) && to.includes(pair.to);
  const others = network.blocked.filter((pair) => !isMeant(pair));
  const cut = from.flatMap((one) => to.map((other) => ({ from: one, to: other })));
  const note: AuroraNote = { type: 'partition', from, to, state: on ? 'cut' : 'mended' };
  return reactionWithNote({ ...network, blocked: on ? [...others, ...cut] : others }, note);
}

/** Cuts a zone off as a whole, or connects all of it. */
function island(
  network: Network,
  { az, on }: Extract<Act, { readonly op: 'isolate-zone' }>,
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<Aurora> {
  const all = nodesInZone(network, az, actorExists);
  const isolated = [...new Set([...network.isolated, ...all, az])];
  const message = signal(on ? 'ISOLATE' : 'CONNECT');
  return posted(
    on ? { ...network, isolated } : reconnected(network, all),
    all.map((to) => ({ to, message })),
  );
}

type Request = Extract<Act, { readonly op: 'sql' | 'write' | 'read' | 'workload' }>;

/** Acts that ask the application or a connection for work. */
function request(act: Request): ExternalMessage {
  switch (act.op) {
    case 'sql': {
      const { endpoint, statements, text } = act;
      const submit: Submit = { type: 'SUBMIT', endpoint, statements, text };
      return { to: clientOfSession(act.session), message: submit };
    }
    case 'write': {
      const burst: Burst = { type: 'BURST', count: act.count };
      return { to: LOAD, message: burst };
    }
    case 'read': {
      const read: ReadOnce = { type: 'READ_ONCE', endpoint: act.target };
      return { to: LOAD, message: read };
    }
    case 'workload': {
      const set: SetWorkload = { type: 'SET_WORKLOAD', workload: act.workload };
      return { to: LOAD, message: set };
    }
  }
}

/** A host that is brought back comes back whole: at its own speed and on the network. */
function healed(network: Network, hosts: readonly ActorId[]): Network {
  const slow = network.slow.filter((id) => !hosts.includes(id));
  return reconnected({ ...network, slow }, hosts);
}

const posted = (
  network: Network,
  messages: readonly ExternalMessage[],
): InterventionResult<Aurora> => ({
  network,
  messages,
  notes: [],
});

const reactionWithNote = (network: Network, note: AuroraNote): InterventionResult<Aurora> => ({
  network,
  messages: [],
  notes: [note],
});

/** Instances that were made in a writer's place, as far as they exist. */
function laterWriters(actorExists: (actor: ActorId) => boolean): readonly ActorId[] {
  const made: ActorId[] = [];
  for (let next = nextWriterId([WRITER]); actorExists(next); next = nextWriterId([WRITER, ...made]))
    made.push(next);
  return made;
}

/** Every host of a zone and every instance there, those made since the beginning among them. */
function nodesInZone(
  { cluster: { hosts, replicas } }: Network,
  az: string,
  actorExists: (actor: ActorId) => boolean,
): readonly ActorId[] {
  const added = REPLICA_IDS.slice(replicas.length).filter(actorExists);
  const allInstances = [WRITER, ...replicas, ...added, ...laterWriters(actorExists)];
  const instances = allInstances.filter((id) => zoneOfInstance(id) === az);
  return [...hosts.filter((host) => host.startsWith(az)), ...instances];
}

function zone(
  network: Network,
  az: string,
  power: 'CRASH' | 'RESTORE',
  actorExists: (actor: ActorId) => boolean,
): InterventionResult<Aurora> {
  const all = nodesInZone(network, az, actorExists);
  const state = power === 'CRASH' ? 'down' : 'restored';
  const note: AuroraNote = { type: 'zone', az, state };
  const next = power === 'CRASH' ? network : healed(network, all);
  return {
    network: next,
    messages: all.map((to) => ({ to, message: signal(power) })),
    notes: [note],
  };
}
