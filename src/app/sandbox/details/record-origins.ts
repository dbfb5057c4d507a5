import type { ClusterModel, RecordMark } from '../../../analysis/cluster/model.ts';
import type { ClusterSource } from '../../../analysis/cluster/options.ts';
import { findStoredRecord } from '../../../analysis/cluster/values/history.ts';
import {
  findLoggedRecord,
  findRecordSource,
  findStatementForRecord,
} from '../../../analysis/requests/record-origin.ts';
import { describeRecord } from '../../../analysis/requests/row/describe-record.ts';
import { writtenValueOf } from '../../../analysis/requests/row/written-value.ts';
import type { ClusterPicture } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { placeAxis } from '../../../graphics/scene/cluster/columns/axis.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { magnifyRect } from '../../../graphics/scene/cluster/layout/magnify.ts';
import { MIN_TARGET_PX } from '../../../graphics/scene/cluster/menus/boxes.ts';
import { recordAt } from '../../../graphics/scene/cluster/records.ts';
import { rect } from '../../../graphics/scene/drawing/geometry.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { showKey } from '../../../sim/database/statements/stored-types.ts';
import { formatCount } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import type { Caption } from '../sandbox-caption.ts';

const LOG_TARGET_PREFIX = 'log:';
const ON_DISK: readonly RecordMark[] = ['earlier', 'pending', 'durable', 'beyond gap'];

/**
 * Returns a target on each record in a node's log, for a mouse. The keyboard stops only at the
 * latest. A finger is too wide for a record, so a tap there kills the node.
 */
export function recordTargets(
  { zones, log }: ClusterModel,
  { layout, scale }: ClusterPicture,
): readonly ClusterTarget[] {
  const axis = placeAxis(log, layout, 0);
  return zones
    .flatMap(({ nodes }) => nodes)
    .flatMap(({ id, marks, segments, stopped }) => {
      const place = layout.nodes.get(id);
      // A stopped log's records may have left their columns.
      if (!place || place.isOpen || stopped || !segments.some(({ isFollowed }) => isFollowed))
        return [];
      const newestFirst = log.columns
        .flatMap(({ lsn }, k) =>
          k >= axis.first && ON_DISK.includes(marks?.[k] ?? 'none')
            ? { lsn, at: recordAt({ place, axis, layout }, k) }
            : [],
        )
        .reverse();
      // Under load, a mark stands for many records.
      return newestFirst.slice(0, log.lsnsPerColumn > 1 ? 1 : undefined).map(({ lsn, at }, age) => {
        const minPx = age === 0 ? Math.min(MIN_TARGET_PX, place.box.h) : 0;
        const [w, h] = [Math.max(at.w, minPx), Math.max(at.h, minPx)];
        const bounds = magnifyRect(rect(at.x - w / 2, at.y - h / 2, w, h), scale);
        const label =
          age === 0
            ? { id: LOG_TARGET_PREFIX + id, name: `Show where ${id} got its latest redo record` }
            : {
                id: `${LOG_TARGET_PREFIX}${id}:${lsn}`,
                name: `Show redo record ${lsn}`,
                isPointerOnly: true,
              };
        return { ...label, entity: null, lsn, ignoresTouch: true, ...bounds };
      });
    });
}

/** `previous` is the record before it. If that is the row's undo record, it shows which column changed. */
function describeChange(record: LogRecord, previous: LogRecord | undefined): string {
  const { delta } = record;
  if (delta.kind !== 'put-row' || delta.row.deleted) return describeRecord(delta);
  const { key, values } = delta.row;
  const hasUndo = previous?.delta.kind === 'append-undo' && previous.delta.entry.key === key;
  const after = hasUndo && writtenValueOf({ logged: [previous, record] });
  return typeof after === 'string'
    ? `row ${showKey(key, values)} gets ${quoteWord(after)}`
    : describeRecord(delta);
}

const findRecord = (source: ClusterSource, lsn: Lsn): LogRecord | undefined =>
  findLoggedRecord(source.eventsNewestFirst(), lsn) ??
  source.view.groups.map(({ id }) => findStoredRecord(source, id, lsn)).find(Boolean);

function describeContents(source: ClusterSource, lsn: Lsn): string {
  const record = findRecord(source, lsn);
  if (!record) return `The record with LSN ${lsn} is no longer in the history.`;
  const change = describeChange(record, findRecord(source, record.prevVolumeLsn));
  const size = formatCount(recordBytes(record), 'byte');
  return `LSN ${lsn} changes page ${record.page}: ${change}. The record takes ${size}, and holds no SQL.`;
}

/**
 * Returns a caption with a record's contents. If the history still shows it, a row also gets the
 * statement that wrote it, and a record in a node's log its sender.
 */
export function describeRecordOrigin(targetId: string, lsn: Lsn, source: ClusterSource): Caption {
  const detail = describeContents(source, lsn);
  // A node's latest record may belong to another protection group than the followed one.
  const isOnNode = ({ host }: SegmentView): boolean =>
    `${targetId}:`.startsWith(`${LOG_TARGET_PREFIX}${host}:`);
  const segments = source.view.groups.flatMap((group) => group.segments);
  const segment =
    segments.find((each) => isOnNode(each) && each.recent.includes(lsn)) ??
    source.group.segments.find(isOnNode);
  if (!segment) {
    const sql = findStatementForRecord(source.eventsNewestFirst(), lsn);
    const caption = {
      id: 'origin.row',
      headline: `Redo record ${lsn} wrote this row.`,
      detail,
      claim: {},
    };
    return sql ? { ...caption, detail: `${detail} It came from this statement:`, sql } : caption;
  }
  const subject = {
    parts: [`log:${segment.host}`, 'marker:selected'],
    phrase: `redo record ${lsn}`,
  } as const;
  const claim = { received: { node: segment.host, lsn } };
  const from = findRecordSource(source.eventsNewestFirst(), segment.id, lsn)?.from;
  if (!from)
    return {
      id: 'origin.unknown',
      headline: `${segment.host} has redo record ${lsn} on disk.`,
      detail,
      claim,
      subject,
    };
  const peerHost = segments.find(({ id }) => id === from)?.host ?? from;
  const sender = from === 'writer' ? 'the writer' : `${peerHost}, by gossip`;
  return {
    id: from === 'writer' ? 'origin.writer' : 'origin.gossip',
    headline: `${segment.host} received redo record ${lsn} from ${sender}.`,
    detail,
    claim,
    subject,
  };
}
