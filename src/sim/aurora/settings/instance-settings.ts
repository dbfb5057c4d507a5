import type { DatabaseOptions } from '../../database/database.ts';
import type { Lsn } from '../../database/ids.ts';
import type { ComparisonOptions } from '../../database/statements/table.ts';
import { MAX_UNDO_ENTRIES } from '../../database/transactions/undo-space.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { ClusterConfig } from './config.ts';
import { type EngineVersion, engineHasRule } from './engine-version.ts';
import { hasMutation } from './mutations.ts';

/** What every instance of a cluster is started with, whichever part it plays. */
export interface InstanceSettings
  extends Pick<
    ClusterConfig,
    | 'engine'
    | 'allocationLimit'
    | 'pgclRule'
    | 'vcpus'
    | 'undoEntries'
    | 'cachePages'
    | 'pagesPerGroup'
    | 'hostsPerZone'
    | 'detection'
    | 'mutations'
    | 'replicaBehindUs'
    | 'maxGroups'
  > {
  /** Groups that the volume begins with, and the LSN that every group begins at. */
  readonly initialGroups: number;
  readonly initialLsn: Lsn;
  /** The database that new connections start in; null when the volume has none. */
  readonly defaultDatabase: string | null;
  /** The instances that the cluster starts with. */
  readonly instances: readonly ActorId[];
}

/** How far undo may grow, in entries. */
export const maxUndoEntriesFor = (engine: EngineVersion): number =>
  engineHasRule(engine, 'undo grows') ? MAX_UNDO_ENTRIES : 0;

/** What a writer opens a volume of so many groups with, at first and after a recovery. */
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
  evictsAsPrinted: hasMutation(settings.mutations, '2017-eviction-as-printed'),
  readsFreePages: engineHasRule(settings.engine, 'free pages are read'),
  byManual: engineHasRule(settings.engine, 'statements by the manual'),
});

/** What the catalogue of a new volume says. */
export const comparisonOptionsFor = (engine: EngineVersion): ComparisonOptions => ({
  ...(engine > 2 && { collated: true }),
  ...(engineHasRule(engine, 'statements by the manual') && { exactTimes: true }),
});
