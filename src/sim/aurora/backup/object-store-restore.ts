import { groupOf } from '../../database/pages/layout.ts';
import type { Page } from '../../database/pages/page.ts';
import { forEachEntry } from '../../database/sorted-map.ts';
import { type Delivery, type RuleResult, send } from '../../engine/effect.ts';
import type { RestoreVolume } from '../messages/messages.ts';
import type { Mark, Restore, RestoredGroup } from '../messages/messages-upkeep.ts';
import type { GroupId } from '../volume/record.ts';
import { RESTORED } from '../volume/topology.ts';
import { latest, type ObjectStore } from './object-store.ts';

/** A point that can be restored: the last one at or before a time, or the latest there is. */
interface Choice {
  readonly mark: Mark;
  readonly isLatest: boolean;
  readonly pages: ObjectStore['snapshot']['pages'];
  /** Log above the pages is needed. */
  readonly withLog: boolean;
}

/** Chooses what to restore for a time: VDLs only, so that every choice is consistent (§9, UG). */
function choose(store: ObjectStore, targetUs: number): Choice {
  const { marks, snapshot, older } = store;
  const newest = latest(store);
  if (targetUs >= newest.atUs)
    return { mark: newest, isLatest: true, pages: snapshot.pages, withLog: true };
  if (targetUs >= snapshot.mark.atUs) {
    const at = marks.firstIndex(({ atUs }) => atUs > targetUs) - 1;
    const mark = marks.at(at) ?? snapshot.mark;
    return { mark, isLatest: false, pages: snapshot.pages, withLog: true };
  }
  const from = older.findLast(({ mark }) => mark.atUs <= targetUs) ?? older[0] ?? snapshot;
  return { mark: from.mark, isLatest: false, pages: from.pages, withLog: false };
}

/** What a restore is made from, group by group. */
function partsFor(store: ObjectStore, { mark, pages, withLog }: Choice): readonly RestoredGroup[] {
  const byGroup = new Map<GroupId, Page[]>();
  forEachEntry(pages, (no, page) => {
    const group = groupOf(store, no);
    byGroup.set(group, [...(byGroup.get(group) ?? []), page]);
  });
  const parts: RestoredGroup[] = [];
  forEachEntry(store.groups, (group, { log }) => {
    const upTo = log.firstIndex(({ lsn }) => lsn > mark.vdl);
    const records = withLog ? log.slice(0, upTo) : [];
    parts.push({ group, pages: byGroup.get(group) ?? [], records });
  });
  return parts;
}

/** A new volume is asked for, as of a time: it gets a consistent point at or before that time. */
export function restore(
  store: ObjectStore,
  { message }: Delivery<RestoreVolume>,
): RuleResult<ObjectStore> {
  const choice = choose(store, message.toUs);
  const { mark, isLatest } = choice;
  const groups = partsFor(store, choice);
  const order: Restore = { type: 'RESTORE', wantedUs: message.toUs, mark, isLatest, groups };
  return [store, [send(RESTORED, order)]];
}
