import { least, max } from 'd3-array';
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { formatCount } from '../../../text/format.ts';
import { durationText } from '../drawing/amount-words.ts';
import type { Rect } from '../drawing/display.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { createSceneLayers } from '../drawing/sheets.ts';
import { faces } from '../theme/fonts.ts';
import { type Hanging, type Icicle, iciclesOf, type RuleRow } from './icicles.ts';
import { drawRuleMark } from './rule-mark.ts';
import { shareShort, waitShort } from './rules-words.ts';

/** An icicle, which leads to a moment of a run. */
export interface DurationBarHitTarget extends HitTarget, Pick<Icicle, 'example'> {
  readonly rule: string;
}

export interface RulesPicture extends Picture {
  readonly hitTargets: readonly DurationBarHitTarget[];
}

interface RuleComparisonOptions {
  readonly hanging: Hanging;
  /** The icicle that keys have gone to. */
  readonly cursor: string | null;
}

const TICKS = 4;
const GAP_PX = 6;
const TOP_PX = 20;
const FOOT_PX = 104;
const NARROW_COLUMN_PX = 220;
const MIN_BAR_PITCH_PX = 4;
/** Icicles are thinner than fingertips. */
const REACH_PX = 12;

/** A column for each rule, on one scale: what hangs in it is what its clients had to bear. */
export function rulesPicture(
  rows: readonly RuleRow[],
  options: RuleComparisonOptions,
  viewport: Viewport,
): RulesPicture {
  const { ground, actors: pen, front, scene } = createSceneLayers(viewport);
  const w = (viewport.widthPx + GAP_PX) / Math.max(1, rows.length) - GAP_PX;
  const edgePx = w < NARROW_COLUMN_PX ? 8 : 24;
  const all = rows.map((row) => ({
    row,
    ...iciclesOf(row, options.hanging, (w - 2 * edgePx) / MIN_BAR_PITCH_PX),
  }));
  const longestUs = max(all, ({ icicles }) => max(icicles, ({ lengthUs }) => lengthUs));
  const depth = scaleLinear([0, longestUs || 1_000], [TOP_PX, viewport.heightPx - FOOT_PX - 12]);
  const hitTargets = all.flatMap(({ row, places, icicles }, i) => {
    const column = rect(i * (w + GAP_PX), 0, w, viewport.heightPx);
    const inside = rect(column.x + edgePx, TOP_PX, w - 2 * edgePx, column.h - TOP_PX);
    ground.rect(row.id, 'band', column, 0, { fill: ground.colors.band });
    ground.for(row.id, 1, () => drawScale(ground, depth, inside));
    if (i === 0) drawLengths(front, depth, inside.x);
    pen.for(row.id, 1, () => drawFoot(pen, row, options.hanging, inside));
    return icicles.map((icicle): DurationBarHitTarget => {
      const id = `${row.id} ${icicle.place}`;
      const thick = clamp(inside.w / places - 1, 1.5, 12);
      const tipY = depth(icicle.lengthUs ?? depth.domain()[1] ?? 0);
      const box = rect(
        inside.x + icicle.place * inside.w - thick / 2,
        TOP_PX,
        thick,
        tipY - TOP_PX,
      );
      pen.for(id, 1, () => drawIcicle(pen, icicle, box, options.hanging, options.cursor === id));
      return {
        id,
        name: icicle.description,
        entity: null,
        rule: row.id,
        example: icicle.example,
        ...box,
      };
    });
  });
  const at = (px: number, py: number): DurationBarHitTarget | null => {
    const nearest = least(hitTargets, (target) => distanceTo(target, px, py));
    return nearest && distanceTo(nearest, px, py) < REACH_PX ? nearest : null;
  };
  return { scene, hitTargets, at };
}

/** From a place to the nearest of a rectangle. */
const distanceTo = ({ x, y, w, h }: Rect, px: number, py: number): number =>
  Math.hypot(Math.max(x - px, 0, px - x - w), Math.max(y - py, 0, py - y - h));

