/** Draws the map's title, its key, the lanes' names and the route of the drawn request. */
import { sum } from 'd3-array';
import type { Wordings } from '../../../../analysis/cluster/model.ts';
import type { VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import type { GroupId } from '../../../../sim/aurora/volume/record.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { type CellLook, cellStyles, outlineColumn } from './columns.ts';
import { columnOf, LANE_PX, type MapLayout } from './layout.ts';

type KeyEntry = readonly [CellLook, string];

const PAGES_KEY: readonly KeyEntry[] = [
  ['pages', 'has pages of that database'],
  ['no pages', 'none'],
];
/** The tiles' key names these colors, but an opened group has no tiles. */
const WRITES_KEY: readonly KeyEntry[] = [
  ['pending', 'being written, by any client'],
  ['durable', 'durable'],
];
const KEY_GAP_PX = 28;

export interface MapTitle {
  readonly wordings: Wordings;
  /** Takes the key's place, and on a phone the title's. */
  readonly losses: Wordings;
  readonly isOpen: boolean;
  readonly widthPx: number;
}

function drawKey(pen: Pen, entries: readonly KeyEntry[], startX: number, y: number): void {
  let x = startX;
  for (const [look, text] of entries) {
    pen.rect(`key-${look}`, 'light', rect(x + 16, y - 10, 8, 11), 1, cellStyles(pen.colors)[look]);
    x += KEY_GAP_PX + pen.text(`key-${look}-name`, text, x + KEY_GAP_PX, y, { face: font(13) });
  }
}

export function drawTitle(pen: Pen, heading: MapTitle, layout: MapLayout): void {
  const { wordings, losses, isOpen, widthPx } = heading;
  const { title, isNarrow, namedLaneCount } = layout;
  const [face, y] = [font(isNarrow ? 12 : 14, 650), title.y + 16];
  const loss = pen.fit(losses, face, widthPx);
  const hasKey = !loss && !isNarrow && namedLaneCount > 0;
  const key = hasKey ? (isOpen ? WRITES_KEY : PAGES_KEY) : [];
  const takenPx = loss
    ? pen.widthOf(loss, face) + 16
    : sum(key, ([, text]) => pen.widthOf(text, font(13)) + KEY_GAP_PX);
  // Two counts of groups on a phone's line would be confused.
  const text = loss && isNarrow ? '' : pen.fit(wordings, face, widthPx - takenPx);
  const x = title.x + pen.text('title', text, title.x, y, { face, fill: pen.colors.text });
  pen.text('losses', loss, text ? x + 16 : x, y, { face, fill: pen.colors.failText });
  drawKey(pen, key, x, y);
}

export function drawLaneNames(
  pen: Pen,
  { lanes, route, note }: VolumeMapModel,
  layout: MapLayout,
): void {
  const { box, lanes: area, namedLaneCount } = layout;
  const strong = [route, ...(note?.cells ?? [])].map((each) => each?.database);
  const names = lanes.slice(0, namedLaneCount).map(({ name }) => name);
  if (namedLaneCount === 0) names.push('groups');
  else if (lanes.length > namedLaneCount)
    names[namedLaneCount - 1] = `${lanes.length - namedLaneCount + 1} more`;
  for (const [k, name] of names.entries())
    pen.text(`lane-${k}`, name, area.x - 6, area.y + k * LANE_PX + 10, {
      fill: strong.includes(name) ? pen.colors.text : pen.colors.muted,
      align: 'right',
      maxWidth: area.x - box.x - 2,
    });
}

interface MapLabel {
  readonly group: GroupId;
  readonly wordings: Wordings;
  /** Set if lines start at the column, which the label must then keep clear of. */
  readonly isBeside: boolean;
}

/** Outlines a column, and hangs a label from it, or from the count of its lost copies. */
export function drawRoute(
  pen: Pen,
  { group, wordings, isBeside }: MapLabel,
  isDamaged: boolean,
  layout: MapLayout,
): void {
  const { routeLine, isNarrow, foot } = layout;
  const [column, stroke] = [columnOf(layout, group), pen.colors.text];
  outlineColumn(pen, 'route-column', column, { stroke, width: 1.75 });
  if (!routeLine) return;
  const face = font(isNarrow ? 12 : 13, 600);
  const text = pen.fit(wordings, face, routeLine.w);
  const [widthPx, { x }] = [pen.widthOf(text, face), center(column)];
  const startX = clamp(
    x - (isBeside ? widthPx + 8 : widthPx / 2),
    routeLine.x,
    right(routeLine) - widthPx,
  );
  const [startY, endY] = [isDamaged ? bottom(foot) : foot.y + 1, bottom(foot) + (isNarrow ? 2 : 5)];
  pen.lines('route-line', 'mark', [x, startY, x, endY], { stroke, width: 1.75, cap: 'butt' });
  pen.text('route', text, startX, endY + face.size - 1, { face, fill: stroke });
}
