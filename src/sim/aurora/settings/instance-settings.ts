import type { DatabaseOptions } from '../../database/database.ts';
import { withInitialPrice } from '../../database/hot-row/prices.ts';
import type { Lsn } from '../../database/ids.ts';
import type { ComparisonOptions } from '../../database/statements/table.ts';
import { MAX_UNDO_ENTRIES } from '../../database/transactions/undo-space.ts';
import type { VolumeSpec } from '../../database/volume.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { ClusterConfig } from './config.ts';
import { type EngineVersion, engineHasRule } from './engine-version.ts';
import { hasMutation } from './mutations.ts';

/** The settings shared by every instance in a cluster, whether it is the writer or a replica. */
export interface InstanceSettings
  extends Pick<
    ClusterConfig,
    | 'engine'
    | 'allocationLimit'
    | 'pgclRule'
    | 'vcpus'
    | 'undoEntries'
    | 'cachePages'
    | 'replicaEvictsAfterUs'
    | 'pagesPerGroup'
    | 'hostsPerZone'
    | 'placement'
    | 'detection'
    | 'mutations'
    | 'replicaBehindUs'
    | 'maxGroups'
    | 'deployment'
  > {
  /**
   * The initial number of protection groups. `initialLsn` is the LSN at which every group starts.
   */
  readonly initialGroups: number;
  readonly initialLsn: Lsn;
  /** The default database for new connections, or null if the volume has none. */
  readonly defaultDatabase: string | null;
  /** The instances that the cluster starts with. */
  readonly instances: readonly ActorId[];
}

/**
 * Returns the number of entries that the undo log may grow to, or 0 for engine versions in which it
 * cannot grow.
 */
export const maxUndoEntriesFor = (engine: EngineVersion): number =>
  engineHasRule(engine, 'the undo log can grow') ? MAX_UNDO_ENTRIES : 0;

/**
 * Returns the options with which a writer opens a volume of `groups` protection groups, at startup
 * or after recovery.
 */
export const databaseOptionsFor = (
  settings: InstanceSettings,
  groups: number,
): DatabaseOptions => ({
  groups,
  pagesPerGroup: settings.pagesPerGroup,
  maxGroups: settings.maxGroups,
  undoEntries: settings.undoEntries,
  undoLimit: maxUndoEntriesFor(settings.engine),
  cacheCapacityPages: settings.cachePages,
  checksUndoOrder: engineHasRule(settings.engine, 'rollback checks undo order'),
  awaitsDurability: engineHasRule(settings.engine, 'results wait for durability'),
  evictsAsPrinted: hasMutation(settings.mutations, '2017-eviction-as-printed'),
  readsFreePages: engineHasRule(settings.engine, 'freed pages are read before reuse'),
  mysqlSemantics: engineHasRule(settings.engine, 'statements follow MySQL semantics'),
  innodbLocking: engineHasRule(settings.engine, 'row locks follow InnoDB'),
  refusesInexact: engineHasRule(settings.engine, 'locks and keys are exact or refused'),
});

/** Returns the value comparison rules to store in the catalog of a new volume. */
export const comparisonOptionsFor = (engine: EngineVersion): ComparisonOptions => ({
  ...(engine > 2 && { collated: true }),
  ...(engineHasRule(engine, 'statements follow MySQL semantics') && { exactTimes: true }),
  ...(engineHasRule(engine, 'text keys follow the collation') && { collatesKeys: true }),
  ...(engineHasRule(engine, 'values are exact or refused') && { exact: true }),
});

/** Returns the data that a run starts with. */
export const initialVolumeSpec = ({ engine, volume, workload }: ClusterConfig): VolumeSpec =>
  workload.hotRowId !== undefined && engineHasRule(engine, 'the hot row holds rising prices')
    ? withInitialPrice(volume, workload.hotRowId)
    : volume;
