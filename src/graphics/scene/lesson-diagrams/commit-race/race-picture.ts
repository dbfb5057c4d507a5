import type { MeasureText } from '../../drawing/display-list.ts';
import type { Pen } from '../../drawing/pen.ts';
import { createCanvasFont } from '../../theme/fonts.ts';
import type { DiagramRenderer } from '../diagram.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import type { QuestionViewport } from '../question-viewport.ts';
import { drawGroupHexagon, type Hexagon, hexagonRect, type SegmentSector } from '../segments.ts';
import {
  type ArcStyle,
  drawArc,
  drawBinlogBracket,
  drawHopLabel,
  drawMysqlHops,
  HOP_LABELS,
} from './arcs.ts';
import type { RaceData } from './race.ts';
import { arcPointsUpTo, layoutRaceTimeAxis, type RaceArc, type RaceTimeAxis } from './time-axis.ts';

interface RaceLayout extends RaceData {
  readonly axis: RaceTimeAxis;
}

/**
 * The length of the time axis before the first write. No latencies are known yet, so all hops are
 * drawn the same size.
 */
const PLACEHOLDER_AXIS_US = 7_500;
const MYSQL_HOP_COUNT = 12;
/** An axis longer than this gets a tick every 10 ms instead of every 1 ms. */
const COARSE_TICKS_ABOVE_US = 15_000;
const WRITE_QUORUM = 4;

function layoutRace(data: RaceData, viewport: QuestionViewport): RaceLayout {
  const { race } = data;
  const lengthUs = race
    ? Math.max(race.mysql.waitedUs, ...race.aurora.trips.map(({ ackUs }) => ackUs))
    : PLACEHOLDER_AXIS_US;
  return { ...data, axis: layoutRaceTimeAxis(viewport, lengthUs) };
}

/** Draws the time axis. Millisecond ticks are added only once there is a race to show. */
function drawTimeAxis(
  pen: Pen,
  { axis, race }: RaceLayout,
  { widthPx, heightPx }: QuestionViewport,
): void {
  const { colors } = pen;
  const { axisY: y, lengthUs, labelFontPx } = axis;
  pen.rect('band', 'band', { x: 0, y: 0, w: widthPx, h: heightPx }, 0, { fill: colors.band });
  pen.lines('clock', 'ruler', [0, y, widthPx, y], { stroke: colors.text, width: 2 });
  if (!race) return;
  const stepUs = lengthUs > COARSE_TICKS_ABOVE_US ? 10_000 : 1_000;
  const count = Math.floor(lengthUs / stepUs);
  const xs = Array.from({ length: count }, (_, i) => axis.xAt((i + 1) * stepUs));
  const ticks = xs.flatMap((x) => [x, y, x, y - 7]);
  pen.lines('ticks', 'ruler', ticks, { stroke: colors.text, width: 1.75 });
  // Label only one tick, about two thirds along the axis, where it is clear of Aurora's arcs.
  const labeledTick = Math.max(1, Math.round(count * 0.66));
  const face = createCanvasFont('ui', Math.max(13, labelFontPx - 2), 500);
  const textStyle = { face, fill: colors.muted, align: 'center' } as const;
  pen.text(
    'time',
    `${(labeledTick * stepUs) / 1_000} ms`,
    xs[labeledTick - 1] ?? 0,
    y - 14,
    textStyle,
  );
}

/**
 * Draws Aurora's six parallel round trips. Those after the fourth ack are dashed, because the
 * commit does not wait for them.
 */
function drawAuroraRoundTrips(pen: Pen, { axis, race }: RaceLayout, nowUs: number): void {
  const { colors } = pen;
  for (const [i, { host, ackUs }] of (race?.aurora.trips ?? []).entries()) {
    const completesQuorum = i === WRITE_QUORUM - 1;
    const style: ArcStyle = {
      stroke:
        i < WRITE_QUORUM
          ? { stroke: colors.ackStroke, width: completesQuorum ? 4 : 1.75 }
          : { stroke: colors.lineStrong, width: 1.5, dash: [3, 6] },
      ...(completesQuorum ? { area: { fill: colors.ack, alpha: 0.12 } } : {}),
    };
    const arc: RaceArc = { fromUs: 0, toUs: ackUs, side: 'up' };
    pen.withOwner(host, 1, () => drawArc(pen, axis, arc, nowUs, style));
  }
}

/** Draws dashed arcs that preview both systems' steps before any latency is known. */
function drawPlaceholderArcs(pen: Pen, { axis }: RaceLayout): void {
  const { colors } = pen;
  const hopUs = PLACEHOLDER_AXIS_US / MYSQL_HOP_COUNT;
  const dash = [2, 6];
  for (let i = 0; i < 6; i++) {
    const arc: RaceArc = { fromUs: 0, toUs: hopUs * (0.8 + i * 0.24), side: 'up' };
    pen.poly(`trip-${i}`, 'edge', arcPointsUpTo(axis, arc, PLACEHOLDER_AXIS_US), {
      stroke: colors.ackStroke,
      width: 1.75,
      dash,
    });
  }
  const names = Object.values(HOP_LABELS);
  for (let i = 0; i < MYSQL_HOP_COUNT; i++) {
    const arc: RaceArc = { fromUs: hopUs * i, toUs: hopUs * (i + 1), side: 'down' };
    pen.withOwner(`step-${i}`, 1, () => {
      pen.poly('way', 'edge', arcPointsUpTo(axis, arc, PLACEHOLDER_AXIS_US), {
        stroke: colors.redoStroke,
        width: 1.75,
        dash,
      });
      drawHopLabel(pen, axis, arc, names[i] ?? '');
    });
  }
  drawBinlogBracket(pen, axis, PLACEHOLDER_AXIS_US / 2, PLACEHOLDER_AXIS_US);
}

