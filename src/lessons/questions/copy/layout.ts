import { center, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  drawRedoConnector,
  layoutRedoConnectors,
} from '../../../graphics/scene/world/change-way.ts';
import {
  layoutStorageNode,
  type StorageNodeLayout,
} from '../../../graphics/scene/world/copy-frame.ts';
import {
  type LogRuler,
  layoutLogRuler,
  recordBarSize,
  rulerRecordX,
} from '../../../graphics/scene/world/log-ruler.ts';
import {
  maxVisibleRows,
  pageRowRects,
  rowHighlightHalfHeight,
} from '../../../graphics/scene/world/page-rows.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import type {
  GroupView,
  InstanceView,
  PageRebuildView,
  SegmentView,
} from '../../../sim/aurora/view/view.ts';
import {
  type SegmentContentsView,
  segmentContentsView,
} from '../../../sim/aurora/view/view-copy.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { findInstanceView } from '../../../status/components/machines.ts';
import type { Moment } from '../question.ts';
import { type Change, describePageContents, type PageDescription } from './page-lines.ts';
import { ROWS } from './pages.ts';

/** Which copy is shown, and what of it. */
export interface SegmentFocus {
  readonly segment: SegmentId;
  /** One page with its rows; null for all of them. */
  readonly page: PageNo | null;
  /** Whoever reads that page, if that matters. */
  readonly reader?: ActorId;
}

/** One copy, and where everything of it stands. */
export interface SegmentPictureLayout extends StorageNodeLayout {
  readonly focus: SegmentFocus;
  readonly six: GroupView;
  readonly segment: SegmentView;
  readonly contents: SegmentContentsView;
  readonly ruler: LogRuler;
  /** The page that is looked at, or all. */
  readonly shown: readonly PageDescription[];
  readonly rebuild: PageRebuildView | null;
  readonly requesterView: InstanceView | null;
}

export function layoutOf(
  moment: Moment,
  viewport: QuestionViewport,
  focus: SegmentFocus,
): SegmentPictureLayout {
  const { view, see } = moment;
  const six = view.groups.find(({ segments }) => segments.some(({ id }) => id === focus.segment));
  const segment = six?.segments.find(({ id }) => id === focus.segment);
  if (!six || !segment) throw new Error(`no copy is called ${focus.segment}`);
  const place = layoutStorageNode(viewport, focus.reader !== undefined);
  const contents = see((world) => segmentContentsView(world, focus.segment));
  const rebuild =
    view.rebuilds.find((each) => each.segment === focus.segment && each.page === focus.page) ??
    null;
  const maxLines = focus.page === null ? ROWS : maxVisibleRows(place.pageBox);
  const pages = focus.page === null ? contents.pages : [focus.page];
  const shown = pages.map((no) =>
    describePageContents(contents.page(no), rebuild !== null, maxLines),
  );
  const first = focus.page === null ? undefined : shown[0]?.changes[0];
  return {
    ...place,
    focus,
    six,
    segment,
    contents,
    ruler: layoutLogRuler({
      y: place.logY,
      left: place.frame.x,
      right: right(place.frame),
      records: contents.records,
      afterGap: contents.recordsAboveGap,
      scale: viewport.narrow ? viewport.scale * 0.62 : viewport.scale,
      capacity: viewport.narrow ? 14 : 22,
      firstVisible: first ? contents.indexOfLsn(first.lsn) : contents.records,
    }),
    shown,
    rebuild,
    requesterView:
      focus.reader === undefined ? null : (findInstanceView(view, focus.reader) ?? null),
  };
}

/** Draws changes of the page on their way to their rows. */
export function drawRedoConnectors(
  pen: Pen,
  { ruler, pageBox, shown: [page], contents }: SegmentPictureLayout,
  isDrawn: (change: Change) => boolean,
  share = 1,
): void {
  if (!page) return;
  const places = pageRowRects(pageBox, page.lines.length);
  const { w, h } = recordBarSize(ruler);
  const seen = page.changes.flatMap((change) => {
    const row = places[change.line ?? -1];
    const from = { x: rulerRecordX(ruler, contents.indexOfLsn(change.lsn)), y: ruler.y - h };
    return row ? [{ change, from, rowY: center(row).y }] : [];
  });
  const size = { halfRecord: w / 2, halfRow: places[0] ? rowHighlightHalfHeight(places[0]) : 0 };
  layoutRedoConnectors(seen, pageBox).forEach((connector, i) => {
    const change = seen[i]?.change;
    if (!change || !isDrawn(change)) return;
    pen.withOwner(`change-${change.lsn}`, 1, () =>
      drawRedoConnector(pen, connector, pageBox, size, share),
    );
  });
}
