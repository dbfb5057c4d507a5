import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { hexagonPath } from '../../../graphics/scene/drawing/hexagon.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import {
  drawPageWithRows,
  type PageRowDisplay,
} from '../../../graphics/scene/lesson-diagrams/page-rows.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentSector,
  segmentSectorRect,
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import { groupHitTargets } from '../group-hit-targets.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { pageBoxKey } from '../segment/page-grid.ts';
import { layoutRowLocation, type RowLocationLayout, zoomBeamPolygons } from './layout.ts';
import { type InsertedRowLocation, locateLastInsertedRow } from './row-location.ts';

interface RowScene extends RowLocationLayout {
  readonly narrow: boolean;
  readonly row: InsertedRowLocation | null;
}

const groupKey = ({ id }: GroupView): string => `group:${id}`;

function pageLinesOf({ leaf, key }: InsertedRowLocation): readonly PageRowDisplay[] {
  return leaf.body.rows.map(({ key: rowKey, values, deleted }) => ({
    key: '',
    text: String(values[1] || '(empty)'),
    oldText: null,
    isNew: rowKey === key,
    isDeleted: deleted,
  }));
}

/**
 * Returns the group's sectors, each showing whether its segment has the row, has a redo record in
 * flight, or is still waiting.
 */
function sectorsAt(
  { view }: QuestionMoment,
  { group, holders }: InsertedRowLocation,
): readonly SegmentSector[] {
  const isInFlight = (host: string): boolean =>
    view.flights.some(
      ({ kind, toHost, group: to }) => kind === 'redo' && toHost === host && to === group.id,
    );
  return segmentSectorsOf({ view, group }, (segment) => {
    if (holders.includes(segment)) return 'redo';
    return isInFlight(segment.host) ? 'sent' : 'pending';
  });
}

/** The sectors drawn before a row is inserted, when its protection group is not yet known. */
const PLACEHOLDER_SECTORS: readonly SegmentSector[] = [...'abcdef'].map((slot) => ({
  slot,
  host: '',
  appearance: 'pending',
}));

function drawGroupCells(pen: Pen, { groupCells, row }: RowScene, { view }: QuestionMoment): void {
  const { colors } = pen;
  view.groups.forEach((group, i) => {
    const cell = groupCells[i];
    if (!cell) return;
    const { x, y, r } = cell;
    const holdsRow = group.id === row?.group.id;
    const stroke = group.writesOk ? colors.lineStrong : colors.failStroke;
    const style = holdsRow
      ? { fill: colors.redo, stroke: colors.redoStroke, width: 2 }
      : { fill: colors.surface, stroke, width: 1.25 };
    pen.withOwner(groupKey(group), 1, () => {
      pen.path('cell', 'sector', hexagonPath(r), [x, y, 1], style);
      const size = Math.max(12, Math.round(r * 0.44));
      const face = createCanvasFont('ui', size, holdsRow ? 700 : 600);
      // A bare number would look like a count, so a cell that is too small has no label.
      const label = pen.pickFittingText([`PG ${group.id}`, ''], face, r * 1.7);
      pen.text('number', label, x, y + size * 0.36, {
        face,
        fill: holdsRow ? colors.onRedo : colors.muted,
        align: 'center',
      });
    });
  });
}

function drawRowLocation(pen: Pen, layout: RowScene, moment: QuestionMoment): void {
  const { row, pageBox, zoomedGroup, narrow } = layout;
  const cell = rowGroupCell(layout, moment);
  if (row && cell) {
    zoomBeamPolygons(layout, cell, narrow).forEach((corners, i) => {
      const points = corners.flatMap(({ x, y }) => [x, y]);
      pen.withOwner(`beam-${i}`, 0.4, () =>
        pen.poly('beam', 'tail', points, { fill: pen.colors.redo }, true),
      );
    });
  }
  drawGroupCells(pen, layout, moment);
  // The placeholders would show that one group stores the row.
  if (moment.isPredicting) return;
  if (!row) {
    const placeholderPage = { title: 'page ?', lines: [], state: 'requested' } as const;
    pen.withOwner('page', 1, () => drawPageWithRows(pen, pageBox, placeholderPage));
    drawGroupHexagon(pen, zoomedGroup, PLACEHOLDER_SECTORS, { value: 'PG ?', caption: '' });
    return;
  }
  const { leaf, group } = row;
  const page = {
    title: `page ${leaf.no}`,
    lines: pageLinesOf(row),
    state: 'materialized',
  } as const;
  pen.withOwner(pageBoxKey(leaf.no), 1, () => drawPageWithRows(pen, pageBox, page));
  drawGroupHexagon(pen, zoomedGroup, sectorsAt(moment, row), {
    value: `PG ${group.id}`,
    caption: '',
  });
}

const rowGroupCell = (
  { groupCells, row }: RowScene,
  { view }: QuestionMoment,
): Hexagon | undefined => groupCells[view.groups.findIndex(({ id }) => id === row?.group.id)];

function entityBoxes(layout: RowScene, moment: QuestionMoment): Readonly<Record<string, Rect>> {
  const { row, groupCells, zoomedGroup, pageBox } = layout;
  const groups = moment.view.groups.flatMap((group, i) => {
    const cell = groupCells[i];
    return cell ? [[groupKey(group), hexagonRect(cell)] as const] : [];
  });
  const sectors = row ? sectorsAt(moment, row) : [];
  return {
    ...Object.fromEntries(groups),
    group: hexagonRect(zoomedGroup),
    ...(row ? { [pageBoxKey(row.leaf.no)]: pageBox } : {}),
    ...Object.fromEntries(
      sectors.map(({ host, slot }) => [host, segmentSectorRect(zoomedGroup, slot)]),
    ),
  };
}

function describePicture(moment: QuestionMoment): string {
  const row = locateLastInsertedRow(moment);
  const { length } = moment.view.groups;
  if (!row)
    return `A volume of ${formatCount(length, 'protection group')}. Your row is not on a page yet.`;
  const rowTexts = pageLinesOf(row).map(({ text, isNew }) => (isNew ? `${text} (your row)` : text));
  const hosts = formatList(row.holders.map(({ host }) => host));
  return `Page ${row.leaf.no} holds ${formatList(rowTexts)}. It belongs to protection group ${row.group.id}. ${hosts ? `Stored on ${hosts}.` : 'No storage node has your row yet.'}`;
}

/**
 * Creates the renderer that traces a row to its page, its protection group, and that group's
 * storage nodes.
 */
export const createRowLocationRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer<RowScene>(measure, {
    layout: (moment, viewport) => ({
      ...layoutRowLocation(moment.view.groups, viewport),
      narrow: viewport.narrow,
      row: locateLastInsertedRow(moment),
    }),
    drawGround: (pen, _, { widthPx, heightPx }) => {
      const bounds = { x: 0, y: 0, w: widthPx, h: heightPx };
      pen.rect('around', 'band', bounds, 0, { fill: pen.colors.band });
    },
    drawActors: drawRowLocation,
    drawFront: () => {},
    boxes: entityBoxes,
    hitTargets: (layout, moment) => {
      const boxes = entityBoxes(layout, moment);
      return [...groupHitTargets(boxes), ...powerHitTargets(moment.view, boxes)];
    },
    describe: describePicture,
  });
