import type { Lsn, PageNo } from '../../database/ids.ts';
import { CATALOG_PAGE, undoPageOf } from '../../database/pages/layout.ts';
import { emptyPage, type Page } from '../../database/pages/page.ts';
import { bootstrapVolume, type InitialVolume } from '../../database/volume.ts';
import type { ActorId } from '../../engine/effect.ts';
import { createGroupRouting, type GroupRouting } from '../access/group-routing.ts';
import type { ClusterConfig } from '../settings/config.ts';
import { comparisonOptionsFor } from '../settings/instance-settings.ts';
import type { MaintenanceSettings } from '../storage/segment.ts';
import { initialMembership } from '../volume/membership.ts';
import { effectiveQuorumModel, slotsOfModel } from '../volume/quorum-model.ts';
import type { GroupId } from '../volume/record.ts';
import {
  type ActorLocation,
  azOfSlot,
  CONTROL_PLANE_ID,
  type HostId,
  hostIds,
  hostOfSegment,
  initialHostOf,
  isInstanceId,
  OBJECT_STORE_ID,
  RESTORED_INSTANCE_ID,
  replicaId,
  type SegmentId,
  segmentId,
  zoneOfHost,
  zoneOfInstance,
} from '../volume/topology.ts';

/** What does not change during a run: who exists, where they are, and the volume's first content. */
export interface Cluster {
  readonly config: ClusterConfig;
  readonly hosts: readonly HostId[];
  readonly replicas: readonly ActorId[];
  /** Every page is as of this LSN at the start; it is VCL and VDL then. */
  readonly firstLsn: Lsn;
  readonly nextTxn: number;
  /** Pages that have content at the start. */
  readonly pages: ReadonlyMap<PageNo, Page>;
  /** A page as it is at the start: the same image for all who ask. */
  readonly initialPage: (no: PageNo) => Page;
  /** What caches hold at the start, the most useful pages first. */
  readonly warmPages: readonly Page[];
  /** How often segments do what can wait: one value for all. */
  readonly maintenance: MaintenanceSettings;
  /** The database that new connections start in. */
  readonly defaultDatabase: string | null;
  readonly placeOf: (id: ActorId) => ActorLocation;
}

/** Builds the volume and the map of a cluster. Throws when the volume's statements are refused. */
export function buildCluster(config: ClusterConfig): Cluster {
  const { groups, pagesPerGroup, volume } = config;
  const boot: InitialVolume = bootstrapVolume(
    volume,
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
    placeOf: createPlaceLookup(config),
  };
}

/** The catalogue, inner pages of trees and the undo pages in use; then leaves. */
function selectWarmPages(
  config: ClusterConfig,
  pages: readonly Page[],
  pageAtStart: Cluster['initialPage'],
): readonly Page[] {
  const inner = pages.filter(({ body }) => body.kind === 'branch');
  const leaves = pages.filter(({ body }) => body.kind === 'leaf');
  const fixed = [CATALOG_PAGE];
  for (let group = 0; group < Math.min(config.groups, config.cachePages); group++)
    fixed.push(undoPageOf(config, group, 0));
  return [...fixed.map(pageAtStart), ...inner, ...leaves].slice(0, config.cachePages);
}

/** Pages that were never written are made when first asked for: a volume may have very many. */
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

function createPlaceLookup(config: ClusterConfig): (id: ActorId) => ActorLocation {
  const cache = new Map<ActorId, ActorLocation>();
  return (id) => {
    let place = cache.get(id);
    if (place === undefined) {
      place = computePlace(config, id);
      cache.set(id, place);
    }
    return place;
  };
}

function computePlace({ hostsPerZone }: ClusterConfig, id: ActorId): ActorLocation {
  if (isSegment(id)) {
    const host = hostOfSegment(hostsPerZone, id);
    return { host, zone: zoneOfHost(host), role: 'segment' };
  }
  if (isInstanceId(id)) return { host: id, zone: zoneOfInstance(id), role: 'instance' };
  if (isService(id)) return { host: id, zone: '', role: 'service' };
  if (/^[ABC]\d/.test(id)) return { host: id, zone: id.charAt(0), role: 'storage node' };
  return { host: id, zone: '', role: 'client' };
}

/** Services of the region, in no zone in particular: the control plane, the object store, a restored volume. */
const isService = (id: ActorId): boolean =>
  id === CONTROL_PLANE_ID || id === OBJECT_STORE_ID || id === RESTORED_INSTANCE_ID;

/** Whether an actor is a segment, by its name alone. */
export const isSegment = (id: ActorId): id is SegmentId => id.includes('/');

/** Who keeps a group at the start, as an instance sees them. */
export const initialGroupRouting = (
  { config }: Pick<Cluster, 'config'>,
  group: GroupId,
  instance: ActorId,
): GroupRouting =>
  createGroupRouting(initialMembership(config, group), instance, config.hostsPerZone);

/** Every page of a group as it is at the start, free ones included. */
export function initialPagesOfGroup(
  { config, initialPage }: Cluster,
  group: GroupId,
): readonly Page[] {
  const first = group * config.pagesPerGroup;
  return Array.from({ length: config.pagesPerGroup }, (_, i) => initialPage(first + i));
}

/** Segments that a host carries at the start. */
export function initialSegmentsOnHost({ config }: Cluster, host: HostId): readonly SegmentId[] {
  const segments: SegmentId[] = [];
  const zone = zoneOfHost(host);
  const slots = slotsOfModel(effectiveQuorumModel(config.quorumModel, config.mutations));
  for (let group = 0; group < config.groups; group++)
    for (const slot of slots)
      if (azOfSlot(slot) === zone && initialHostOf(config.hostsPerZone, group, slot) === host)
        segments.push(segmentId(group, slot));
  return segments;
}
