import { scaleLog } from 'd3-scale';
import type { LossKind } from '../../../analysis/lab/quorum/group-model.ts';
import { drawBaseline, drawXLabels } from '../chart-kit/axes.ts';
import type { Tick } from '../chart-kit/ticks.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { canvasFonts } from '../theme/fonts.ts';
import type { LossRisk } from './quorum-text.ts';
import { describeRisk, formatShortFrequency, type RuleRiskRow } from './quorum-text.ts';
import { drawQuorumRuleIcon } from './rule-icon.ts';

export const AXIS_HEIGHT_PX = 64;
const AXIS_TITLE_PX = 18;
const MIN_LANDMARKS_HEIGHT_PX = 280;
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

interface RiskChartOptions {
  readonly loss: LossKind;
  /** The ID of the rule that has keyboard focus. */
  readonly cursor: string | null;
}

export interface RiskMarker
  extends Pick<RuleRiskRow, 'id' | 'name' | 'slots'>,
    Pick<LossRisk, 'perYear' | 'simulated'> {}

const isAurora = ({ id }: RiskMarker): boolean => id === '4/6';

const withShortName = (rule: RiskMarker): RiskMarker =>
  rule.id === 'mysql' ? { ...rule, name: 'MySQL' } : rule;

/**
 * Places each rule on a stem above its expected time to a loss, on a logarithmic axis of years.
 * Safer rules have taller stems. `rowCount` can leave space for rules that are added later.
 */
export function layoutRiskChart<R extends RiskMarker>(
  rules: readonly R[],
  area: Rect,
  rowCount = rules.length,
) {
  const [widthPx, y] = [area.w, bottom(area) - AXIS_HEIGHT_PX];
  const gapPx = clamp(area.h * 0.12, 16, rowCount > 2 ? 16 : 56);
  const stepPx = (y - area.y - gapPx - 8) / Math.max(1, rowCount);
  const r = clamp(Math.min(stepPx * 0.47, widthPx / 10), 10, 84);
  const xOf = scaleLog([HOUR_IN_YEARS, AXIS_MAX_YEARS], [r + 12, widthPx - r - 12]).clamp(true);
  const markers = rules
    .toSorted((a, b) => b.perYear - a.perYear)
    .map((rule, i) => ({ ...rule, x: xOf(1 / rule.perYear), y: y - gapPx - (i + 0.5) * stepPx }));
  return { markers, widthPx, y, r, stepPx, gapPx, xOf };
}

export type RiskChartLayout = ReturnType<typeof layoutRiskChart>;

export function drawRiskMarkers(pen: Pen, layout: RiskChartLayout): void {
  for (const draw of [drawStem, drawRule])
    for (const marker of layout.markers)
      pen.withOwner(marker.id, 1, () => draw(pen, marker, layout));
}

export function buildQuorumRiskPicture(
  rows: readonly RuleRiskRow[],
  { loss, cursor }: RiskChartOptions,
  viewport: Viewport,
): Picture {
  const { ground, actors: pen, scene } = createSceneLayers(viewport);
  // In a short chart, the axis title takes the landmarks' line.
  const hasLandmarks = viewport.heightPx >= MIN_LANDMARKS_HEIGHT_PX;
  const heightPx = viewport.heightPx + (hasLandmarks ? -AXIS_TITLE_PX : 10);
  const area = rect(0, 0, viewport.widthPx, heightPx);
  const layout = layoutRiskChart(
    rows.map((row) => ({ ...row, ...row.risks[loss] })),
    area,
  );
  const { markers, r, stepPx } = layout;
  drawYearAxis(ground, layout, viewport.heightPx, true, hasLandmarks);
  const title = 'Expected time until this loss (log scale)';
  const style = { face: 'name', fill: pen.colors.text, align: 'center' } as const;
  ground.text('title', title, area.w / 2, viewport.heightPx - 8, style);
  drawRiskMarkers(pen, layout);
  const hitTargets = markers.map((marker): HitTarget => {
    const { id, name, x, y } = marker;
    if (cursor === id)
      pen.circle('cursor', 'frame', x, y, r + 4, { stroke: pen.colors.focus, width: 2 });
    const row = rect(0, y - stepPx / 2, area.w, stepPx);
    return { id, name: describeRisk(name, loss, marker), entity: null, ...row };
  });
  return { scene, hitTargets };
}

