import { scaleLog } from 'd3-scale';
import type { MeasureText, Point, Rect } from '../../drawing/display-list.ts';
import { clamp } from '../../drawing/geometry.ts';
import { hexagonPath } from '../../drawing/hexagon.ts';
import type { Pen } from '../../drawing/pen.ts';
import {
  formatFrequency,
  formatShortFrequency,
  MAX_REPORTED_YEARS,
} from '../../experiments/quorum-text.ts';
import { createCanvasFont } from '../../theme/fonts.ts';
import type { DiagramRenderer } from '../diagram.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import type { QuestionViewport } from '../question-viewport.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentSector,
  segmentSectorRect,
} from '../segments.ts';

/**
 * Just below the radius at which a hexagon labels its segments. These segments are generic and have
 * no node names.
 */
const MAX_HEXAGON_RADIUS_PX = 83;
/** A smaller hexagon has no space for its number of copies. */
const MIN_HEXAGON_RADIUS_PX = 41;
const LANDMARKS: readonly (readonly [years: number, name: string])[] = [
  [1, '1 year'],
  [4_500, 'first pyramids'],
  [66e6, 'last dinosaurs'],
  [4.5e9, 'age of Earth'],
];
/** The axis has a tick at each power of ten years, starting at 0.1 years. */
const TICK_EXPONENTS = [-1, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11];

/**
 * A marker on the axis at the expected time to data loss for one quorum model (three copies or
 * six).
 */
interface RiskMarker {
  readonly name: string;
  readonly sectors: readonly SegmentSector[];
  readonly perYear: number;
  readonly hexagon: Hexagon;
  /** The point where the marker's stem meets the axis. */
  readonly axisPoint: Point;
}

interface OddsLayout {
  readonly markers: readonly RiskMarker[];
  readonly ruler: Rect;
  readonly scale: number;
  readonly hasTicks: boolean;
  /** Maps years to an x coordinate on the logarithmic axis. */
  x(years: number): number;
}

export interface OddsData {
  /** The expected data losses per year with three copies. */
  readonly three: number;
  /** The same with six copies, or null to show only three. */
  readonly six: number | null;
  readonly hasTicks: boolean;
}

const sectorsForSlots = (name: string, slots: string): readonly SegmentSector[] =>
  [...slots].map((slot) => ({ slot, host: `${name}:${slot}`, appearance: 'full' }));

function layoutOdds({ three, six, hasTicks }: OddsData, viewport: QuestionViewport): OddsLayout {
  const { narrow, scale, toScreen, widthPx } = viewport;
  const [from, decade, y, top] = narrow ? [34, 31.5, 372, 216] : [150, 112, 508, 286];
  const x = scaleLog([1, 10], [toScreen(from, 0).x, toScreen(from + decade, 0).x]);
  const r = clamp((narrow ? 52 : 100) * scale, MIN_HEXAGON_RADIUS_PX, MAX_HEXAGON_RADIUS_PX);
  const createMarker = (name: string, slots: string, perYear: number): RiskMarker => {
    // An expected time that is off the scale is pinned just beyond the last landmark.
    const axisX = x(Math.min(1 / perYear, 1.4 * MAX_REPORTED_YEARS));
    const hexagon = { x: clamp(axisX, r + 16, widthPx - r - 16), y: toScreen(0, top).y, r };
    return {
      name,
      sectors: sectorsForSlots(name, slots),
      perYear,
      hexagon,
      axisPoint: { x: axisX, y: toScreen(0, y).y },
    };
  };
  const markers =
    six !== null
      ? [createMarker('three', 'ace', three), createMarker('group', 'abcdef', six)]
      : [createMarker('group', 'ace', three)];
  return {
    markers,
    ruler: { x: 0, y: toScreen(0, y).y, w: widthPx, h: 40 * scale },
    scale,
    x,
    hasTicks,
  };
}

function drawYearAxis(
  pen: Pen,
  { ruler, x, hasTicks }: OddsLayout,
  { narrow, heightPx }: QuestionViewport,
): void {
  const { colors } = pen;
  const { y, w } = ruler;
  pen.rect('years', 'band', { x: 0, y: 0, w, h: heightPx }, 0, { fill: colors.band });
  pen.lines('ruler', 'ruler', [0, y, w, y], { stroke: colors.text, width: 2 });
  const size = narrow ? 13 : 16;
  const face = createCanvasFont('ui', size, 500);
  if (!hasTicks) {
    const style = { face, fill: colors.muted, align: 'center' } as const;
    pen.text('title', 'expected time until data is lost', w / 2, y + 16 + size, style);
    return;
  }
  const strokes = TICK_EXPONENTS.flatMap((power) => [x(10 ** power), y, x(10 ** power), y - 14]);
  pen.lines('decades', 'ruler', strokes, { stroke: colors.muted, width: 1.5 });
  let end = 0;
  for (const [years, name] of LANDMARKS) {
    const at = x(years);
    const half = pen.measure(name, face.font) / 2;
    // Skip a label that would overlap the previous one.
    if (at - half < end) continue;
    end = at + half + size / 2;
    pen.lines(name, 'ruler', [at, y + 3, at, y + 11], { stroke: colors.muted, width: 1.5 });
    pen.text(`${name} text`, name, at, y + 16 + size, {
      face,
      fill: colors.muted,
      align: 'center',
    });
  }
}

