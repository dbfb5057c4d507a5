import type { DatabaseOptions } from '../../database/database.ts';
import type { Lsn } from '../../database/ids.ts';
import type { ComparisonOptions } from '../../database/statements/table.ts';
import { MAX_UNDO_ENTRIES } from '../../database/transactions/undo-space.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { ClusterConfig } from './config.ts';
import { type EngineVersion, playsBy } from './engine-version.ts';
import { mutated } from './mutations.ts';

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
  readonly firstGroups: number;
  readonly firstLsn: Lsn;
  /** The database that new connections start in; null when the volume has none. */
  readonly firstDatabase: string | null;
  /** The instances that the cluster starts with. */
  readonly instances: readonly ActorId[];
}

/** How far undo may grow, in entries. */
export const undoLimitIn = (engine: EngineVersion): number =>
  playsBy(engine, 'undo grows') ? MAX_UNDO_ENTRIES : 0;

/** What a writer opens a volume of so many groups with, at first and after a recovery. */
export const databaseOptions = (settings: InstanceSettings, groups: number): DatabaseOptions => ({
  groups,
  pagesPerGroup: settings.pagesPerGroup,
  maxGroups: settings.maxGroups,
  undoEntries: settings.undoEntries,
  undoLimit: undoLimitIn(settings.engine),
  cacheCapacityPages: settings.cachePages,
  checksUndoOrder: playsBy(settings.engine, 'rollback checks undo order'),
  evictsAsPrinted: mutated(settings.mutations, '2017-eviction-as-printed'),
  readsFreePages: playsBy(settings.engine, 'free pages are read'),
  byManual: playsBy(settings.engine, 'statements by the manual'),
});

/** What the catalogue of a new volume says. */
export const comparingIn = (engine: EngineVersion): ComparisonOptions => ({
  ...(engine > 2 && { collated: true }),
  ...(playsBy(engine, 'statements by the manual') && { exactTimes: true }),
});
