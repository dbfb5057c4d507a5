import { findRecordSource, findStatementForRecord } from '../../analysis/history/record-origin.ts';
import type { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import { servedPage } from '../../graphics/scene/landing/ack-tally.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import {
  recentLsnsOf,
  segmentCardRect,
  segmentsInSlotOrder,
} from '../../graphics/scene/landing/landing-scene.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import { cardLogRect } from '../../graphics/scene/landing/node-card.ts';
import { pageRect, rowRects } from '../../graphics/scene/landing/page.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/**
 * A row or a segment's log that the user can click to see where its latest redo record came from.
 */
export interface RecordOriginTarget extends HitTarget {
  readonly lsn: Lsn;
  /** The segment whose log was clicked, or null if the target is a row. */
  readonly segment: SegmentView | null;
}

function rowTargets(moment: LandingMoment, layout: LandingLayout): readonly RecordOriginTarget[] {
  const page = servedPage(moment);
  const card = page && segmentCardRect(moment, layout, page.segment);
  if (!page || !card) return [];
  const rects = rowRects(layout, pageRect(layout, card, page.rows.length), page.rows.length);
  return page.rows.flatMap(({ key }, k) => {
    const [rect, lsn] = [rects[k], page.lsnByKey.get(key)];
    if (!rect || lsn === undefined) return [];
    const name = `Show which redo record wrote row ${key}`;
    return { id: `row-${key}`, name, entity: null, ...rect, lsn, segment: null };
  });
}

/** Returns the latest LSN in `records` that the segment holds, including records above a gap. */
const latestHeldLsn = ({ scl, ahead }: SegmentView, records: readonly Lsn[]): Lsn | undefined =>
  records.findLast(
    (lsn) => lsn <= scl || ahead.some(({ first, last }) => lsn >= first && lsn <= last),
  );

function logTargets(moment: LandingMoment, layout: LandingLayout): readonly RecordOriginTarget[] {
  const segments = segmentsInSlotOrder(moment);
  const recentLsns = recentLsnsOf(segments);
  return segments.flatMap((segment) => {
    const card = segmentCardRect(moment, layout, segment.id);
    const lsn = latestHeldLsn(segment, recentLsns);
    if (!card || lsn === undefined) return [];
    const { host } = segment;
    const name = `Show where ${host} got its latest redo record`;
    return { id: `log-${host}`, name, entity: null, ...cardLogRect(card), lsn, segment };
  });
}

/**
 * Returns the clickable logs and rows that are offered while the user steps through a write or
 * read.
 */
export const recordOriginTargets = (
  moment: LandingMoment,
  layout: LandingLayout,
): readonly RecordOriginTarget[] => [...logTargets(moment, layout), ...rowTargets(moment, layout)];

/** The caption that explains where a redo record came from. */
export interface RecordOriginCaption {
  readonly lsn: Lsn;
  readonly headline: string;
  /** The SQL statement that produced the record. */
  readonly statement: string;
}

/**
 * Returns a caption with the statement that produced the target's record and, for a log, whether
 * the record came from the writer or by gossip.
 */
export function describeRecordOrigin(
  { lsn, segment }: RecordOriginTarget,
  { group }: LandingMoment,
  tracker: LifecycleTracker,
): RecordOriginCaption {
  const statement =
    findStatementForRecord(tracker.eventsNewestFirst(), lsn) ??
    'The statement that wrote it is no longer in the history.';
  if (!segment) return { lsn, headline: `Redo record ${lsn} wrote this row.`, statement };
  const from = findRecordSource(tracker.eventsNewestFirst(), segment.id, lsn)?.from ?? 'writer';
  const peerHost = group.segments.find(({ id }) => id === from)?.host ?? from;
  const source = from === 'writer' ? 'the writer' : `${peerHost}, by gossip`;
  return {
    lsn,
    headline: `${segment.host} received redo record ${lsn} from ${source}.`,
    statement,
  };
}
