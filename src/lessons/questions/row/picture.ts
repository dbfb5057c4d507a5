import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display.ts';
import { hexagonPath } from '../../../graphics/scene/drawing/hexagon.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentSector,
  segmentSectorRect,
  segmentSectorsOf,
} from '../../../graphics/scene/world/copies.ts';
import { drawPageWithRows, type PageRowDisplay } from '../../../graphics/scene/world/page-rows.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import { placeOfPage } from '../copy/pages.ts';
import { groupHitTargets } from '../group-spots.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';
import { type FoundRow, foundRow } from './found.ts';
import { beams, type RowPlaces, rowPlaces } from './places.ts';

interface Layout extends RowPlaces {
  readonly narrow: boolean;
  readonly row: FoundRow | null;
}

const groupName = ({ id }: GroupView): string => `group:${id}`;

function linesOf({ leaf, key }: FoundRow): readonly PageRowDisplay[] {
  return leaf.body.rows.map(({ key: rowKey, values, deleted }) => ({
    key: '',
    text: String(values[1] || '(empty)'),
    oldText: null,
    isNew: rowKey === key,
    isDeleted: deleted,
  }));
}

/** How far the row has come to each copy of its group. */
function sectorsAt({ view }: Moment, { group, holders }: FoundRow): readonly SegmentSector[] {
  const isInFlight = (host: string): boolean =>
    view.flights.some(
      ({ kind, toHost, group: to }) => kind === 'redo' && toHost === host && to === group.id,
    );
  return segmentSectorsOf({ view, group }, (segment) => {
    if (holders.includes(segment)) return 'change';
    return isInFlight(segment.host) ? 'sent' : 'waits';
  });
}

/** Nobody knows yet. */
const UNKNOWN: readonly SegmentSector[] = [...'abcdef'].map((slot) => ({
  slot,
  host: '',
  appearance: 'waits',
}));

function drawCells(pen: Pen, { cells, row }: Layout, { view }: Moment): void {
  const { colors } = pen;
  view.groups.forEach((group, i) => {
    const cell = cells[i];
    if (!cell) return;
    const { x, y, r } = cell;
    const isHit = group.id === row?.group.id;
    const stroke = group.writesOk ? colors.lineStrong : colors.failStroke;
    const style = isHit
      ? { fill: colors.redo, stroke: colors.redoStroke, width: 2 }
      : { fill: colors.surface, stroke, width: 1.25 };
    pen.withOwner(groupName(group), 1, () => {
      pen.path('cell', 'sector', hexagonPath(r), [x, y, 1], style);
      const size = Math.max(13, Math.round(r * 0.5));
      pen.text('number', String(group.id), x, y + size * 0.36, {
        face: createCanvasFont('ui', size, isHit ? 700 : 600),
        fill: isHit ? colors.onRedo : colors.muted,
        align: 'center',
      });
    });
  });
}

function drawRow(pen: Pen, layout: Layout, moment: Moment): void {
  const { row, pageBox, large, narrow } = layout;
  const cell = cellOf(layout, moment);
  if (row && cell) {
    beams(layout, cell, narrow).forEach((corners, i) => {
      const points = corners.flatMap(({ x, y }) => [x, y]);
      pen.withOwner(`beam-${i}`, 0.4, () =>
        pen.poly('beam', 'tail', points, { fill: pen.colors.redo }, true),
      );
    });
  }
  drawCells(pen, layout, moment);
  if (!row) {
    const nothing = { title: 'page ?', lines: [], state: 'asked' } as const;
    pen.withOwner('page', 1, () => drawPageWithRows(pen, pageBox, nothing));
    drawGroupHexagon(pen, large, UNKNOWN, { value: 'PG ?' });
    return;
  }
  const { leaf, group } = row;
  const page = { title: `page ${leaf.no}`, lines: linesOf(row), state: 'made' } as const;
  pen.withOwner(placeOfPage(leaf.no), 1, () => drawPageWithRows(pen, pageBox, page));
  drawGroupHexagon(pen, large, sectorsAt(moment, row), { value: `PG ${group.id}` });
}

const cellOf = ({ cells, row }: Layout, { view }: Moment): Hexagon | undefined =>
  cells[view.groups.findIndex(({ id }) => id === row?.group.id)];

function placesOf(layout: Layout, moment: Moment): Readonly<Record<string, Rect>> {
  const { row, cells, large, pageBox } = layout;
  const groups = moment.view.groups.flatMap((group, i) => {
    const cell = cells[i];
    return cell ? [[groupName(group), hexagonRect(cell)] as const] : [];
  });
  const sectors = row ? sectorsAt(moment, row) : [];
  return {
    ...Object.fromEntries(groups),
    group: hexagonRect(large),
    ...(row ? { [placeOfPage(row.leaf.no)]: pageBox } : {}),
    ...Object.fromEntries(sectors.map(({ host, slot }) => [host, segmentSectorRect(large, slot)])),
  };
}

function described(moment: Moment): string {
  const row = foundRow(moment);
  const { length } = moment.view.groups;
  if (!row)
    return `A volume of ${formatCount(length, 'protection group')}. Your row is not on a page yet.`;
  const rowTexts = linesOf(row).map(({ text, isNew }) => (isNew ? `${text} (your row)` : text));
  const hosts = formatList(row.holders.map(({ host }) => host));
  return `Page ${row.leaf.no} holds ${formatList(rowTexts)}. It belongs to protection group ${row.group.id}. ${hosts ? `Stored on ${hosts}.` : 'No storage node has your row yet.'}`;
}

/** The whole way from a row down to its machines in one picture. */
export const rowPicture = (measure: MeasureText): DrawMoment =>
  layered<Layout>(measure, {
    layout: (moment, viewport) => ({
      ...rowPlaces(moment.view.groups, viewport),
      narrow: viewport.narrow,
      row: foundRow(moment),
    }),
    ground: (pen, _, { widthPx, heightPx }) => {
      const all = { x: 0, y: 0, w: widthPx, h: heightPx };
      pen.rect('around', 'band', all, 0, { fill: pen.colors.band });
    },
    actors: drawRow,
    front: () => {},
    places: placesOf,
    hitTargets: (layout, moment) => {
      const places = placesOf(layout, moment);
      return [...groupHitTargets(places), ...powerHitTargets(moment.view, places)];
    },
    describe: described,
  });
