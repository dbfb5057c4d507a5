import { scaleLog } from 'd3-scale';
import type { LossKind } from '../../../analysis/experiments/quorum/group-model.ts';
import type { Point } from '../drawing/display-list.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import { createSceneLayers, NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { describeRisk, formatShortFrequency, type RuleRiskRow } from './quorum-text.ts';
import { drawQuorumRuleIcon } from './rule-icon.ts';

const AXIS_HEIGHT_PX = 64;
const HOUR_IN_YEARS = 1 / (24 * 365.25);
/** The end of the axis. Rarer losses are clamped to it. */
const AXIS_MAX_YEARS = 1e13;
const TICKS: readonly (readonly [years: number, wide: string, narrow: string])[] = [
  [1 / 365.25, '1 day', '1 day'],
  [1, '1 year', '1 yr'],
  [1e3, '1,000 years', ''],
  [1e6, '1 million years', '1M yr'],
  [1e9, '1 billion', ''],
  [1e12, '1 trillion', '1T yr'],
];
const LANDMARKS = [
  [80, 'a lifetime'],
  [1.38e10, 'age of the universe'],
] as const;

interface RiskChartLayout extends Viewport {
  readonly y: number;
  readonly r: number;
  readonly isNarrow: boolean;
  /** True if there is space for only one line of text per rule. */
  readonly isCompact: boolean;
  xOf(years: number): number;
}

interface RiskChartOptions {
  readonly loss: LossKind;
  /** The ID of the rule that has keyboard focus. */
  readonly cursor: string | null;
}

/**
 * Builds a chart of the expected time to a loss under each quorum rule. Each rule is drawn on a
 * stem above its position on a logarithmic axis of years, and safer rules have taller stems.
 */
export function buildQuorumRiskPicture(
  rows: readonly RuleRiskRow[],
  { loss, cursor }: RiskChartOptions,
  viewport: Viewport,
): Picture {
  const { ground, actors: pen, scene } = createSceneLayers(viewport);
  const { widthPx, heightPx } = viewport;
  const y = heightPx - AXIS_HEIGHT_PX;
  const stepPx = (y - 24) / Math.max(1, rows.length);
  const r = clamp(stepPx * 0.47, 10, 44);
  const xOf = scaleLog([HOUR_IN_YEARS, AXIS_MAX_YEARS], [r + 12, widthPx - r - 12]).clamp(true);
  const layout = {
    ...viewport,
    y,
    r,
    xOf,
    isNarrow: widthPx < NARROW_VIEWPORT_PX,
    isCompact: stepPx < 30,
  };
  ground.rect('ground', 'band', rect(0, 0, widthPx, heightPx), 0, { fill: ground.colors.band });
  drawYearAxis(ground, layout);
  const byRisk = rows.toSorted((a, b) => b.risks[loss].perYear - a.risks[loss].perYear);
  const hitTargets = byRisk.map((row, i): HitTarget => {
    const { id, name, risks } = row;
    const at = { x: xOf(1 / risks[loss].perYear), y: y - 16 - (i + 0.5) * stepPx };
    ground.withOwner(id, 1, () => drawStem(ground, row, loss, at, layout));
    pen.withOwner(id, 1, () => drawRule(pen, row, loss, at, layout));
    if (cursor === id)
      pen.circle('cursor', 'frame', at.x, at.y, r + 4, { stroke: pen.colors.focus, width: 2 });
    const step = rect(0, at.y - stepPx / 2, widthPx, stepPx);
    return { id, name: describeRisk(name, loss, risks[loss]), entity: null, ...step };
  });
  return { scene, hitTargets };
}

function drawYearAxis(pen: Pen, { y, widthPx, xOf, isNarrow }: RiskChartLayout): void {
  const { text, muted } = pen.colors;
  const style = { face: isNarrow ? 'dense' : 'client', align: 'center' } as const;
  pen.lines('years', 'ruler', [0, y, widthPx, y], { stroke: text, width: 2 });
  for (const [years, wide, narrow] of TICKS) {
    const x = Math.round(xOf(years));
    pen.lines(`tick ${wide}`, 'ruler', [x, y, x, y + 10], { stroke: text, width: 1.5 });
    pen.text(wide, isNarrow ? narrow : wide, x, y + 28, { ...style, fill: text });
  }
  for (const [years, name] of LANDMARKS) {
    const x = Math.round(xOf(years));
    pen.lines(`tick ${name}`, 'ruler', [x, y + 32, x, y + 40], { stroke: muted, width: 1 });
    pen.text(name, name, x, y + 54, { ...style, face: 'dense', fill: muted });
  }
}

const isAurora = ({ id }: RuleRiskRow): boolean => id === '4/6';

/**
 * Draws a rule's stem at the calculated time to loss, with an error bar for the simulation's
 * confidence interval.
 */
function drawStem(
  pen: Pen,
  row: RuleRiskRow,
  loss: LossKind,
  at: Point,
  { y, r, xOf }: RiskChartLayout,
): void {
  const { ackStroke, lineStrong, muted } = pen.colors;
  const { simulated } = row.risks[loss];
  const stroke = isAurora(row) ? ackStroke : lineStrong;
  pen.lines('stem', 'ruler', [at.x, at.y + r, at.x, y], {
    stroke,
    width: isAurora(row) ? 3 : 1.25,
  });
  pen.circle('foot', 'mark', at.x, y, 4.5, { fill: stroke });
  if (!simulated) return;
  const [from, to] = [xOf(1 / simulated.high), xOf(1 / simulated.low)];
  const bar = [from, y - 10, to, y - 10, from, y - 14, from, y - 6, to, y - 14, to, y - 6];
  pen.lines('simulated', 'ruler', bar, { stroke: muted, width: 1.5 });
}

/**
 * Draws a rule's icon and labels. The labels go on the left if they fit, because no other stem
 * passes there.
 */
function drawRule(
  pen: Pen,
  row: RuleRiskRow,
  loss: LossKind,
  at: Point,
  { r, isCompact, widthPx }: RiskChartLayout,
): void {
  const { text, muted, ackText, band } = pen.colors;
  pen.circle('behind', 'mark', at.x, at.y, r, { fill: band });
  drawQuorumRuleIcon(pen, row.slots, at, r);
  const [large, small] =
    r < 30 ? [canvasFonts.name, canvasFonts.dense] : [canvasFonts.cardTitle, canvasFonts.client];
  const frequency = formatShortFrequency(row.risks[loss]);
  const years = isCompact
    ? `${row.name}: ${frequency || 'almost never'}`
    : frequency || 'over 10 billion years';
  const w = Math.max(pen.measure(years, large.font), pen.measure(row.name, small.font));
  const isLeft = at.x - r - 10 - w > 4;
  const x = isLeft ? at.x - r - 10 : at.x + r + 10;
  const align = isLeft ? 'right' : 'left';
  const y = isCompact ? at.y + 5 : at.y - 2;
  const backdrop = rect(
    x - 2,
    y - large.size,
    w + 4,
    isCompact ? large.size + 4 : 2 * large.size + 6,
  );
  if (!isLeft) pen.rect('paper', 'label', backdrop, 2, { fill: band });
  pen.text('years', years, x, y, {
    face: large,
    maxWidth: isLeft ? x : widthPx - x,
    fill: isAurora(row) ? ackText : text,
    align,
  });
  if (!isCompact)
    pen.text('name', row.name, x, at.y + small.size + 2, { face: small, fill: muted, align });
}
