import { groupOf } from '../../database/pages/layout.ts';
import type { Page } from '../../database/pages/page.ts';
import { forEachEntry } from '../../database/sorted-map.ts';
import { type Delivery, type RuleResult, send } from '../../engine/effect.ts';
import type { RestoreVolumeRequest } from '../messages/messages.ts';
import type {
  RestoreDataMessage,
  RestoredGroup,
  VdlTimestamp,
} from '../messages/messages-maintenance.ts';
import type { GroupId } from '../volume/record.ts';
import { RESTORED_INSTANCE_ID } from '../volume/topology.ts';
import { latestRestorePoint, type ObjectStore } from './object-store.ts';

/** The restore point chosen for a request, and the snapshot to start from. */
interface RestoreSource {
  readonly mark: VdlTimestamp;
  readonly isLatest: boolean;
  readonly pages: ObjectStore['snapshot']['pages'];
  /** True if redo must be applied to the snapshot's pages to reach the restore point. */
  readonly needsLog: boolean;
}

/**
 * Chooses the last restore point at or before `targetUs`, or the oldest snapshot if there is none.
 * Only past VDLs are candidates, so the restored volume is always consistent (see the Aurora User
 * Guide).
 */
function chooseRestoreSource(store: ObjectStore, targetUs: number): RestoreSource {
  const { marks, snapshot, olderSnapshots } = store;
  const newest = latestRestorePoint(store);
  if (targetUs >= newest.atUs)
    return { mark: newest, isLatest: true, pages: snapshot.pages, needsLog: true };
  if (targetUs >= snapshot.mark.atUs) {
    const at = marks.firstIndex(({ atUs }) => atUs > targetUs) - 1;
    const mark = marks.at(at) ?? snapshot.mark;
    return { mark, isLatest: false, pages: snapshot.pages, needsLog: true };
  }
  const from =
    olderSnapshots.findLast(({ mark }) => mark.atUs <= targetUs) ?? olderSnapshots[0] ?? snapshot;
  return { mark: from.mark, isLatest: false, pages: from.pages, needsLog: false };
}

/** Returns the snapshot pages and redo records needed to restore each protection group. */
function groupsToRestore(
  store: ObjectStore,
  { mark, pages, needsLog }: RestoreSource,
): readonly RestoredGroup[] {
  const byGroup = new Map<GroupId, Page[]>();
  forEachEntry(pages, (no, page) => {
    const group = groupOf(store, no);
    byGroup.set(group, [...(byGroup.get(group) ?? []), page]);
  });
  const groups: RestoredGroup[] = [];
  forEachEntry(store.groups, (group, { log }) => {
    const upTo = log.firstIndex(({ lsn }) => lsn > mark.vdl);
    const records = needsLog ? log.slice(0, upTo) : [];
    groups.push({ group, pages: byGroup.get(group) ?? [], records });
  });
  return groups;
}

/**
 * Handles a point-in-time restore request by sending the data for the chosen restore point to the
 * restored instance.
 */
export function restore(
  store: ObjectStore,
  { message }: Delivery<RestoreVolumeRequest>,
): RuleResult<ObjectStore> {
  const source = chooseRestoreSource(store, message.toUs);
  const { mark, isLatest } = source;
  const groups = groupsToRestore(store, source);
  const command: RestoreDataMessage = {
    type: 'RESTORE',
    wantedUs: message.toUs,
    mark,
    isLatest,
    groups,
  };
  return [store, [send(RESTORED_INSTANCE_ID, command)]];
}
