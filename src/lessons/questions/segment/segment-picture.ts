/**
 * The picture of one segment, used by the page question and the zoomed-in views. The segment's redo
 * log is drawn as a ruler. Above it is either one page being reconstructed or a grid of all pages,
 * as selected by a `SegmentFocus`. Records newer than the stored page are marked on the ruler, and
 * applied records are connected to the rows that they changed.
 *
 * `layout.ts` computes the geometry, `page-lines.ts` converts pages to text, `page-grid.ts` draws
 * the grid, and `requester.ts` draws the instance that reads the page.
 */
import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  drawLogRuler,
  drawReadPoint,
  drawRulerRecords,
} from '../../../graphics/scene/lesson-diagrams/log-ruler.ts';
import { drawPageOutline } from '../../../graphics/scene/lesson-diagrams/page-outline.ts';
import {
  drawPageWithRows,
  pageOutlineStroke,
} from '../../../graphics/scene/lesson-diagrams/page-rows.ts';
import {
  drawGroupHexagon,
  hexagonRect,
  type SegmentSector,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import {
  drawStorageNodeFrame,
  drawStorageNodeName,
} from '../../../graphics/scene/lesson-diagrams/storage-node-layout.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { capitalize, formatCount, spellCount } from '../../../text/format.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import {
  drawRedoConnectors,
  layoutSegmentPicture,
  type SegmentFocus,
  type SegmentPictureLayout,
} from './layout.ts';
import { drawPageGrid, layoutPageGrid, pageBoxKey } from './page-grid.ts';
import { drawPageReadAnimation, drawRequester } from './requester.ts';

export type { SegmentFocus } from './layout.ts';

/**
 * Draws the focused page with connectors from its applied redo records. Once the page is
 * reconstructed, an outline of the stored version appears behind it.
 */
function drawReconstructedPage(pen: Pen, layout: SegmentPictureLayout): void {
  const { visiblePages, pageBox } = layout;
  for (const page of visiblePages) {
    if (page.state === 'materialized') {
      const storedPageBox = {
        ...pageBox,
        x: pageBox.x - pageBox.w * 0.034,
        y: pageBox.y - pageBox.h * 0.032,
      };
      pen.withOwner('stored', 0.8, () =>
        drawPageOutline(pen, storedPageBox, pageOutlineStroke(pen, 'stored', 1)),
      );
    }
    drawRedoConnectors(pen, layout, ({ isApplied }) => isApplied);
    pen.withOwner(pageBoxKey(page.no), 1, () => drawPageWithRows(pen, pageBox, page));
  }
}

/**
 * Returns the sectors of the small group hexagon, which highlights the displayed segment and marks
 * segments whose nodes are down.
 */
const groupSectors = (
  { view }: QuestionMoment,
  { groupView, segment }: SegmentPictureLayout,
): readonly SegmentSector[] =>
  groupView.segments.slice(0, 6).map(({ id, slot, host }) => {
    const node = findHostView(view, host);
    const isDead = node !== undefined && isDownOrDestroyed(node);
    // Use the slot as the sector's `host`. In this picture, the node's id already identifies the
    // frame around the whole segment.
    return {
      slot,
      host: slot,
      appearance: isDead ? 'dead' : id === segment.id ? 'page' : 'pending',
    };
  });

function drawActors(pen: Pen, layout: SegmentPictureLayout, moment: QuestionMoment): void {
  const { segment, ruler, contents, focus, group, pages, visiblePages } = layout;
  const host = findHostView(moment.view, segment.host);
  // The read point's label takes the place of the title.
  drawLogRuler(pen, ruler, focus.readPoint === undefined);
  drawStorageNodeName(pen, layout, segment.host, host !== undefined && isDownOrDestroyed(host));
  pen.withOwner('group', 1, () => drawGroupHexagon(pen, group, groupSectors(moment, layout), null));
  drawRequester(pen, layout);
  if (focus.page === null) drawPageGrid(pen, visiblePages, layoutPageGrid(contents.pages, pages));
  else drawReconstructedPage(pen, layout);
  // In the grid view, show only the redo records of leaf pages. Otherwise every row change would
  // also show its supporting records, such as undo.
  const changes = visiblePages.flatMap((page) =>
    focus.page === null && !page.hasRows ? [] : page.changes,
  );
  // A replica reads as of its own read point, so the finished page may leave out the newest records.
  const isFinished =
    focus.page !== null && visiblePages[0]?.state === 'materialized' && layout.rebuild === null;
  const rulerRecords = changes.map(({ lsn, isApplied }) => ({
    lsn,
    at: contents.indexOfLsn(lsn),
    isUnused: isFinished && !isApplied,
  }));
  drawRulerRecords(
    pen,
    ruler,
    rulerRecords.toSorted((a, b) => a.at - b.at),
  );
  if (focus.readPoint !== undefined)
    drawReadPoint(pen, ruler, focus.readPoint, contents.indexOfLsn(focus.readPoint + 1));
}

/**
 * Returns the requesting instance's bounding box keyed by its id, or an empty object if no instance
 * is shown.
 */
const requesterBox = ({
  requesterView,
  requester,
}: SegmentPictureLayout): Readonly<Record<string, Rect>> =>
  requesterView && requester ? { [requesterView.id]: requester } : {};

function segmentPictureBoxes(layout: SegmentPictureLayout): Readonly<Record<string, Rect>> {
  const { segment, frame, group, pageBox, contents, focus, pages } = layout;
  return {
    [segment.host]: frame,
    group: hexagonRect(group),
    ...(focus.page === null
      ? layoutPageGrid(contents.pages, pages)
      : { [pageBoxKey(focus.page)]: pageBox }),
    ...requesterBox(layout),
  };
}

function describeSegmentPicture({
  segment,
  contents,
  focus,
  requesterView,
  visiblePages: [page],
}: SegmentPictureLayout): string {
  const log = `The segment on ${segment.host} has a log of ${formatCount(contents.records, 'redo record')}`;
  if (focus.page === null || !page)
    return `${log} and ${formatCount(contents.pages.length, 'page')}.`;
  const rows = page.lines.map(({ key, text, oldText }) =>
    oldText === null ? `${key} ${text}` : `${key} ${text} (was ${oldText})`,
  );
  const newer = page.changes.filter(({ isApplied }) => !isApplied).length;
  const pending = `${capitalize(spellCount(newer, 'record is', 'records are'))} waiting to be applied to page ${page.no}.`;
  const asOf = focus.readPoint === undefined ? '' : `, as of read point ${focus.readPoint}`;
  const requesterText = requesterView ? ` The page is for ${requesterView.id}${asOf}.` : '';
  return `${log}. ${pending}${requesterText} Its contents: ${rows.join('; ') || 'empty'}.`;
}

/** Creates a renderer for the segment that `focusOf` selects in each moment. */
export const createSegmentRenderer = (
  measure: MeasureText,
  focusOf: (moment: QuestionMoment) => SegmentFocus,
): QuestionRenderer =>
  createLayeredRenderer<SegmentPictureLayout>(measure, {
    layout: (moment, viewport) => layoutSegmentPicture(moment, viewport, focusOf(moment)),
    drawGround: (pen, layout, viewport) =>
      drawStorageNodeFrame(pen, layout, viewport, layout.segment.host),
    drawActors,
    drawFront: drawPageReadAnimation,
    boxes: segmentPictureBoxes,
    hitTargets: (layout, { view }) =>
      powerHitTargets(view, { [layout.segment.host]: layout.name, ...requesterBox(layout) }),
    describe: (_, layout) => describeSegmentPicture(layout),
  });
