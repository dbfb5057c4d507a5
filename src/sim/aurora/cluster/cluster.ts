/**
 * The environment that the actors run in. `Cluster` holds everything that is fixed for a run: the
 * hosts and instances, their placement in Availability Zones, and the volume's initial pages.
 *
 * `network.ts` holds the part that changes (partitions, packet loss and slow hosts) and decides
 * each message's latency and whether it is delivered. `injected-faults.ts` adds the faults
 * requested through `ALTER SYSTEM SIMULATE`, and `zones.ts` reports which zones are unavailable.
 */

import { memoize } from '../../../base/memoize.ts';
import type { Lsn, PageNo } from '../../database/ids.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { bootstrapVolume, type InitialVolume, selectWarmPages } from '../../database/volume.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { comparisonOptionsFor, initialVolumeSpec } from '../settings/instance-settings.ts';
import type { MaintenanceSettings } from '../storage/segment.ts';
import { initialSegmentsByHost } from '../volume/membership.ts';
import type { GroupId } from '../volume/record.ts';
import {
  type ActorLocation,
  CONTROL_PLANE_ID,
  type HostId,
  hostIds,
  hostOfSegment,
  isInstanceId,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  replicaId,
  type SegmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../volume/topology.ts';

/**
 * The immutable description of a cluster: its nodes, their locations, and the volume's initial
 * contents.
 */
export interface Cluster {
  readonly config: ClusterConfig;
  readonly hosts: readonly HostId[];
  readonly replicas: readonly ActorId[];
  /** The LSN at the start of the run. It is also the initial VCL and VDL. */
  readonly firstLsn: Lsn;
  readonly nextTxn: number;
  /** The pages that are not empty at the start of the run. */
  readonly pages: ReadonlyMap<PageNo, Page>;
  /** Returns a page's initial contents. All callers get the same object. */
  readonly initialPage: (no: PageNo) => Page;
  /** The initial contents of the buffer caches, most useful pages first. */
  readonly warmPages: readonly Page[];
  /** The intervals of background work such as backup and scrubbing, shared by all segments. */
  readonly maintenance: MaintenanceSettings;
  /** The database that new connections start in. */
  readonly defaultDatabase: string | null;
  /** The results of `placeOf` so far. */
  readonly places: Map<ActorId, ActorLocation>;
  placeOf(this: Cluster, id: ActorId): ActorLocation;
}

/**
 * Builds a cluster's layout and initial volume. Throws if the statements that define the volume
 * fail.
 */
export function buildCluster(config: ClusterConfig): Cluster {
  const { groups, pagesPerGroup, volume } = config;
  const boot: InitialVolume = bootstrapVolume(
    initialVolumeSpec(config),
    { groups, pagesPerGroup },
    comparisonOptionsFor(config.engine),
  );
  const pages = new Map(boot.pages.map((page) => [page.no, page]));
  const initialPage = createInitialPageLookup(pages);
  return {
    config,
    hosts: hostIds(config.hostsPerZone),
    replicas: Array.from({ length: config.replicas }, (_, i) => replicaId(i)),
    firstLsn: boot.nextLsn - 1,
    nextTxn: boot.nextTxn,
    pages,
    initialPage,
    warmPages: selectWarmPages(config, boot.pages, initialPage),
    maintenance: {
      engine: config.engine,
      backupEveryUs: config.backupEveryUs,
      scrubEveryUs: config.scrubEveryUs,
      repairRoundUs: config.repairRoundUs,
    },
    defaultDatabase: volume.databases[0]?.name ?? null,
    places: new Map(),
    placeOf,
  };
}

/**
 * Returns a lookup of initial pages. Empty pages are created on demand, because a volume can have
 * very many.
 */
function createInitialPageLookup(written: ReadonlyMap<PageNo, Page>): (no: PageNo) => Page {
  const pages = new Map(written);
  return (no) => {
    let page = pages.get(no);
    if (page === undefined) {
      page = emptyPage(no);
      pages.set(no, page);
    }
    return page;
  };
}

function placeOf(this: Cluster, id: ActorId): ActorLocation {
  let place = this.places.get(id);
  if (place === undefined) {
    place = computePlace(this.config, id);
    this.places.set(id, place);
  }
  return place;
}

function computePlace(config: ClusterConfig, id: ActorId): ActorLocation {
  if (isSegment(id)) {
    const host = hostOfSegment(config, id);
    return { host, zone: zoneOfHost(host), role: 'segment' };
  }
  if (isInstanceId(id)) return { host: id, zone: zoneOfInstance(id, config), role: 'instance' };
  if (isService(id)) return { host: id, zone: '', role: 'service' };
  if (/^[ABC]\d/.test(id)) return { host: id, zone: id.charAt(0), role: 'storage node' };
  return { host: id, zone: '', role: 'client' };
}

/**
 * True for regional services, which belong to no zone: the control plane, the object store and the
 * restored instance.
 */
const isService = (id: ActorId): boolean =>
  id === CONTROL_PLANE_ID || id === OBJECT_STORE_ID || id === RESTORED_INSTANCE_ID;

/** True if the actor ID has the form of a segment ID. */
export const isSegment = (id: ActorId): id is SegmentId => id.includes('/');

const initialPagesOf = memoize((_: Cluster): (readonly Page[])[] => []);

/** Returns all of a group's initial pages, even the free ones. Its segments share them, which saves memory. */
export function initialGroupPages(cluster: Cluster, group: GroupId): readonly Page[] {
  const { config, initialPage } = cluster;
  const length = config.pagesPerGroup;
  const groups = initialPagesOf(cluster);
  groups[group] ??= Array.from({ length }, (_, i) => initialPage(group * length + i));
  return groups[group];
}

/** Returns the segments that a host stores at the start of the run. */
export const initialSegmentsOnHost = ({ config }: Cluster, host: HostId): readonly SegmentId[] =>
  initialSegmentsByHost(config).get(host) ?? [];
