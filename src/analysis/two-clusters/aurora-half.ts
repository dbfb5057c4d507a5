/** Chooses what Aurora's cluster picture shows and says beside MySQL. */
import { describeAct, isFault } from '../../scenario/acts/acts.ts';
import { whyAuroraOnly } from '../../scenario/comparison/fair-faults.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { effectiveQuorumModel } from '../../sim/aurora/volume/quorum-model.ts';
import { findReaders } from '../../status/cluster/read-outlook.ts';
import { spellNumber } from '../../text/format.ts';
import { deriveClusterModel } from '../cluster-model/cluster-model.ts';
import { createContext } from '../cluster-model/context.ts';
import type { ClusterModel, InstanceModel, Note, Wordings } from '../cluster-model/model.ts';
import {
  ADVANCED_MARKS,
  type ClusterOptions,
  type ClusterSource,
} from '../cluster-model/options.ts';
import { createTileContext } from '../cluster-model/volume/drawn-request.ts';
import type { NamedRow } from './mysql-row.ts';

export interface AuroraHalf {
  readonly model: ClusterModel;
  readonly followed: NamedRow | null;
}

const REPLICA_NOTE: Note = { wordings: ['answers read queries', 'answers reads'], tone: 'plain' };
const CACHE_ONLY_NOTE: Note = { wordings: ['cannot fetch pages', 'no pages'], tone: 'warn' };

/** A replica says what it is for, as the standby does. That leaves no space to explain its redo. */
function withRoleNote(instance: InstanceModel, readers: readonly string[]): InstanceModel {
  const { id, role, note, memory } = instance;
  if (role !== 'Read replica' || note) return instance;
  return {
    ...instance,
    note: readers.includes(id) ? REPLICA_NOTE : CACHE_ONLY_NOTE,
    memory: memory ? { ...memory, activity: null, isEvicted: false } : null,
  };
}

export function deriveAuroraHalf(source: ClusterSource, choices: ClusterOptions): AuroraHalf {
  const options: ClusterOptions = {
    ...choices,
    show: [],
    hide: [...ADVANCED_MARKS, 'services', 'replica lag', 'elapsed time'],
  };
  // The volume map has no counterpart, and would push the zones out of line with MySQL's.
  const { map: _, ...model } = deriveClusterModel(source, options);
  // Among tiles, the picture can turn to a read or to a waiting write of another protection group.
  const { request, write } = (model.volume ? createTileContext : createContext)(source, options);
  const { row, read, change } = request;
  const readers = source.inspect(({ network }) => findReaders(source.view, network));
  const zones = model.zones.map((zone) => ({
    ...zone,
    instances: zone.instances.map((each) => withRoleNote(each, readers)),
  }));
  return {
    model: { ...model, zones },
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
): Wordings | null {
  const act = applied.findLast(({ act: { op } }) => op !== 'sql' && op !== 'reserve-row')?.act;
  const reason = act && isFault(act) && whyAuroraOnly(act, config);
  if (!reason) return null;
  const fault = describeAct(act, writer);
  return [
    `${fault} on Aurora. No counterpart here: ${reason}.`,
    `${fault}: no counterpart here.`,
    'That fault has no counterpart here.',
  ];
}