export function drawYearAxis(
  pen: Pen,
  { y, widthPx, xOf }: RiskChartLayout,
  heightPx: number,
  hasTicks: boolean,
  hasLandmarks = true,
): void {
  const { text, band } = pen.colors;
  const isNarrow = widthPx < 760;
  pen.rect('ground', 'band', rect(0, 0, widthPx, heightPx), 0, { fill: band });
  const face = isNarrow ? canvasFonts.dense : canvasFonts.client;
  const area = rect(0, 0, widthPx, y);
  drawBaseline(pen, area);
  if (!hasTicks) {
    const style = { face, align: 'center' } as const;
    pen.text('title', 'expected time until data is lost', widthPx / 2, y + 28, style);
    return;
  }
  const ticks = TICKS.map(([years, wide, narrow]): Tick => [years, isNarrow ? narrow : wide]);
  drawXLabels(pen, area, xOf, ticks, { face, fill: text, markPx: 10 });
  if (hasLandmarks)
    drawXLabels(pen, { ...area, y: 31 }, xOf, LANDMARKS, { face: canvasFonts.dense, markPx: 6 });
}

/**
 * Draws a rule's stem at the calculated time to loss, with an error bar for the simulation's
 * confidence interval.
 */
function drawStem(pen: Pen, rule: RiskMarker & Point, { y, r, xOf }: RiskChartLayout): void {
  const { ackStroke, lineStrong, muted } = pen.colors;
  const { simulated } = rule;
  const stroke = isAurora(rule) ? ackStroke : lineStrong;
  pen.lines('stem', 'ruler', [rule.x, rule.y + r, rule.x, y], {
    stroke,
    width: isAurora(rule) ? 3 : 1.25,
  });
  pen.circle('foot', 'mark', rule.x, y, 4.5, { fill: stroke });
  if (!simulated) return;
  const [from, to] = [xOf(1 / simulated.high), xOf(1 / simulated.low)];
  const bar = [from, y - 10, to, y - 10, from, y - 14, from, y - 6, to, y - 14, to, y - 6];
  pen.lines('simulated', 'ruler', bar, { stroke: muted, width: 1.5 });
}

function frequencyLabel(rule: RiskMarker, withName: boolean): string {
  const frequency = formatShortFrequency(rule);
  return withName
    ? `${rule.name}: ${frequency || 'almost never'}`
    : frequency || 'over 10 billion years';
}

/**
 * Draws a rule's icon and labels. The labels go on the left, where no other stem passes, unless
 * they do not fit there and the right has more space.
 */
function drawRule(
  pen: Pen,
  rule: RiskMarker & Point,
  { r, stepPx, widthPx }: RiskChartLayout,
): void {
  const { text, ackText, band } = pen.colors;
  if (rule.slots.length === 0) pen.circle('behind', 'mark', rule.x, rule.y, r, { fill: band });
  drawQuorumRuleIcon(pen, rule.slots, rule, r);
  // A short row has space for only one line of text.
  const isCompact = stepPx < 30;
  const large = font(Math.max(13, Math.round(Math.min(r * 0.56, widthPx / 22))), 700);
  const small = font(Math.max(13, Math.round(r * 0.3)));
  const years = frequencyLabel(rule, isCompact);
  const w = Math.max(pen.widthOf(years, large), pen.widthOf(rule.name, small));
  const isLeft = rule.x - r - 10 - w > 4 || rule.x > widthPx / 2;
  const x = isLeft ? rule.x - r - 10 : rule.x + r + 10;
  const [align, maxWidth] = isLeft ? (['right', x] as const) : (['left', widthPx - x] as const);
  const y = isCompact ? rule.y + 5 : rule.y - 2;
  const backdrop = rect(
    x - 2,
    y - large.size,
    w + 4,
    large.size + (isCompact ? 4 : small.size + 8),
  );
  if (!isLeft) pen.rect('paper', 'label', backdrop, 2, { fill: band });
  pen.text('years', w > maxWidth ? frequencyLabel(withShortName(rule), isCompact) : years, x, y, {
    face: large,
    maxWidth,
    fill: isAurora(rule) ? ackText : text,
    align,
  });
  if (!isCompact)
    pen.text('name', rule.name, x, y + small.size + large.size * 0.3, { face: small, align });
}
