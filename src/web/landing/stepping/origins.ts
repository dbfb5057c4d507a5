import {
  findRecordSource,
  findStatementForRecord,
} from '../../../analysis/history/record-origin.ts';
import type { LifecycleTracker } from '../../../app/reading/tales.ts';
import type { HitTarget } from '../../../graphics/scene/drawing/picture.ts';
import type { LandingLayout } from '../../../graphics/scene/landing/layout.ts';
import { pageRect, rowRects } from '../../../graphics/scene/landing/page.ts';
import { cardLogRect } from '../../../graphics/scene/landing/plate.ts';
import type { LandingMoment } from '../../../graphics/scene/landing/simple-moment.ts';
import {
  recentLsnsOf,
  segmentCardRect,
  segmentsInSlotOrder,
} from '../../../graphics/scene/landing/simple-scene.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';

/** A row or a log: where its newest record came from can be asked. */
export interface Origin extends HitTarget {
  readonly lsn: Lsn;
  /** The copy that has it; null for a row, which only one record wrote. */
  readonly holder: SegmentView | null;
}

function rows({ page, ...moment }: LandingMoment, layout: LandingLayout): readonly Origin[] {
  const card = page && segmentCardRect(moment, layout, page.segment);
  if (!page || !card) return [];
  const places = rowRects(layout, pageRect(layout, card, page.rows.length), page.rows.length);
  return page.rows.flatMap(({ key }, k) => {
    const [rect, lsn] = [places[k], page.lsnByKey.get(key)];
    if (!rect || lsn === undefined) return [];
    const name = `Show which redo record wrote row ${key}`;
    return { id: `row-${key}`, name, entity: null, ...rect, lsn, holder: null };
  });
}

/** The newest record that a copy holds. */
const newestOf = ({ scl, ahead }: SegmentView, records: readonly Lsn[]): Lsn | undefined =>
  records.findLast(
    (lsn) => lsn <= scl || ahead.some(({ first, last }) => lsn >= first && lsn <= last),
  );

function logs(moment: LandingMoment, layout: LandingLayout): readonly Origin[] {
  const segments = segmentsInSlotOrder(moment);
  const recentLsns = recentLsnsOf(segments);
  return segments.flatMap((holder) => {
    const card = segmentCardRect(moment, layout, holder.id);
    const lsn = newestOf(holder, recentLsns);
    if (!card || lsn === undefined) return [];
    const { host } = holder;
    const name = `Show where ${host} got its latest redo record`;
    return { id: `log-${host}`, name, entity: null, ...cardLogRect(card), lsn, holder };
  });
}

/** Rows and records that tell where they came from: while somebody goes step by step. */
export const origins = (moment: LandingMoment, layout: LandingLayout): readonly Origin[] => [
  ...logs(moment, layout),
  ...rows(moment, layout),
];

/** Where a record came from. */
export interface OriginQuestion {
  readonly lsn: Lsn;
  readonly headline: string;
  /** The statement that it was written for. */
  readonly statement: string;
}

/** Says where it came from. */
export function describeRecordOrigin(
  { lsn, holder }: Origin,
  { group }: LandingMoment,
  reader: LifecycleTracker,
): OriginQuestion {
  const statement =
    findStatementForRecord(reader.eventsNewestFirst(), lsn) ??
    'The statement that wrote it is no longer in the history.';
  if (!holder) return { lsn, headline: `Redo record ${lsn} wrote this row.`, statement };
  const from = findRecordSource(reader.eventsNewestFirst(), holder.id, lsn)?.from ?? 'writer';
  const other = group.segments.find(({ id }) => id === from)?.host ?? from;
  const by = from === 'writer' ? 'the writer' : `${other}, by gossip`;
  return { lsn, headline: `${holder.host} received redo record ${lsn} from ${by}.`, statement };
}
