import type { ClusterModel, RecordMark } from '../../../analysis/cluster-model/model.ts';
import type { ClusterSource } from '../../../analysis/cluster-model/options.ts';
import {
  findRecordSource,
  findStatementForRecord,
} from '../../../analysis/history/record-origin.ts';
import type { ClusterPicture } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { placeAxis, wordAt } from '../../../graphics/scene/cluster/columns/axis.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { center, contains } from '../../../graphics/scene/drawing/geometry.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Caption } from '../landing-caption.ts';

const LOG_TARGET_PREFIX = 'log:';
const MIN_TARGET_PX = 24;
const ON_DISK: readonly RecordMark[] = ['earlier', 'pending', 'durable', 'beyond gap'];

/**
 * Returns a target on the latest record in each node's log. It covers only that record, so that the
 * rest of the row still kills the node.
 */
export function latestRecordTargets(
  { zones, log }: ClusterModel,
  { boxes, hitTargets, layout, scale }: ClusterPicture,
): readonly ClusterTarget[] {
  const axis = placeAxis(log, layout, 0);
  const wordPx = (k: number): number => (layout.isNarrow ? 0 : (wordAt(axis, k)?.px ?? 0));
  // A stopped log's records may have left their columns.
  return zones
    .flatMap(({ nodes }) => nodes.filter(({ stopped }) => !stopped))
    .flatMap(({ id, marks, segments }) => {
      const box = boxes[LOG_TARGET_PREFIX + id];
      const column = marks?.findLastIndex((mark) => ON_DISK.includes(mark)) ?? -1;
      const lsn = log.columns[column]?.lsn;
      if (!box || lsn === undefined || !segments.some(({ isFollowed }) => isFollowed)) return [];
      const centerX = (axis.xs[column] ?? 0) * scale;
      if (column < axis.first) return [];
      const [w, h] = [
        Math.max(MIN_TARGET_PX, wordPx(column)) * scale,
        Math.max(MIN_TARGET_PX, box.h),
      ];
      const name = `Show where ${id} got its latest redo record`;
      const bounds = { x: centerX - w / 2, y: box.y + (box.h - h) / 2, w, h };
      // In a small row, a tap in the middle is meant to kill the node, so the target moves aside.
      const kill = hitTargets.find((target) => target.id === id);
      if (kill && contains(bounds, center(kill)))
        bounds.x = center(kill).x + (MIN_TARGET_PX * scale) / 2;
      return { id: LOG_TARGET_PREFIX + id, name, entity: null, lsn, ...bounds };
    });
}

/**
 * Returns a caption with the statement that produced a record. If the target is in a node's log, it
 * also says whether the record came from the writer or by gossip, if the history still shows that.
 */
export function describeRecordOrigin(targetId: string, lsn: Lsn, source: ClusterSource): Caption {
  const detail =
    findStatementForRecord(source.eventsNewestFirst(), lsn) ??
    'The statement that wrote it is no longer in the history.';
  // A node's latest record may belong to another protection group than the followed one.
  const isOnNode = ({ host }: SegmentView): boolean => LOG_TARGET_PREFIX + host === targetId;
  const segments = source.view.groups.flatMap((group) => group.segments);
  const segment =
    segments.find((each) => isOnNode(each) && each.recent.includes(lsn)) ??
    source.group.segments.find(isOnNode);
  if (!segment)
    return { id: 'origin.row', headline: `Redo record ${lsn} wrote this row.`, detail, claim: {} };
  const subject = {
    parts: [`log:${segment.host}`, 'marker:selected'],
    label: `record ${lsn}`,
    phrase: `redo record ${lsn}`,
  } as const;
  const from = findRecordSource(source.eventsNewestFirst(), segment.id, lsn)?.from;
  if (!from)
    return {
      id: 'origin.unknown',
      headline: `${segment.host} has redo record ${lsn} on disk.`,
      detail,
      claim: { received: { node: segment.host, lsn } },
      subject,
    };
  const peerHost = segments.find(({ id }) => id === from)?.host ?? from;
  const sender = from === 'writer' ? 'the writer' : `${peerHost}, by gossip`;
  return {
    id: from === 'writer' ? 'origin.writer' : 'origin.gossip',
    headline: `${segment.host} received redo record ${lsn} from ${sender}.`,
    detail,
    claim: { received: { node: segment.host, lsn } },
    subject,
  };
}
