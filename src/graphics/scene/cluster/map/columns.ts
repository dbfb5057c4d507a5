/** Draws the map's columns: the databases' pages, the lit cells and the lost copies. */
import { greatest, range, rollup, ticks } from 'd3-array';
import { interpolateNumber } from 'd3-interpolate';
import type { LitCell, VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import type { GroupId } from '../../../../sim/aurora/volume/record.ts';
import type { PaintStyle, Rect } from '../../drawing/display-list.ts';
import { bottom, center, insetRect, rect } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { PathBuilder } from '../../drawing/route.ts';
import { blend } from '../../theme/color.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import { cellOf, columnOf, LANE_PX, type MapLayout, THIN_FOOT_PX } from './layout.ts';

/** A narrower column shows its lost copies as the length of a bar. */
const DIGIT_PITCH_PX = 8;

export type CellLook = LitCell['state'] | 'pages' | 'no pages';

export const cellStyles = (colors: SceneColors) =>
  ({
    'no pages': { fill: blend(colors.stage, colors.copy, 0.45) },
    pages: { fill: colors.record },
    pending: { fill: colors.redo, stroke: colors.redoStroke, width: 1 },
    durable: { fill: colors.ack },
    read: { fill: colors.card, stroke: colors.pageText, width: 2 },
  }) satisfies Record<CellLook, PaintStyle>;

/** One display item for hundreds of bars keeps the comparison of two frames short. */
function drawBars(pen: Pen, name: string, bars: readonly Rect[], stroke: string): void {
  const points = bars.flatMap(({ x, y, w, h }) => [x + w / 2, y, x + w / 2, y + h]);
  pen.lines(name, 'slot', points, { stroke, width: bars[0]?.w ?? 0, cap: 'butt' });
}

/** Only a faint line divides the lanes, so that a column reads as one group. */
export function drawColumns(pen: Pen, { groups, lanes }: VolumeMapModel, layout: MapLayout): void {
  const styles = cellStyles(pen.colors);
  const columns = range(0, groups.length, layout.groupsPerColumn).map((id) => columnOf(layout, id));
  drawBars(pen, 'columns', columns, styles['no pages'].fill);
  const cells = lanes.flatMap((lane, k) => lane.groups.map((id) => cellOf(layout, id, k)));
  drawBars(pen, 'pages', cells, styles.pages.fill);
  const { x, y, w, h } = layout.lanes;
  const dividers = range(y + LANE_PX, y + h, LANE_PX).flatMap((at) => [x, at, x + w, at]);
  pen.lines('dividers', 'slot', dividers, {
    stroke: pen.colors.stage,
    width: 1,
    cap: 'butt',
    alpha: 0.6,
  });
}

export function drawLitCells(pen: Pen, { cells, lanes }: VolumeMapModel, layout: MapLayout): void {
  const styles = cellStyles(pen.colors);
  for (const { group, database, state } of cells) {
    const lane = lanes.findIndex(({ name }) => name === database);
    const box = lane < 0 ? columnOf(layout, group) : cellOf(layout, group, lane);
    const lit = insetRect(box, box.w < 5 ? -1 : 0, 0);
    pen.rect(`cell-${group}-${lane}-${state}`, 'light', lit, 1, styles[state]);
  }
}

export function outlineColumn(pen: Pen, name: string, column: Rect, style: PaintStyle): void {
  pen.rect(name, 'mark', insetRect(column, column.w < 5 ? -2.5 : -1.5, -1.5), 3, style);
}

/** Numbers some of the columns, but none that the line from `labeled` would cross. */
export function drawGroupNumbers(
  pen: Pen,
  groupCount: number,
  labeled: GroupId | undefined,
  layout: MapLayout,
): void {
  if (layout.foot.h <= THIN_FOOT_PX) return;
  const xOf = (id: GroupId): number => center(columnOf(layout, id)).x;
  const count = Math.min(layout.isNarrow ? 5 : 10, groupCount - 1) || 1;
  for (const id of ticks(0, groupCount - 1, count))
    if (labeled === undefined || Math.abs(xOf(id) - xOf(labeled)) > 12)
      pen.text(`number-${id}`, String(id), xOf(id), layout.foot.y + 12, { align: 'center' });
}

export interface Loss {
  readonly group: GroupId;
  readonly count: number;
  readonly risk: 'safe' | 'endangered' | 'stopped';
}

export function listLosses({ groups, stopped, endangered }: VolumeMapModel): readonly Loss[] {
  const risks = new Map<GroupId, Loss['risk']>(endangered.map((id) => [id, 'endangered']));
  for (const id of stopped) risks.set(id, 'stopped');
  return groups
    .filter(({ missing }) => missing.length > 0)
    .map(({ id, missing }) => ({
      group: id,
      count: missing.length,
      risk: risks.get(id) ?? 'safe',
    }));
}

function drawLoss(pen: Pen, { group, count, risk }: Loss, layout: MapLayout): void {
  const { failStroke, failText, cardDown, stage } = pen.colors;
  const { foot, pitchPx, isNarrow } = layout;
  const column = columnOf(layout, group);
  const hasDigit = pitchPx >= DIGIT_PITCH_PX && !isNarrow;
  const share = hasDigit ? 1 : Math.min(1, count / 3);
  const box = rect(column.x, foot.y + 1, column.w, (foot.h - 1) * share);
  const isSolid = risk === 'stopped' || !hasDigit;
  const tint = { fill: failStroke, alpha: risk === 'stopped' ? 0.7 : 0.25 };
  if (risk !== 'safe') pen.rect(`${risk}-${group}`, 'state', column, 0, tint);
  // An outline keeps two neighbors' digits from reading as one number.
  const look = isSolid ? { fill: failText } : { fill: cardDown, stroke: failText, width: 0.75 };
  pen.rect(`lost-${group}`, 'state', box, 1, { ...look, alpha: risk === 'safe' ? 0.6 : 1 });
  if (!hasDigit) return;
  const style = {
    face: font(12, risk === 'safe' ? 450 : 700),
    fill: isSolid ? stage : failText,
    align: 'center',
  } as const;
  pen.text(`lost-count-${group}`, String(count), center(box).x, bottom(box) - 3, style);
}

/** Counts each column's lost copies below it. A shared column stands for its worst group. */
export function drawLosses(pen: Pen, losses: readonly Loss[], layout: MapLayout): void {
  const { foot, isNarrow } = layout;
  const style = { fill: pen.colors.failText, align: 'right' } as const;
  if (foot.h > THIN_FOOT_PX)
    pen.text('lost-name', isNarrow ? 'down' : 'copies down', foot.x - 6, bottom(foot) - 2, style);
  const worstByColumn = rollup(
    losses,
    (shared) => greatest(shared, ({ count, risk }) => count + (risk === 'stopped' ? 6 : 0)),
    ({ group }) => columnOf(layout, group).x,
  );
  for (const loss of worstByColumn.values()) if (loss) drawLoss(pen, loss, layout);
}

/** A new column is only outlined, because it has no pages yet. */
export function drawNewColumns(
  pen: Pen,
  { groups, newGroups, isAdding }: VolumeMapModel,
  layout: MapLayout,
): void {
  const style = { stroke: pen.colors.text, width: layout.pitchPx < 6 ? 1 : 1.5 };
  const boxOf = (id: number): Rect => insetRect(columnOf(layout, id), style.width / 2);
  for (const id of newGroups) pen.rect(`new-${id}`, 'mark', boxOf(id), 1, style);
  if (isAdding) pen.rect('adding', 'mark', boxOf(groups.length), 1, { ...style, dash: [3, 2] });
}

/** Joins the volume's latest group to the places of its copies. */
export function drawLanding(pen: Pen, column: Rect, copies: readonly Rect[]): void {
  const from = { x: center(column).x, y: bottom(column) };
  const style = { stroke: pen.colors.text, width: 1.25 };
  for (const [k, to] of copies.map(center).entries()) {
    const bend = { x: from.x, y: interpolateNumber(from.y, to.y)(0.7) };
    const path = new PathBuilder().lineTo(from.x, from.y).curveTo(bend, bend, to.x, to.y);
    pen.poly(`landing-${k}`, 'mark', path.toRoute().samples, style);
  }
}
