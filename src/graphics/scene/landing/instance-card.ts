import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import {
  isDownOrDestroyed,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { center, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts, createCanvasFont } from '../theme/fonts.ts';
import { instanceRole } from './instances.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';
import { stemEnds } from './wires.ts';

/** A shorter card shows its name and detail on one line. */
const TWO_LINE_MIN_HEIGHT_PX = 34;
/** A narrower card has no space for a power icon. */
const ICON_MIN_WIDTH_PX = 72;
const WORD_GAP_PX = 5;
const DETAIL_FACE = canvasFonts.caption;

type Wording = readonly [name: string, detail: string];

/** Returns a card's alternative wordings, longest first. A `status` replaces the AZ. */
function wordings({ id, az }: InstanceView, role: string, status: string): readonly Wording[] {
  const detail = status || `in AZ ${az}`;
  if (role !== 'Writer')
    return [
      [role, `${id}, ${detail}`],
      [role === 'Read replica' ? `Replica ${id}` : role, status],
      [id, status || role.replace('Read ', '').toLowerCase()],
      [id, ''],
    ];
  const name = id === 'W' ? role : `${role} ${id}`;
  return [
    [name, detail],
    [name, status],
    [role, status || id],
    [id, status || 'writer'],
    [role, ''],
  ];
}

/** Picks the longest wording that fits in `area`, and positions its two parts. */
function layoutText(all: readonly Wording[], area: Rect, maxSize: number, measure: MeasureText) {
  const size = Math.max(13, Math.floor(Math.min(maxSize, area.h * 0.36, area.w / 6.4)));
  const face = createCanvasFont('ui', size, 650);
  const { x, y } = center(area);
  const baseline = y + size * 0.35;
  const options = all.map(([name, detail]) => {
    const [nameW, detailW] = [measure(name, face.font), measure(detail, DETAIL_FACE.font)];
    const text = { name, detail, face };
    if (detail && area.h >= TWO_LINE_MIN_HEIGHT_PX) {
      const nameAt = [x - nameW / 2, y - 2] as const;
      const detailAt = [x - detailW / 2, y + size * 0.6 + 4] as const;
      return { ...text, w: Math.max(nameW, detailW), nameAt, detailAt };
    }
    const w = nameW + (detail ? WORD_GAP_PX + detailW : 0);
    const detailAt = [x + w / 2 - detailW, baseline] as const;
    return { ...text, w, nameAt: [x - w / 2, baseline] as const, detailAt };
  });
  return options.find(({ w }) => w <= area.w) ?? options.at(-1);
}

/** Returns why an instance is unreachable, the writer's VDL once it has advanced, or nothing. */
function statusText(
  { view, write, stepping }: LandingMoment,
  instance: InstanceView,
  isWriter: boolean,
): string {
  if (!isNodeReachable(instance)) return nodeStatus(instance).label;
  return isWriter && stepping && write && write.stages.length > 3 ? `VDL ${view.volume.vdl}` : '';
}

function drawText(pen: Pen, moment: LandingMoment, instance: InstanceView, area: Rect): void {
  const { colors } = pen;
  const role = instanceRole(moment.view, instance);
  const isWriter = role === 'Writer';
  const status = statusText(moment, instance, isWriter);
  const text = layoutText(
    wordings(instance, role, status),
    area,
    isWriter ? 20 : Math.min(16, area.w / 7.4),
    pen.measure,
  );
  if (!text) return;
  const [fill, statusFill] = isNodeReachable(instance)
    ? [colors.text, colors.ackText]
    : [colors.failText, colors.failText];
  const prefix = isWriter ? 'writer-' : `${instance.id}.`;
  const [part, detailFill] = status ? ['detail', statusFill] : ['zone', colors.muted];
  pen.text(`${prefix}name`, text.name, ...text.nameAt, { face: text.face, fill });
  pen.text(prefix + part, text.detail, ...text.detailAt, { face: DETAIL_FACE, fill: detailFill });
}

/** Returns the place of a cached page, inside the left end of an instance's card. */
export function cachedPageRect(card: Rect): Rect {
  const h = Math.min(card.h * 0.62, card.w * 0.2);
  return { x: card.x + h * 0.45, y: center(card).y - h / 2, w: h * 0.78, h };
}

/** Draws an instance in its AZ, and its link to the protection group. */
export function drawInstanceCard(
  pen: Pen,
  moment: LandingMoment,
  instance: InstanceView,
  layout: LandingLayout,
): void {
  const { colors } = pen;
  const { box } = layout.seats[instance.az];
  const solid =
    instanceRole(moment.view, instance) === 'Writer'
      ? { stroke: colors.text, width: 2.25 }
      : { stroke: colors.lineStrong, width: 1.25 };
  const [edge, iconColor] = isNodeReachable(instance)
    ? [solid, colors.faint]
    : [{ stroke: colors.failStroke, width: 2, dash: [6, 4] }, colors.failText];
  const pad = Math.round(Math.min(box.w * 0.08, box.h * 0.3));
  const pagePx = moment.pageHolder === instance.id ? right(cachedPageRect(box)) - box.x - pad : 0;
  const iconPx = box.w - pagePx < ICON_MIN_WIDTH_PX ? 0 : box.w < 140 ? 14 : 18;
  pen.withOwner(instance.id, 1, () => {
    const [from, to] = stemEnds(layout, instance.az);
    pen.lines('stem', 'edge', [from.x, from.y, to.x, to.y], edge);
    pen.rect('plate', 'frame', box, box.h / 2, { fill: colors.surface, ...edge });
    if (isDownOrDestroyed(instance)) pen.hatch('down', box, box.h / 2, colors.fail, 0.2);
    if (iconPx)
      drawIcon(pen, 'power', right(box) - pad - iconPx / 2, center(box).y, iconPx, iconColor);
  });
  drawText(pen, moment, instance, {
    ...box,
    x: box.x + pad + pagePx,
    w: box.w - 2 * pad - iconPx - pagePx,
  });
}