/** Draws a system's name and its commit latency so far. If `us` is null, draws only the name. */
function drawLatencyLabel(
  pen: Pen,
  axis: RaceTimeAxis,
  name: 'Aurora' | 'MySQL',
  us: number | null,
  isFinished: boolean,
): void {
  const { colors } = pen;
  const { endX, latencyFontPx, labelFontPx } = axis;
  const y = name === 'Aurora' ? axis.auroraY : axis.mysqlY;
  const finishedColor = name === 'Aurora' ? colors.ackText : colors.redoText;
  const text = us === null ? '' : `${(us / 1_000).toFixed(1)} ms`;
  const textWidth = pen.text(name, text, endX, y, {
    face: createCanvasFont('ui', latencyFontPx, 700),
    fill: isFinished ? finishedColor : colors.muted,
    align: 'right',
  });
  pen.text(`${name}.name`, name, endX - textWidth - (textWidth > 0 ? labelFontPx * 1.2 : 0), y, {
    face: createCanvasFont('ui', labelFontPx + 3, 600),
    fill: colors.muted,
    align: 'right',
  });
}

/**
 * Once Aurora has committed, draws a small hexagon that highlights the four segments in the write
 * quorum.
 */
function drawQuorumMarker(pen: Pen, layout: RaceLayout, nowUs: number): void {
  const { race, segments } = layout;
  if (!race || nowUs < race.aurora.waitedUs) return;
  const quorumHosts = race.aurora.trips.slice(0, WRITE_QUORUM).map(({ host }) => host);
  const sectors = segments.slice(0, 6).map(
    ({ slot, host }): SegmentSector => ({
      slot,
      host,
      appearance: quorumHosts.includes(host) ? 'acked' : 'pending',
    }),
  );
  drawGroupHexagon(pen, quorumMarkerHexagon(layout), sectors, {
    value: '',
    caption: '',
    hasQuorum: true,
  });
}

/** Places the quorum marker on the time axis at Aurora's fourth ack. */
const quorumMarkerHexagon = ({ axis, race }: RaceLayout): Hexagon => ({
  x: axis.xAt(race?.aurora.waitedUs ?? 0),
  y: axis.axisY - axis.markerRadius - 2,
  r: axis.markerRadius,
});

/** The state of the race at the displayed time. */
function raceProgress({ race, startUs }: RaceLayout, shownUs: number) {
  const nowUs = Math.max(0, shownUs - startUs);
  const started = race?.mysql.steps.filter(({ fromUs }) => fromUs < nowUs) ?? [];
  const activeHops = started.filter(({ toUs }) => nowUs < toUs);
  const activeFromUs = activeHops[0]?.fromUs ?? nowUs;
  return {
    nowUs,
    finishedHops: started.filter(({ toUs }) => toUs <= nowUs),
    activeHops,
    /** Aurora's arcs are drawn over MySQL's, so they settle only once the active hop is past them. */
    isAuroraSettled: race?.aurora.trips.every(({ ackUs }) => ackUs <= activeFromUs) ?? false,
  };
}

function describeRace({ race }: RaceData): string {
  if (!race)
    return 'One timeline for both. Aurora writes to six storage nodes in parallel. Mirrored MySQL writes to one disk after another.';
  const { aurora, mysql } = race;
  const ms = (us: number): string => `${(us / 1_000).toFixed(1)} ms`;
  return `The same write on one timeline. Aurora makes six parallel round trips and gets its fourth ack after ${ms(aurora.waitedUs)}. MySQL makes ${mysql.steps.length} sequential hops, which take ${ms(mysql.waitedUs)}.`;
}

/**
 * Creates the renderer for the commit race. Aurora's parallel round trips are drawn above a shared
 * time axis, and MySQL's sequential hops below it.
 */
export const createRaceRenderer = (measure: MeasureText): DiagramRenderer<RaceData> =>
  createLayeredRenderer<RaceData, RaceLayout>(measure, {
    layout: layoutRace,
    drawGround: drawTimeAxis,
    drawActors: () => {},
    drawSettled: (pen, layout, { shownUs }) => {
      const { nowUs, finishedHops, isAuroraSettled } = raceProgress(layout, shownUs);
      drawMysqlHops(pen, layout.axis, finishedHops, nowUs);
      if (isAuroraSettled) drawAuroraRoundTrips(pen, layout, nowUs);
    },
    drawFront: (pen, layout, _, { shownUs }) => {
      const { axis, race } = layout;
      if (!race) {
        drawPlaceholderArcs(pen, layout);
        drawLatencyLabel(pen, axis, 'Aurora', null, false);
        drawLatencyLabel(pen, axis, 'MySQL', null, false);
        return;
      }
      const { nowUs, activeHops, isAuroraSettled } = raceProgress(layout, shownUs);
      drawMysqlHops(pen, axis, activeHops, nowUs);
      const firstBinlogHop = race.mysql.steps.find(({ block }) => block === 'binlog');
      if (firstBinlogHop && nowUs > firstBinlogHop.fromUs) {
        drawBinlogBracket(pen, axis, firstBinlogHop.fromUs, Math.min(nowUs, race.mysql.waitedUs));
      }
      if (!isAuroraSettled) drawAuroraRoundTrips(pen, layout, nowUs);
      drawQuorumMarker(pen, layout, nowUs);
      for (const [name, { waitedUs }] of [
        ['Aurora', race.aurora],
        ['MySQL', race.mysql],
      ] as const) {
        drawLatencyLabel(pen, axis, name, Math.min(nowUs, waitedUs), nowUs >= waitedUs);
      }
    },
    boxes: (layout) => ({ group: hexagonRect(quorumMarkerHexagon(layout)) }),
    hitTargets: () => [],
    describe: describeRace,
  });
