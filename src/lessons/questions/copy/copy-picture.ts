import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  drawGroupHexagon,
  hexagonRect,
  type SegmentSector,
} from '../../../graphics/scene/world/copies.ts';
import {
  drawStorageNodeFrame,
  drawStorageNodeName,
} from '../../../graphics/scene/world/copy-frame.ts';
import { drawLogRuler, drawRulerRecords } from '../../../graphics/scene/world/log-ruler.ts';
import { drawPageWithRows, pageOutlineStroke } from '../../../graphics/scene/world/page-rows.ts';
import { drawPageOutline } from '../../../graphics/scene/world/sheet.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/machines.ts';
import { capitalize, formatCount, spellCount } from '../../../text/format.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';
import {
  drawRedoConnectors,
  layoutOf,
  type SegmentFocus,
  type SegmentPictureLayout,
} from './layout.ts';
import { drawPages, pagePlaces, placeOfPage } from './pages.ts';
import { drawMoving, drawReader } from './reader.ts';

export type { SegmentFocus } from './layout.ts';

/** One page as it is made of the old one and of the log. */
function drawMade(pen: Pen, layout: SegmentPictureLayout): void {
  const { shown, pageBox } = layout;
  for (const page of shown) {
    if (page.state === 'made') {
      const behind = {
        ...pageBox,
        x: pageBox.x - pageBox.w * 0.034,
        y: pageBox.y - pageBox.h * 0.032,
      };
      pen.withOwner('stored', 0.8, () =>
        drawPageOutline(pen, behind, pageOutlineStroke(pen, 'stored', 1)),
      );
    }
    drawRedoConnectors(pen, layout, ({ isApplied }) => isApplied);
    pen.withOwner(placeOfPage(page.no), 1, () => drawPageWithRows(pen, pageBox, page));
  }
}

/** Which of the six it is, and how the others are. */
const sixOf = (
  { view }: Moment,
  { six, segment }: SegmentPictureLayout,
): readonly SegmentSector[] =>
  six.segments.slice(0, 6).map(({ id, slot, host }) => {
    const node = findHostView(view, host);
    const isDead = node !== undefined && isDownOrDestroyed(node);
    // They belong to the group here: the machine with this name is the frame around all.
    return { slot, host: slot, appearance: isDead ? 'dead' : id === segment.id ? 'page' : 'waits' };
  });

function drawActors(pen: Pen, layout: SegmentPictureLayout, moment: Moment): void {
  const { segment, ruler, contents, focus, group, pages, shown } = layout;
  const host = findHostView(moment.view, segment.host);
  drawLogRuler(pen, ruler);
  drawStorageNodeName(pen, layout, segment.host, host !== undefined && isDownOrDestroyed(host));
  pen.withOwner('group', 1, () =>
    drawGroupHexagon(pen, group, sixOf(moment, layout), { value: '' }),
  );
  drawReader(pen, layout);
  if (focus.page === null) drawPages(pen, shown, pagePlaces(contents.pages, pages));
  else drawMade(pen, layout);
  // Of all pages, those with rows are enough: each change of a row has others that serve it.
  const changes = shown.flatMap((page) =>
    focus.page === null && !page.hasRows ? [] : page.changes,
  );
  // A replica reads as of its own read point, so the finished page may leave out the newest records.
  const isFinished = focus.page !== null && shown[0]?.state === 'made' && layout.rebuild === null;
  const placed = changes.map(({ lsn, isApplied }) => ({
    lsn,
    at: contents.indexOfLsn(lsn),
    isUnused: isFinished && !isApplied,
  }));
  drawRulerRecords(
    pen,
    ruler,
    placed.toSorted((a, b) => a.at - b.at),
  );
}

/** The reader, as far as it is shown. */
const readerPlace = ({
  requesterView,
  requester,
}: SegmentPictureLayout): Readonly<Record<string, Rect>> =>
  requesterView && requester ? { [requesterView.id]: requester } : {};

function placesOf(layout: SegmentPictureLayout): Readonly<Record<string, Rect>> {
  const { segment, frame, group, pageBox, contents, focus, pages } = layout;
  return {
    [segment.host]: frame,
    group: hexagonRect(group),
    ...(focus.page === null
      ? pagePlaces(contents.pages, pages)
      : { [placeOfPage(focus.page)]: pageBox }),
    ...readerPlace(layout),
  };
}

function described({
  segment,
  contents,
  focus,
  requesterView,
  shown: [page],
}: SegmentPictureLayout): string {
  const log = `The segment on ${segment.host} has a log of ${formatCount(contents.records, 'redo record')}`;
  if (focus.page === null || !page)
    return `${log} and ${formatCount(contents.pages.length, 'page')}.`;
  const rows = page.lines.map(({ key, text, oldText }) =>
    oldText === null ? `${key} ${text}` : `${key} ${text} (was ${oldText})`,
  );
  const newer = page.changes.filter(({ isApplied }) => !isApplied).length;
  const pending = `${capitalize(spellCount(newer, 'record is', 'records are'))} waiting to be applied to page ${page.no}.`;
  const reader = requesterView ? ` The page is for ${requesterView.id}.` : '';
  return `${log}. ${pending}${reader} Its contents: ${rows.join('; ') || 'empty'}.`;
}

/**
 * One copy of any group: its log as a ruler, and above it one of its pages as it is made of that log, or all of them.
 * The changes that came after the stored page stand on the ruler; those that were applied lead to their rows.
 */
export const createSegmentRenderer = (
  measure: MeasureText,
  focusOf: (moment: Moment) => SegmentFocus,
): DrawMoment =>
  layered<SegmentPictureLayout>(measure, {
    layout: (moment, viewport) => layoutOf(moment, viewport, focusOf(moment)),
    ground: (pen, layout, viewport) =>
      drawStorageNodeFrame(pen, layout, viewport, layout.segment.host),
    actors: drawActors,
    front: drawMoving,
    places: placesOf,
    hitTargets: (layout, { view }) =>
      powerHitTargets(view, { [layout.segment.host]: layout.name, ...readerPlace(layout) }),
    describe: (_, layout) => described(layout),
  });
