import { center, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  type LogRuler,
  layoutLessonLogRuler,
  recordBarSize,
} from '../../../graphics/scene/lesson-diagrams/log-ruler.ts';
import {
  maxVisibleRows,
  pageRowRects,
  rowHighlightHalfHeight,
} from '../../../graphics/scene/lesson-diagrams/page-rows.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  drawRedoConnector,
  layoutRedoConnectors,
} from '../../../graphics/scene/lesson-diagrams/redo-connector.ts';
import {
  layoutStorageNode,
  type StorageNodeLayout,
} from '../../../graphics/scene/lesson-diagrams/storage-node-layout.ts';
import type {
  GroupView,
  InstanceView,
  PageRebuildView,
  SegmentView,
} from '../../../sim/aurora/view/view.ts';
import {
  type SegmentContentsView,
  segmentContentsView,
} from '../../../sim/aurora/view/view-segment-contents.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Lsn, PageNo } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';
import { ROWS_PER_PAGE } from './page-grid.ts';
import { describePageContents, type PageChange, type PageDescription } from './page-lines.ts';

/** Selects the segment and the page that the picture shows. */
export interface SegmentFocus {
  readonly segment: SegmentId;
  /** The page to show with its rows, or null to show a grid of all pages. */
  readonly page: PageNo | null;
  /** The instance that reads the page, if the picture should include it. */
  readonly requesterId?: ActorId;
  /** The LSN as of which that instance asked for the page. */
  readonly readPoint?: Lsn;
}

/** The geometry of the segment picture and the data that it displays. */
export interface SegmentPictureLayout extends StorageNodeLayout {
  readonly focus: SegmentFocus;
  readonly groupView: GroupView;
  readonly segment: SegmentView;
  readonly contents: SegmentContentsView;
  readonly ruler: LogRuler;
  /** The focused page, or all of the segment's pages if none is focused. */
  readonly visiblePages: readonly PageDescription[];
  readonly rebuild: PageRebuildView | null;
  readonly requesterView: InstanceView | null;
}

export function layoutSegmentPicture(
  moment: QuestionMoment,
  viewport: QuestionViewport,
  focus: SegmentFocus,
): SegmentPictureLayout {
  const { view, inspect } = moment;
  const groupView = view.groups.find(({ segments }) =>
    segments.some(({ id }) => id === focus.segment),
  );
  const segment = groupView?.segments.find(({ id }) => id === focus.segment);
  if (!groupView || !segment) throw new Error(`unknown segment: ${focus.segment}`);
  const nodeLayout = layoutStorageNode(viewport, focus.requesterId !== undefined);
  const contents = inspect((world) => segmentContentsView(world, focus.segment));
  const rebuild =
    view.rebuilds.find((each) => each.segment === focus.segment && each.page === focus.page) ??
    null;
  const maxLines = focus.page === null ? ROWS_PER_PAGE : maxVisibleRows(nodeLayout.pageBox);
  const pages = focus.page === null ? contents.pages : [focus.page];
  const visiblePages = pages.map((no) =>
    describePageContents(contents.page(no), rebuild !== null, maxLines),
  );
  const firstChange = focus.page === null ? undefined : visiblePages[0]?.changes[0];
  return {
    ...nodeLayout,
    focus,
    groupView,
    segment,
    contents,
    ruler: layoutLessonLogRuler({
      y: nodeLayout.logY,
      left: nodeLayout.frame.x,
      right: right(nodeLayout.frame),
      records: contents.records,
      afterGap: contents.recordsAboveGap,
      scale: viewport.narrow ? viewport.scale * 0.62 : viewport.scale,
      capacity: viewport.narrow ? 14 : 22,
      firstVisible: firstChange ? contents.indexOfLsn(firstChange.lsn) : contents.records,
    }),
    visiblePages,
    rebuild,
    requesterView:
      focus.requesterId === undefined ? null : (findInstanceView(view, focus.requesterId) ?? null),
  };
}

/**
 * Draws a connector from each redo record on the log ruler to the row that it changes, for the
 * records that `isDrawn` accepts. `progress` (0 to 1) animates the connectors.
 */
export function drawRedoConnectors(
  pen: Pen,
  { ruler, pageBox, visiblePages: [page], contents }: SegmentPictureLayout,
  isDrawn: (change: PageChange) => boolean,
  progress = 1,
): void {
  if (!page) return;
  const rowBoxes = pageRowRects(pageBox, page.lines.length);
  const { w, h } = recordBarSize(ruler);
  const connectorEnds = page.changes.flatMap((change) => {
    const row = rowBoxes[change.line ?? -1];
    const from = { x: ruler.recordX(contents.indexOfLsn(change.lsn)), y: ruler.y - h };
    return row ? [{ change, from, rowY: center(row).y }] : [];
  });
  const size = {
    halfRecord: w / 2,
    halfRow: rowBoxes[0] ? rowHighlightHalfHeight(rowBoxes[0]) : 0,
  };
  layoutRedoConnectors(connectorEnds, pageBox).forEach((connector, i) => {
    const change = connectorEnds[i]?.change;
    if (!change || !isDrawn(change)) return;
    pen.withOwner(`change-${change.lsn}`, 1, () =>
      drawRedoConnector(pen, connector, pageBox, size, progress),
    );
  });
}
