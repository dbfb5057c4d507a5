/** Draws what frames the machines: the zones' bands and labels, and the headings above them. */
import type { ClusterModel, ZoneModel } from '../../../analysis/cluster-model/model.ts';
import { formatCount } from '../../../text/format.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { center, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ClusterLayout, ZonePlace } from './layout/types.ts';
import { baselineAt, DASH, fitText, font } from './marks.ts';

export function drawBand(pen: Pen, { band }: ZonePlace, isDown: boolean): void {
  const { colors } = pen;
  const radius = Math.min(12, band.h / 5);
  pen.rect('band', 'band', band, radius, { fill: colors.zone });
  if (isDown) pen.rect('down', 'band', band, radius, { fill: colors.fail }, 0.09);
}

/** A wider label spells out "Availability Zone", and still ends before the writer's hexagon. */
const LONG_LABEL_PX = 270;

const labelFace = ({ w, h }: Rect) => font(w >= LONG_LABEL_PX && h >= 24 ? 14 : 13);

/** The power icon has a fixed place, so that its button does not move when the zone fails. */
export const zonePowerPoint = ({ label }: ZonePlace): Point => ({
  x: label.x + (label.w >= LONG_LABEL_PX ? 146 : label.w < 56 ? 25 : 48),
  y: center(label).y,
});

export function drawZoneLabel(
  pen: Pen,
  { az, failure, action }: ZoneModel,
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
  if (hasIcon)
    drawIcon(pen, 'power', power.x, power.y, 14, failure ? colors.failText : colors.faint);
  if (!failure) return;
  const spacePx = label.w >= LONG_LABEL_PX ? 76 : right(label) - power.x - 12;
  pen.text('state', fitText(pen, [failure.label], face, spacePx), power.x + 12, y, { face, fill });
}

export function drawFoldedNodes(
  pen: Pen,
  { ids, downCount }: NonNullable<ZoneModel['folded']>,
  box: Rect,
): void {
  const { colors } = pen;
  const face = font(box.h < 24 ? 12 : 14);
  const down = downCount > 0 ? `, ${downCount} down` : '';
  const more = `${formatCount(ids.length, 'more node')}${down}`;
  const text = fitText(
    pen,
    [`${more}, with other protection groups`, more, `+${ids.length}`],
    face,
    box.w - 24,
  );
  pen.rect('plate', 'frame', box, Math.min(10, box.h / 3), {
    stroke: colors.ghost,
    width: 1.25,
    dash: DASH,
  });
  const fill = downCount > 0 ? colors.failText : colors.muted;
  if (box.h >= 12)
    pen.text('name', text, box.x + 12, baselineAt(center(box).y, face), { face, fill });
}

export function drawOverflowChip(pen: Pen, { box, ids }: NonNullable<ZonePlace['overflow']>): void {
  const { colors } = pen;
  const [face, { x, y }] = [font(13, 650), center(box)];
  pen.rect('plate', 'frame', box, 7, { stroke: colors.ghost, width: 1.25, dash: DASH });
  pen.text('name', `+${ids.length}`, x, baselineAt(y, face), {
    face,
    fill: colors.muted,
    align: 'center',
  });
}

/** Names the columns. The LSN axis takes the place of the logs' heading. */
export function drawHeadings(
  pen: Pen,
  {
    log,
    disk,
    client,
    hasLogs,
  }: Pick<ClusterModel, 'disk'> & {
    log: Pick<ClusterModel['log'], 'hasAxis' | 'lsnsPerColumn'>;
    client: unknown;
    hasLogs: boolean;
  },
  layout: ClusterLayout,
): void {
  const { colors } = pen;
  const { bands, instanceX, nodeX, nodeW, columns, isNarrow, instances } = layout;
  const y = bands.y - 8;
  const [title, plain] = [font(isNarrow ? 13 : 15, 650), font(isNarrow ? 12 : 14)];
  const strong = { face: title, fill: colors.text };
  const quiet = { face: plain, fill: colors.muted };
  if (instances.size > 0 && !(isNarrow && client))
    pen.text('instances', isNarrow ? 'Instances' : 'Database instances', instanceX + 2, y, strong);
  const titlePx = isNarrow && !log.hasAxis ? 60 : columns.left - nodeX - (log.hasAxis ? 40 : 4);
  const titleW = pen.text(
    'storage',
    fitText(pen, ['Storage nodes', 'Storage'], title, titlePx),
    nodeX + 2,
    y,
    strong,
  );
  const logLeft = Math.max(columns.left, nodeX + titleW + 8);
  const logRight = isNarrow ? nodeX + nodeW : columns.right;
  const scale =
    log.lsnsPerColumn > 1 ? [`redo log, on disk: ${log.lsnsPerColumn} LSNs a mark`] : [];
  const heading = fitText(
    pen,
    hasLogs ? [...scale, 'redo log, on disk', 'redo log'] : [],
    plain,
    logRight - logLeft,
  );
  if (!log.hasAxis)
    pen.text('log', heading, (logLeft + logRight) / 2, y, { ...quiet, align: 'center' });
  else if (columns.left - nodeX > 40)
    pen.text('lsn', 'LSN', columns.left - 8, y, { ...quiet, face: font(12, 600), align: 'right' });
  if (isNarrow || disk === 'nothing') return;
  const text = fitText(pen, [`${disk}, on disk`, disk], plain, right(bands) - columns.right - 12);
  pen.text('disk', text, columns.right + 10, y, quiet);
}
