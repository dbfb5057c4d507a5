/** Draws the writer's count of acks: a hexagon with one sector for each segment of the group. */
import { easeCubicOut } from 'd3-ease';
import type {
  QuorumCount,
  QuorumSector,
  QuorumSetCount,
  Wordings,
} from '../../../analysis/cluster-model/model.ts';
import { plural } from '../../../text/format.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { center, clamp, rect } from '../drawing/geometry.ts';
import { type HexagonShape, hexagonPath, sectorCenter, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import type { FrameDisplay } from './display.ts';
import { baselineAt, fitText, font } from './marks.ts';

const ASPECT = 0.866;
/** From these radii, the hexagon holds its number, then also its unit, then the nodes' names. */
const MIN_RADIUS_PX = { number: 19, unit: 52, names: 68 };
const UNIT_LINE_PX = 15;
const RIPPLE_SECONDS = 0.9;

interface Dial extends Point {
  readonly r: number;
  /** The area for the unit, if the hexagon is too small to hold it. */
  readonly label: Rect | null;
}

/** Places a hexagon in `area`, with its unit inside it, below it or beside it. */
function placeDial(area: Rect): Dial {
  const { x, y } = center(area);
  const radiusIn = (w: number, h: number): number => Math.floor(Math.min(h, w / ASPECT) / 2);
  const r = radiusIn(area.w, area.h);
  if (r >= MIN_RADIUS_PX.unit) return { x, y, r, label: null };
  const above = radiusIn(area.w, area.h - UNIT_LINE_PX);
  if (above >= MIN_RADIUS_PX.number || (area.w < 70 && above >= 8)) {
    const top = y - above - UNIT_LINE_PX / 2;
    return {
      x,
      y: top + above,
      r: above,
      label: rect(area.x, top + 2 * above + 1, area.w, UNIT_LINE_PX),
    };
  }
  const w = 2 * r * ASPECT;
  return { x: area.x + area.w - w / 2, y, r, label: rect(area.x, y - 8, area.w - w - 4, 16) };
}

/** Returns the center and radius of the count's hexagon, if it has only one. */
export const countDial = (area: Rect): Point & { readonly r: number } => placeDial(area);

function unitWordings(
  { unit, result }: QuorumCount,
  { value, needed, name }: QuorumSetCount,
): Wordings {
  if (unit === 'nodes up') return [`${name} ${plural(value, 'node')} up`.trim(), 'up'];
  const noun = unit === 'acks' ? plural(value, 'ack') : plural(value, 'reply', 'replies');
  if (name) return needed === null ? [name] : [`of ${needed} ${name}`, name];
  if (unit === 'replies' || needed === null) return [noun];
  return result ? [`${noun}: ${result}`, result, noun] : [`of ${needed} acks`, `of ${needed}`];
}

function drawSector(
  pen: Pen,
  { slot, host, isCounted, isDown }: QuorumSector,
  dial: Dial,
  shape: HexagonShape,
  isAck: boolean,
): void {
  const { colors } = pen;
  const at = [dial.x, dial.y, 1] as const;
  const counted = isAck ? colors.ack : colors.tick;
  const edge = isDown
    ? { stroke: colors.failStroke, width: isCounted ? 2 : 1.25, dash: [3, 3] }
    : { stroke: isCounted ? counted : colors.ghost, width: 1 };
  pen.path('sector', 'sector', sectorPath(slot, shape), at, {
    fill: isCounted ? counted : colors.raised,
    ...edge,
  });
  if (isDown && dial.r >= MIN_RADIUS_PX.number) {
    const stroke = isCounted ? colors.onAck : colors.failStroke;
    pen.path('hatch', 'state', sectorHatchPath(slot, shape, 7), at, { stroke, width: 1 }, 0.35);
  }
  if (dial.r < MIN_RADIUS_PX.names) return;
  const [face, { x, y }] = [font(12, 650), sectorCenter(slot, shape)];
  const fill = isCounted ? colors.onAck : isDown ? colors.failText : colors.muted;
  pen.text('name', host, dial.x + x, baselineAt(dial.y + y, face), { face, fill, align: 'center' });
}

function drawSet(pen: Pen, count: QuorumCount, set: QuorumSetCount, area: Rect): void {
  const { colors } = pen;
  const dial = placeDial(area);
  const { x, y, r, label } = dial;
  const isMet = count.unit !== 'nodes up' && set.isMet;
  const edge = isMet
    ? { stroke: colors.ackStroke, width: clamp(r / 20, 2, 4) }
    : { stroke: colors.lineStrong, width: 1.25 };
  pen.path('outline', 'seal', hexagonPath(r), [x, y, 1], { fill: colors.card, ...edge });
  const hole =
    r < MIN_RADIUS_PX.number
      ? 0.4
      : r < MIN_RADIUS_PX.unit
        ? 0.56
        : r < MIN_RADIUS_PX.names
          ? 0.7
          : 0.62;
  const shape = { r: r * 0.92, hole, gap: clamp(r / 28, 1, 3), pairGap: clamp(r / 14, 1.5, 6) };
  for (const sector of set.sectors)
    pen.withOwner(`${pen.owner}${sector.slot}`, 1, () =>
      drawSector(pen, sector, dial, shape, count.unit !== 'nodes up'),
    );
  const [fill, muted] = isMet ? [colors.ackText, colors.ackText] : [colors.text, colors.muted];
  const unitFace = font(r >= 84 ? 13 : 12, 600);
  const hasNumber = r >= MIN_RADIUS_PX.number;
  if (hasNumber) {
    const face = font(Math.max(13, Math.round(r * 0.62)), 750);
    pen.text('count', String(set.value), x, baselineAt(label ? y : y - r * 0.14, face), {
      face,
      fill,
      align: 'center',
    });
  }
  const wordings = unitWordings(count, set).map((each) =>
    hasNumber ? each : `${set.value} ${each}`,
  );
  const text = fitText(
    pen,
    hasNumber ? wordings : [...wordings, `${set.value}`],
    unitFace,
    label?.w ?? shape.r * hole * 1.62,
  );
  const at = label ? center(label) : { x, y: y + r * 0.23 };
  pen.text('needed', text, at.x, baselineAt(at.y, unitFace), {
    face: unitFace,
    fill: muted,
    align: 'center',
  });
}

/** Draws one hexagon for each quorum set, side by side, and the word that joins two of them. */
export function drawCount(pen: Pen, count: QuorumCount, area: Rect, card: Rect): void {
  const { sets, operator } = count;
  const { colors } = pen;
  // Several hexagons stay inside the card.
  const top = sets.length > 1 ? Math.max(area.y, card.y + 3) : area.y;
  const h = sets.length > 1 ? Math.min(area.y + area.h, card.y + card.h - 3) - top : area.h;
  const columns = Math.min(2, sets.length);
  const [cellW, cellH] = [area.w / columns, h / Math.ceil(sets.length / columns)];
  sets.forEach((set, k) => {
    const cell = rect(
      area.x + (k % columns) * cellW,
      top + Math.floor(k / columns) * cellH,
      cellW - (columns - 1) * 2,
      cellH,
    );
    pen.withOwner(k === 0 ? 'seat:' : `seat${k}:`, 1, () => drawSet(pen, count, set, cell));
  });
  const face = font(12, 600);
  const { y, r } = placeDial(rect(area.x, top, cellW - 2, cellH));
  if (sets.length === 2 && r >= 24)
    pen.text('joiner', operator, center(area).x - 1, y - r + 4, {
      face,
      fill: colors.muted,
      align: 'center',
    });
}

/** Draws a hexagon that grows and fades as a write becomes durable, for the back of a lecture hall. */
export function drawQuorumRipple(
  pen: Pen,
  { reachedUs }: QuorumCount,
  area: Rect,
  display: FrameDisplay,
): void {
  const { shownUs, rateUs, isPlaying, reducedMotion } = display;
  if (reachedUs === null || reducedMotion || !isPlaying) return;
  const progress = (shownUs - reachedUs) / (rateUs * RIPPLE_SECONDS);
  if (progress < 0 || progress >= 1) return;
  const { x, y, r } = placeDial(area);
  const stroke = { stroke: pen.colors.ackStroke, width: 1 + 7 * (1 - progress) };
  pen.withOwner('wave', 0.75 * (1 - progress), () =>
    pen.path('outline', 'light', hexagonPath(r), [x, y, 1 + 0.7 * easeCubicOut(progress)], stroke),
  );
}
