/** Draws the writer's count of acks: a hexagon with one sector for each segment of the group. */

import { easeCubicOut } from 'd3-ease';
import type {
  QuorumCount,
  QuorumSector,
  QuorumSetCount,
  Wordings,
} from '../../../analysis/cluster/model.ts';
import { plural } from '../../../text/format.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, rect } from '../drawing/geometry.ts';
import {
  HEXAGON_ASPECT,
  type HexagonShape,
  hexagonPath,
  sectorCenter,
  sectorPath,
} from '../drawing/hexagon.ts';
import { font, type Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import type { FrameDisplay } from './display.ts';
import type { InstancePlace } from './layout/types.ts';

/** From these radii, the hexagon holds its number, then also its unit, then the nodes' names. */
const MIN_RADIUS_PX = { number: 14, unit: 52, names: 68 };
const UNIT_LINE_PX = 15;
const RIPPLE_SECONDS = 0.9;

interface Dial extends Point {
  readonly r: number;
  /** The area for the unit, if the hexagon is too small to hold it. */
  readonly label: Rect | null;
  /** True if the label is too far from the number to continue it, and so repeats it. */
  readonly isLabelApart?: boolean;
}

/** Places a hexagon in `area`, with its unit inside it, below it or beside it. */
function placeDial(area: Rect, line?: Rect): Dial {
  const { x, y } = center(area);
  const radiusIn = (w: number, h: number): number =>
    Math.floor(Math.min(h, w / HEXAGON_ASPECT) / 2);
  const r = radiusIn(area.w, area.h);
  if (line) return { x, y, r, label: line, isLabelApart: true };
  if (r >= MIN_RADIUS_PX.unit) return { x, y, r, label: null };
  const above = radiusIn(area.w, area.h - UNIT_LINE_PX);
  if (above >= MIN_RADIUS_PX.number || (area.w < 70 && above >= 8)) {
    const top = y - above - UNIT_LINE_PX / 2;
    const label = rect(area.x, top + 2 * above + 1, area.w, UNIT_LINE_PX);
    return { x, y: top + above, r: above, label };
  }
  const w = 2 * r * HEXAGON_ASPECT;
  return { x: area.x + area.w - w / 2, y, r, label: rect(area.x, y - 8, area.w - w - 4, 16) };
}

/**
 * The count has one form before and after its quorum: "2 acks, needs 4". A reader would take "3 of
 * 4" followed by "4 of 6" for two different counts.
 */
function readingOf(
  { unit, hasEmptyNode }: QuorumCount,
  { needed, name }: QuorumSetCount,
  value: number,
) {
  const counted = hasEmptyNode ? plural(value, 'copy', 'copies') : plural(value, 'node');
  if (unit === 'nodes up') return { nouns: [`${name} ${counted} up`.trim(), 'up'] };
  if (unit === 'complete') return { nouns: [unit] };
  const noun = unit === 'acks' ? plural(value, 'ack') : plural(value, 'reply', 'replies');
  return { nouns: [name || noun], ...(needed !== null && { goal: `needs ${needed}` }) };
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
  const isFilled = isCounted && !isLate;
  const [fill, stroke] = isFilled ? [counted, counted] : [colors.raised, colors.ghost];
  const ink = isFilled ? colors.onAck : isDown ? colors.failText : colors.muted;
  const edge = isDown
    ? { stroke: colors.failStroke, width: isFilled ? 2 : 1.25, dash: [3, 3] }
    : { stroke, width: 1 };
  pen.path('sector', 'sector', sectorPath(slot, shape), at, { fill, ...edge });
  if (isLate)
    pen.path('late', 'state', sectorPath(slot, shape), at, { fill: counted, alpha: 0.25 });
  if (isDown && dial.r >= MIN_RADIUS_PX.number)
    pen.path('hatch', 'state', sectorHatchPath(slot, shape, 7), at, {
      stroke: ink,
      width: 1,
      alpha: 0.35,
    });
  if (dial.r < MIN_RADIUS_PX.names) return;
  const [face, { x, y }] = [font(12, 650), sectorCenter(slot, shape)];
  pen.label('name', host, dial.x + x, dial.y + y, { face, fill: ink, align: 'center' });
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

/** Returns the wordings of the one line beside a small hexagon. */
function lineWordings(
  count: QuorumCount,
  set: QuorumSetCount,
  value: number,
  dial: Dial,
): Wordings {
  const { nouns, goal } = readingOf(count, set, value);
  const whole = goal ? [`${nouns[0]}, ${goal}`] : [];
  const numbered = [...whole, ...nouns].map((text) => `${value} ${text}`);
  if (dial.r < MIN_RADIUS_PX.number || dial.isLabelApart) return [...numbered, `${value}`];
  // Of two sets, each must keep its name.
  const short = set.name ? `${set.name} ≥ ${set.needed}` : goal;
  return [...whole, ...(goal && short ? [short] : []), ...nouns];
}

function drawReading(pen: Pen, count: QuorumCount, set: QuorumSetCount, value: number, dial: Dial) {
  const { ackText, text, muted } = pen.colors;
  const { x, y, r, label } = dial;
  const [strong, plain] = isReached(count, set) ? [ackText, ackText] : [text, muted];
  const small = font(r >= 84 ? 13 : 12, 600);
  const put = (name: string, words: string, at: Point, face = small, fill = plain) =>
    pen.label(name, words, at.x, at.y, { face, fill, align: 'center' });
  const large = font(Math.max(13, Math.round(r * (label ? 0.62 : 0.5))), 750);
  if (label) {
    if (r >= MIN_RADIUS_PX.number) put('count', `${value}`, dial, large, strong);
    const wordings = lineWordings(count, set, value, dial);
    put('needed', pen.fit(wordings, small, label.w), center(label));
    return;
  }
  const { nouns, goal = '' } = readingOf(count, set, value);
  const unitY = y + (goal ? 4 : 13);
  put('count', `${value}`, { x, y: unitY - 6 - large.size / 2 }, large, strong);
  const noun = pen.fit(nouns, small, r * shapeFor(r).hole * 1.5);
  put('needed', noun, { x, y: unitY }, small, strong);
  put('goal', goal, { x, y: unitY + 14 });
}

const isReached = ({ unit }: QuorumCount, { isMet }: QuorumSetCount): boolean =>
  isMet && unit !== 'nodes up';

function drawSet(pen: Pen, count: QuorumCount, set: QuorumSetCount, dial: Dial): void {
  const { colors } = pen;
  const { x, y, r } = dial;
  const counted = count.unit === 'nodes up' ? colors.tick : colors.ack;
  const edge = isReached(count, set)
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
  drawReading(pen, count, set, set.value - set.sectors.filter(isLate).length, dial);
}

/** Draws one hexagon for each quorum set, side by side, and the word that joins two of them. */
export function drawCount(pen: Pen, count: QuorumCount, place: InstancePlace): void {
  const { sets, operator } = count;
  const { count: area, countLine } = place;
  if (!area) return;
  const { y: top, h } = area;
  const cellW = area.w / sets.length;
  sets.forEach((set, k) => {
    const cell = rect(area.x + k * cellW, top, cellW - (sets.length - 1) * 2, h);
    const lineW = (countLine?.w ?? 0) / sets.length;
    const line = countLine && { ...countLine, x: countLine.x + k * lineW, w: lineW };
    const dial = placeDial(cell, line);
    pen.withOwner(k === 0 ? 'seat:' : `seat${k}:`, 1, () => drawSet(pen, count, set, dial));
  });
  const face = font(12, 600);
  const { y, r } = placeDial(rect(area.x, top, cellW - 2, h));
  if (sets.length === 2 && r >= 24)
    pen.text('joiner', operator, center(area).x - 1, y - r + 4, { face, align: 'center' });
}

/**
 * Draws a hexagon that grows and fades as a write becomes durable, for the back of a lecture hall.
 * It stays below the group's name.
 */
export function drawQuorumRipple(
  pen: Pen,
  { reachedUs }: QuorumCount,
  { count: area, countLine }: InstancePlace,
  display: FrameDisplay,
  name: Rect | null,
): void {
  const { shownUs, rateUs, isPlaying, reducedMotion } = display;
  if (!area || reachedUs === null || reducedMotion || !isPlaying) return;
  const progress = (shownUs - reachedUs) / (rateUs * RIPPLE_SECONDS);
  if (progress < 0 || progress >= 1) return;
  const { x, y, r } = placeDial(area, countLine);
  const stroke = {
    stroke: pen.colors.ackStroke,
    width: 1 + 7 * (1 - progress),
    ...(name && { clip: rect(x - 3 * r, bottom(name), 6 * r, y + 3 * r) }),
  };
  pen.withOwner('wave', 0.75 * (1 - progress), () =>
    pen.path('outline', 'light', hexagonPath(r), [x, y, 1 + 0.7 * easeCubicOut(progress)], stroke),
  );
}
