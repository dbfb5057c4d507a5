/** Chooses what Aurora's cluster picture shows and says beside MySQL. */
import { describeAct, isFault } from '../../../scenario/acts/acts.ts';
import { ADD_PAIRED_REPLICA } from '../../../scenario/acts/click-action.ts';
import { whyAuroraOnly } from '../../../scenario/compare/fair-faults.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { effectiveQuorumModel } from '../../../sim/aurora/volume/quorum-model.ts';
import { findReaders } from '../../../status/cluster/read-outlook.ts';
import { spellNumber } from '../../../text/format.ts';
import { deriveClusterModel } from '../../cluster/cluster-model.ts';
import { createContext } from '../../cluster/context.ts';
import type {
  ClusterModel,
  InstanceModel,
  LagNote,
  Note,
  ReplicaOffer,
  Wordings,
} from '../../cluster/model.ts';
import { ADVANCED_MARKS, type ClusterOptions, type ClusterSource } from '../../cluster/options.ts';
import { lagNote } from '../../cluster/replicas/read-load.ts';
import { createTileContext } from '../../cluster/volume/drawn-request.ts';
import type { NamedRow } from './mysql-row.ts';

export interface AuroraHalf {
  readonly model: ClusterModel;
  readonly followed: NamedRow | null;
}

const REPLICA_NOTE: Note = { wordings: ['answers read queries', 'answers reads'], tone: 'plain' };
const CACHE_ONLY_NOTE: Note = { wordings: ['cannot fetch pages', 'no pages'], tone: 'warn' };

const COPIED_NOTHING: Note = { wordings: ['copied nothing', 'no copy'], tone: 'ack' };

interface ReplicaFacts {
  readonly readers: readonly string[];
  readonly pairedId: string | null;
  lagOf(id: string): LagNote | null;
}

function roleNote(id: string, { readers, pairedId }: ReplicaFacts, hasLag: boolean): Note | null {
  if (!readers.includes(id)) return CACHE_ONLY_NOTE;
  if (id === pairedId) return COPIED_NOTHING;
  return hasLag ? null : REPLICA_NOTE;
}

/** A replica says what it is for, as the standby does. Beside MySQL's replica, it gives its lag. */
function withRoleNote(instance: InstanceModel, facts: ReplicaFacts): InstanceModel {
  const { pairedId, lagOf } = facts;
  const { id, role, note, memory } = instance;
  if (role !== 'Read replica' || (note && !pairedId)) return instance;
  const lag = pairedId ? lagOf(id) : null;
  return {
    ...instance,
    note: note ?? roleNote(id, facts, !!lag),
    // The picture says beside the page that the replica writes no disk, so that space must stay free.
    pages: pairedId ? [] : instance.pages,
    memory: memory ? { ...memory, activity: null, isEvicted: false } : null,
    load: lag ? { wire: null, share: null, lag } : undefined,
    // The arrow from the shared storage stands for its earlier reads.
    reads: instance.reads?.isActive ? instance.reads : null,
  };
}

/** Only a replica in zone C of a cluster of one protection group gets a counterpart. */
function pairOffer(
  { view, inspect }: ClusterSource,
  { zones, replicaOffer }: ClusterModel,
): ReplicaOffer | null {
  const zone = view.zones.find(({ az }) => az === 'C');
  const { deployment } = inspect(({ network }) => network.cluster.config);
  if (!replicaOffer || !zone || zone.isFull || deployment || view.groups.length > 1) return null;
  const isOut = zone.unavailable || zones.some(({ az, failure }) => az === 'C' && failure);
  const reason = isOut
    ? 'No replica can start in Availability Zone C until it is back.'
    : replicaOffer.action.reason;
  return {
    ...replicaOffer,
    az: 'C',
    action: { act: reason ? null : ADD_PAIRED_REPLICA, reason, on: true },
  };
}

/** `pairedId` is the replica that MySQL's was added with. */
export function deriveAuroraHalf(
  source: ClusterSource,
  choices: ClusterOptions,
  pairedId: string | null,
): AuroraHalf {
  const options: ClusterOptions = {
    ...choices,
    show: [],
    hide: [...ADVANCED_MARKS, 'services', 'replica lag', 'elapsed time'],
  };
  // The volume map has no counterpart, and would push the zones out of line with MySQL's.
  const { map: _, ...model } = deriveClusterModel(source, options);
  // Among tiles, the picture can turn to a read or to a waiting write of another protection group.
  const { request, write, view, writer } = (model.volume ? createTileContext : createContext)(
    source,
    options,
  );
  const { row, read, change } = request;
  const readers = source.inspect(({ network }) => findReaders(source.view, network));
  const lagOf = (id: string): LagNote | null => {
    const replica = view.instances.find((each) => each.id === id);
    const lag = replica ? lagNote({ view, writer, hides: () => false }, replica) : null;
    return lag?.tone === 'plain' ? { ...lag, tone: 'ack' } : lag;
  };
  const zones = model.zones.map((zone) => ({
    ...zone,
    instances: zone.instances.map((each) => withRoleNote(each, { readers, pairedId, lagOf })),
  }));
  return {
    model: {
      ...model,
      zones,
      replicaOffer: pairedId ? null : pairOffer(source, model),
      hasOwnStreamLabel: true,
    },
    followed: row && { row, statement: (read ?? write)?.statement, written: change?.after },
  };
}

export function auroraMethod(config: ClusterConfig): Wordings {
  const [needed, copies = 6] =
    /^(\d)\/(\d)$/
      .exec(effectiveQuorumModel(config.quorumModel, config.mutations))
      ?.slice(1)
      .map(Number) ?? [];
  const sends = `sends redo to ${spellNumber(copies)} nodes at once`;
  const waits = `${sends}, and waits for ${needed ? spellNumber(needed) : 'a quorum'}`;
  return [`${waits}. The nodes make the pages.`, waits, sends];
}

/** Returns the words for MySQL's side if the latest of these actions was a fault that it did not get. */
export function auroraOnlyWordings(
  applied: readonly Intervention[],
  config: ClusterConfig,
  writer: string,
  pairedId: string | null,
): Wordings | null {
  const act = applied.findLast(({ act: { op } }) => op !== 'sql' && op !== 'reserve-row')?.act;
  const reason = act && isFault(act) && whyAuroraOnly(act, config, pairedId);
  if (!reason) return null;
  const fault = describeAct(act, writer);
  return [
    `${fault} on Aurora. No counterpart here: ${reason}.`,
    `${fault}: no counterpart here.`,
    'That fault has no counterpart here.',
  ];
}