/**
 * The minimum spacing at which loss ticks are distinguishable. Where losses are denser, one tick
 * represents many.
 */
const MIN_TICK_GAP_PX = 3;

/**
 * Draws a tick at each data loss expected with three copies, up to the time of the first loss
 * expected with six copies.
 */
function drawLossTicks(pen: Pen, { markers: [three, six], x, scale }: OddsLayout): void {
  if (!three || !six) return;
  const { y } = three.axisPoint;
  const top = y - 30 * Math.max(0.7, scale);
  const strokes: number[] = [];
  let at = three.axisPoint.x;
  for (let count = 2; at < six.axisPoint.x - MIN_TICK_GAP_PX; count++) {
    at = Math.max(x(count / three.perYear), at + MIN_TICK_GAP_PX);
    strokes.push(at, y - 1, at, top);
  }
  pen.lines('losses', 'mark', strokes, { stroke: pen.colors.fail, width: 1.75 });
  const label = 'losses with three copies';
  const face = createCanvasFont('ui', 13, 600);
  if (pen.measure(label, face.font) + 16 > six.axisPoint.x - three.axisPoint.x) return;
  const textStyle = { face, fill: pen.colors.failText, align: 'center' } as const;
  pen.text('losses.name', label, (three.axisPoint.x + six.axisPoint.x) / 2, top - 8, textStyle);
}

function drawRiskMarker(pen: Pen, { hexagon, axisPoint, sectors }: RiskMarker): void {
  const color = sectors.length === 6 ? pen.colors.ack : pen.colors.fail;
  const stem = [hexagon.x, hexagon.y + hexagon.r, axisPoint.x, axisPoint.y];
  pen.lines('stem', 'edge', stem, { stroke: color, width: 2.5 });
  pen.path('end', 'mark', hexagonPath(7), [axisPoint.x, axisPoint.y, 1], { fill: color });
  drawGroupHexagon(pen, hexagon, sectors, { value: String(sectors.length), caption: 'copies' });
}

const OFF_SCALE_LABEL = 'over 10 billion years';

/** Breaks text at the space nearest its middle. */
function splitInTwoLines(text: string): readonly string[] {
  const distance = (at: number): number => Math.abs(at - text.length / 2);
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  const [at] = spaces.toSorted((a, b) => distance(a) - distance(b));
  return at === undefined ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

/**
 * Draws the expected time to data loss above each marker. On narrow screens, a long label wraps
 * onto two lines.
 */
function drawYearLabels(
  pen: Pen,
  { markers, scale }: OddsLayout,
  { narrow, widthPx }: QuestionViewport,
): void {
  const face = createCanvasFont('ui', narrow ? 28 : Math.max(32, Math.round(60 * scale)), 700);
  const margin = narrow ? 20 : 48;
  let right = widthPx - margin;
  for (const marker of markers.toReversed()) {
    const label = formatShortFrequency(marker) || OFF_SCALE_LABEL;
    const lines =
      narrow && pen.measure(label, face.font) > widthPx / 2 ? splitInTwoLines(label) : [label];
    const w = Math.max(...lines.map((line) => pen.measure(line, face.font)));
    const x = clamp(marker.hexagon.x, margin + w / 2, right - w / 2);
    right = x - w / 2 - margin;
    const fill = marker.sectors.length === 6 ? pen.colors.ackText : pen.colors.failText;
    lines.forEach((line, i) => {
      const y =
        marker.hexagon.y - marker.hexagon.r - face.size * (0.6 + 1.1 * (lines.length - 1 - i));
      pen.withOwner(marker.name, 1, () =>
        pen.text(`years-${i}`, line, x, y, { face, fill, align: 'center' }),
      );
    });
  }
}

function oddsBoxes({ markers, ruler }: OddsLayout): Readonly<Record<string, Rect>> {
  const boxes = markers.flatMap(({ name, hexagon, sectors }) => [
    [name, hexagonRect(hexagon)] as const,
    ...sectors.map(({ host, slot }) => [host, segmentSectorRect(hexagon, slot)] as const),
  ]);
  return { ruler, ...Object.fromEntries(boxes) };
}

function describeOdds({ three, six }: OddsData): string {
  const describeRisk = (copies: string, perYear: number): string =>
    `With ${copies} copies, data is lost ${formatFrequency(perYear)}.`;
  return describeRisk('three', three) + (six !== null ? ` ${describeRisk('six', six)}` : '');
}

/**
 * Creates the renderer for a logarithmic axis of years, with markers at the expected time to data
 * loss for three copies and for six.
 */
export const createOddsRenderer = (measure: MeasureText): DiagramRenderer<OddsData> =>
  createLayeredRenderer(measure, {
    layout: layoutOdds,
    drawGround: drawYearAxis,
    drawActors: (pen, oddsLayout, _, viewport) => {
      drawLossTicks(pen, oddsLayout);
      for (const marker of oddsLayout.markers)
        pen.withOwner(marker.name, 1, () => drawRiskMarker(pen, marker));
      drawYearLabels(pen, oddsLayout, viewport);
    },
    boxes: oddsBoxes,
    hitTargets: () => [],
    describe: describeOdds,
  });
