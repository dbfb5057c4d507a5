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
import {
  HEXAGON_ASPECT,
  type HexagonShape,
  hexagonPath,
  sectorCenter,
  sectorPath,
} from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import type { FrameDisplay } from './display.ts';
import { baselineAt, fitText, font } from './marks.ts';

/** From these radii, the hexagon holds its number, then also its unit, then the nodes' names. */
const MIN_RADIUS_PX = { number: 14, unit: 52, names: 68 };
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
  const radiusIn = (w: number, h: number): number =>
    Math.floor(Math.min(h, w / HEXAGON_ASPECT) / 2);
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
  const w = 2 * r * HEXAGON_ASPECT;
  return { x: area.x + area.w - w / 2, y, r, label: rect(area.x, y - 8, area.w - w - 4, 16) };
}

function namedSetWordings(name: string, value: number, needed: number | null): Wordings {
  if (needed === null) return [name];
  // “5 of 4” would read as a mistake.
  return [value > needed ? `${name} ≥ ${needed}` : `of ${needed} ${name}`, name];
}

function unitWordings(
  { unit, result, ackOrder }: QuorumCount,
  { value, needed, name, sectors }: QuorumSetCount,
): Wordings {
  if (unit === 'nodes up') return [`${name} ${plural(value, 'node')} up`.trim(), 'up'];
  if (unit === 'complete') return [unit];
  const noun = unit === 'acks' ? plural(value, 'ack') : plural(value, 'reply', 'replies');
  if (name) return namedSetWordings(name, value, needed);
  if (unit === 'replies' || needed === null) return [noun];
  if (result === 'durable' && ackOrder)
    return [`of ${sectors.length} acks`, `of ${sectors.length}`];
  return result ? [`${noun}: ${result}`, result, noun] : [`of ${needed} acks`, `of ${needed}`];
}

function drawSector(
  pen: Pen,
  sector: QuorumSector,
  dial: Dial,
  shape: HexagonShape,
  counted: string,
  isLate: boolean,
): void {
  const { colors } = pen;
  const { slot, host, isCounted, isDown } = sector;
  const at = [dial.x, dial.y, 1] as const;
  const { fill, stroke, ink, downInk, downWidth } =
    isCounted && !isLate
      ? { fill: counted, stroke: counted, ink: colors.onAck, downInk: colors.onAck, downWidth: 2 }
      : {
          fill: colors.raised,
          stroke: colors.ghost,
          ink: colors.muted,
          downInk: colors.failText,
          downWidth: 1.25,
        };
  const edge = isDown
    ? { stroke: colors.failStroke, width: downWidth, dash: [3, 3] }
    : { stroke, width: 1 };
  pen.path('sector', 'sector', sectorPath(slot, shape), at, { fill, ...edge });
  if (isLate) pen.path('late', 'state', sectorPath(slot, shape), at, { fill: counted }, 0.25);
  if (isDown && dial.r >= MIN_RADIUS_PX.number)
    pen.path(
      'hatch',
      'state',
      sectorHatchPath(slot, shape, 7),
      at,
      { stroke: downInk, width: 1 },
      0.35,
    );
  if (dial.r < MIN_RADIUS_PX.names) return;
  const [face, { x, y }] = [font(12, 650), sectorCenter(slot, shape)];
  const style = { face, fill: isDown ? downInk : ink, align: 'center' } as const;
  pen.text('name', host, dial.x + x, baselineAt(dial.y + y, face), style);
}

/** The sectors are thinner where the center must hold more. */
function shapeFor(r: number): HexagonShape {
  const holes = [
    [MIN_RADIUS_PX.number, 0.4],
    [19, 0.68],
    [MIN_RADIUS_PX.unit, 0.56],
    [MIN_RADIUS_PX.names, 0.74],
  ] as const;
  const hole = holes.find(([limit]) => r < limit)?.[1] ?? 0.62;
  return { r: r * 0.92, hole, gap: clamp(r / 28, 1, 3), pairGap: clamp(r / 14, 1.5, 6) };
}

function drawReading(
  pen: Pen,
  value: number,
  units: Wordings,
  { x, y, r, label }: Dial,
  isMet: boolean,
): void {
  const { colors } = pen;
  const [fill, muted] = isMet ? [colors.ackText, colors.ackText] : [colors.text, colors.muted];
  const unitFace = font(r >= 84 ? 13 : 12, 600);
  const hasNumber = r >= MIN_RADIUS_PX.number;
  if (hasNumber) {
    const face = font(Math.max(13, Math.round(r * 0.62)), 750);
    pen.text('count', String(value), x, baselineAt(label ? y : y - r * 0.14, face), {
      face,
      fill,
      align: 'center',
    });
  }
  const wordings = hasNumber ? units : [...units.map((unit) => `${value} ${unit}`), `${value}`];
  const text = fitText(pen, wordings, unitFace, label?.w ?? r * shapeFor(r).hole * 1.5);
  const at = label ? center(label) : { x, y: y + r * 0.23 };
  pen.text('needed', text, at.x, baselineAt(at.y, unitFace), {
    face: unitFace,
    fill: muted,
    align: 'center',
  });
}

/** Returns the line under the unit. Without it, six replies would seem to be required. */
function footerOf({ unit, result, ackOrder }: QuorumCount, { needed, name }: QuorumSetCount) {
  if (unit === 'replies') return needed === null || name ? null : `needs ${needed}`;
  return ackOrder && result === 'durable' ? result : null;
}

function drawSet(pen: Pen, count: QuorumCount, set: QuorumSetCount, area: Rect): void {
  const { colors } = pen;
  const dial = placeDial(area);
  const { x, y, r } = dial;
  const [isMet, counted] =
    count.unit === 'nodes up' ? [false, colors.tick] : [set.isMet, colors.ack];
  const edge = isMet
    ? { stroke: colors.ackStroke, width: clamp(r / 20, 2, 4) }
    : { stroke: colors.lineStrong, width: 1.25 };
  pen.path('outline', 'seal', hexagonPath(r), [x, y, 1], { fill: colors.card, ...edge });
  const { ackOrder } = count;
  const isLate = ({ isCounted, host }: QuorumSector) =>
    isCounted && ackOrder?.includes(host) === false;
  for (const sector of set.sectors)
    pen.withOwner(`${pen.owner}${sector.slot}`, 1, () =>
      drawSector(pen, sector, dial, shapeFor(r), counted, isLate(sector)),
    );
  const value = set.value - set.sectors.filter(isLate).length;
  const footer = r >= MIN_RADIUS_PX.unit ? footerOf(count, set) : null;
  drawReading(pen, value, unitWordings(count, set), footer ? { ...dial, y: y - 6 } : dial, isMet);
  if (footer)
    pen.text('result', footer, x, y + r * 0.23 + 11, {
      face: font(12, 600),
      fill: isMet ? colors.ackText : colors.muted,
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
