/** Draws what frames the machines: the zones' bands and labels. */
import type { ClusterModel, ReplicaOffer, ZoneModel } from '../../../analysis/cluster/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, contains, rect, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import { baselineAt, font, type Pen } from '../drawing/pen.ts';
import { LONG_LABEL_PX, lastIconX, zonePowerPoint } from './layout/frame.ts';
import type { ClusterLayout, ZonePlace } from './layout/types.ts';
import { DASH } from './marks.ts';

export function drawBand(pen: Pen, { band }: ZonePlace, isDown: boolean): void {
  const { colors } = pen;
  const radius = Math.min(12, band.h / 5);
  pen.rect('band', 'band', band, radius, { fill: colors.zone });
  if (isDown) pen.rect('down', 'band', band, radius, { fill: colors.fail, alpha: 0.09 });
}

const GROUP_NAME_PX = 144;

const labelFace = ({ w }: Rect) => font(w >= LONG_LABEL_PX ? 14 : 13);

function drawZonePower(pen: Pen, place: ZonePlace, hasFailed: boolean): void {
  const { menu } = place;
  const { x, y } = zonePowerPoint(place);
  const color = hasFailed ? pen.colors.failText : pen.colors.faint;
  if (menu?.x !== x) drawIcon(pen, 'power', x, y, 14, color);
}

export function drawZoneLabel(
  pen: Pen,
  { az, failure, action }: Pick<ZoneModel, 'az' | 'failure' | 'action'>,
  place: ZonePlace,
  hasPower: boolean,
): void {
  const { colors } = pen;
  const { label } = place;
  const face = labelFace(label);
  const power = zonePowerPoint(place);
  const [x, y] = [label.x + 3, baselineAt(power.y, face)];
  const fill = failure ? colors.failText : colors.muted;
  const hasIcon = hasPower && action !== null;
  const prefix =
    label.w >= LONG_LABEL_PX ? 'Availability Zone' : label.w < 56 && hasIcon ? '' : 'AZ';
  const prefixW = prefix ? pen.text('word', prefix, x, y, { face, fill }) + 4 : 0;
  pen.text('name', az, x + prefixW, y, { face: font(face.size, 700), fill });
  if (hasIcon) drawZonePower(pen, place, failure !== null);
  if (!failure) return;
  const spacePx = label.w >= LONG_LABEL_PX ? 80 : right(label) - power.x - 12;
  const style = { face: font(12, 600), fill };
  pen.text('state', failure.label, lastIconX(place) + 12, y, { ...style, fitWidth: spacePx });
}

/** Returns the space for the counted protection group's name, in the line of the writer's zone label. */
export function groupNameBox(
  { count: counted, map }: ClusterModel,
  { instances, writerId, zones, nodeX, routeToTile, isNarrow }: ClusterLayout,
): Rect | null {
  const writer = instances.get(writerId ?? '');
  if (!writer || counted?.group == null) return null;
  const { box, count } = writer;
  const zone = zones.find(({ band }) => contains(band, center(box)));
  if (!zone || box.y < bottom(zone.label) - 1) return null;
  const isTight = !!map && isNarrow;
  const iconGap = isTight && routeToTile ? 9 : 14;
  // Above the hexagon, the name does not read as a part of the zone's label.
  const aboveCountX = count && routeToTile && !isNarrow ? center(count).x - 28 : 0;
  const x = Math.max(aboveCountX, lastIconX(zone) + iconGap, right(zone.label) - GROUP_NAME_PX);
  // The wires to tiles rise steeply, right beside the card.
  const endX =
    routeToTile || isTight ? Math.min(nodeX - 1, Math.max(right(box) + 8, x + 60)) : nodeX - 36;
  return rect(x, center(zone.label).y - 8, Math.min(GROUP_NAME_PX, endX - x), 16);
}

/** Below a phone's volume map, smaller type avoids “PG”, which no caption there explains. */
export function drawGroupName(pen: Pen, group: number, box: Rect, isTight: boolean): void {
  const face = isTight ? font(12, 500) : font(13, 650);
  const wordings = ['protection group', 'group', 'PG'].map((name) => `${name} ${group}`);
  pen.label('group-name', wordings, box.x, center(box).y, {
    face,
    fill: pen.colors.text,
    fitWidth: box.w,
  });
}

export function drawOverflowChip(pen: Pen, { box, ids }: NonNullable<ZonePlace['overflow']>): void {
  const { colors } = pen;
  const [face, { x, y }] = [font(13, 650), center(box)];
  pen.rect('plate', 'frame', box, 7, { stroke: colors.ghost, width: 1.25, dash: DASH });
  pen.label('name', `+${ids.length}`, x, y, { face, align: 'center' });
}

/** The count stands under the offer or, in a low button, after it. */
export function drawReplicaSlot(pen: Pen, { count, action }: ReplicaOffer, box: Rect): void {
  const { colors } = pen;
  const { x, y } = center(box);
  const edge = { stroke: colors.ghost, width: 1.25, dash: DASH };
  pen.rect('slot', 'band', box, Math.min(11, box.h / 4), { ...edge, alpha: 0.6 });
  const isStacked = box.h >= 34;
  const [face, small] = [
    font(box.w < 160 ? (isStacked ? 13 : 12) : isStacked ? 15 : 13, 600),
    font(12),
  ];
  const countPx = isStacked ? 0 : pen.widthOf(count, small) + 5;
  const text = pen.pickFittingText(
    ['+ Add a replica', '+ Replica', '+'],
    face,
    box.w - countPx - 4,
  );
  const [textPx, dy] = [isStacked ? 0 : pen.widthOf(text, face) + 5, isStacked ? 8 : 0];
  const fill = action.act ? colors.selected : colors.muted;
  const style = { face: small, fill: colors.muted, align: 'center' } as const;
  pen.label('name', text, x - countPx / 2, y - dy, { ...style, face, fill });
  pen.text('count', count, x + textPx / 2, baselineAt(y + dy, face), style);
}