type Depth = ScaleLinear<number, number>;

function drawScale(pen: Pen, depth: Depth, { x, w }: Rect): void {
  const { line, text } = pen.colors;
  for (const us of depth.ticks(TICKS)) {
    const y = Math.round(depth(us)) + 0.5;
    pen.lines(
      `${us}`,
      'ruler',
      [x, y, x + w, y],
      us === 0 ? { stroke: text, width: 2 } : { stroke: line, width: 1 },
    );
  }
}

function drawLengths(pen: Pen, depth: Depth, x: number): void {
  for (const us of depth.ticks(TICKS).slice(1)) {
    const label = durationText(us);
    const paper = rect(x - 2, depth(us) - 18, pen.measure(label, faces.figure.font) + 6, 17);
    pen.rect(`${us} paper`, 'label', paper, 2, { fill: pen.colors.band });
    pen.text(`${us}`, label, x, depth(us) - 5, { face: 'figure', fill: pen.colors.muted });
  }
}

function drawIcicle(
  pen: Pen,
  { isCrossed }: Icicle,
  { x, y, w, h }: Rect,
  hanging: Hanging,
  isRead: boolean,
): void {
  const { failStroke, failText, redoStroke, focus } = pen.colors;
  const [tipX, tipY] = [x + w / 2, y + Math.max(h, 3)];
  const fill = hanging === 'waits' && !isCrossed ? redoStroke : failStroke;
  pen.poly('ice', 'mark', [x, y, x + w, y, tipX + 0.4, tipY, tipX - 0.4, tipY], { fill }, true);
  const cross = [-4, 3, 4, 11, -4, 11, 4, 3].map((by, k) => by + (k % 2 ? tipY : tipX));
  if (isCrossed) pen.lines('lost', 'mark', cross, { stroke: failText, width: 2 });
  if (isRead) pen.circle('read', 'frame', tipX, tipY, 8, { stroke: focus, width: 2 });
}

/** The rule, and the figure that the verdict has of it. */
function drawFoot(
  pen: Pen,
  { name, slots, figures }: RuleRow,
  hanging: Hanging,
  inside: Rect,
): void {
  const { text, muted, failText } = pen.colors;
  const { writable, p50Us, lossyRuns } = figures;
  const isNarrow = inside.w < NARROW_COLUMN_PX;
  const top = inside.y + inside.h - FOOT_PX;
  const r = isNarrow ? 17 : 38;
  const mark = isNarrow
    ? { x: inside.x + inside.w / 2, y: top + 26 }
    : { x: inside.x + r, y: top + FOOT_PX / 2 };
  drawRuleMark(pen, slots, mark, r);
  const [x, y, pitch] = isNarrow ? [mark.x, top + 62, 17] : [mark.x + r + 14, mark.y - 6, 22];
  const maxWidth = isNarrow ? inside.w + 12 : inside.x + inside.w + 16 - x;
  const how = { maxWidth, align: isNarrow ? 'center' : 'left' } as const;
  const face = isNarrow ? 'dense' : 'client';
  pen.text('name', name, x, y, { ...how, face: isNarrow ? 'name' : 'plate', fill: text });
  const [share, half] = [shareShort(writable, false), waitShort(p50Us)];
  const wordings = hanging === 'waits' ? [`median ${half}`, half] : [`writable ${share}`, share];
  pen.text('figure', pen.wording(wordings, face, maxWidth), x, y + pitch, {
    ...how,
    face,
    fill: muted,
  });
  if (lossyRuns === 0) return;
  const lost = pen.wording(
    [`× ${formatCount(lossyRuns, 'run')} lost commits`, `× ${formatCount(lossyRuns, 'run')}`],
    face,
    maxWidth,
  );
  pen.text('lost', lost, x, y + 2 * pitch, { ...how, face, fill: failText });
}
