import type { MeasureText, StrokeStyle } from '../../../graphics/scene/drawing/display-list.ts';
import { drawGlyph } from '../../../graphics/scene/drawing/glyphs.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentSector,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { type CommitRace, currentCommitRace, type MysqlCommitHop } from './race.ts';
import {
  arcPointsUpTo,
  layoutRaceTimeAxis,
  pointOnArc,
  type RaceArc,
  type RaceTimeAxis,
} from './time-axis.ts';

interface RaceLayout {
  readonly axis: RaceTimeAxis;
  /** Null until the user writes a row. */
  readonly race: CommitRace | null;
  /** The simulated time that corresponds to zero on the axis. */
  readonly startUs: number;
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

const HOP_LABELS: Readonly<Record<MysqlCommitHop['step'], string>> = {
  volume: 'disk',
  mirror: 'mirror',
  'to standby': 'standby',
  'standby volume': 'disk',
  'standby mirror': 'mirror',
  ack: 'ack',
};

interface ArcStyle {
  readonly stroke: StrokeStyle;
  /** The fill of the area between the arc and the axis, drawn once the arc is complete. */
  readonly area?: { readonly fill: string; readonly alpha: number };
  /**
   * True if the whole arc represents an ack, so its moving marker is drawn as an ack instead of a
   * redo record.
   */
  readonly isAck?: boolean;
}

function layoutRace(moment: QuestionMoment, viewport: QuestionViewport): RaceLayout {
  const started = currentCommitRace(moment);
  if (!started)
    return { axis: layoutRaceTimeAxis(viewport, PLACEHOLDER_AXIS_US), race: null, startUs: 0 };
  const { race, startUs } = started;
  const trips = race.aurora.trips.map(({ ackUs }) => ackUs);
  return {
    axis: layoutRaceTimeAxis(viewport, Math.max(race.mysql.waitedUs, ...trips)),
    race,
    startUs,
  };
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
 * Draws the part of `arc` completed by `nowUs`, with a message marker at its tip while it is
 * unfinished.
 */
function drawArc(pen: Pen, axis: RaceTimeAxis, arc: RaceArc, nowUs: number, style: ArcStyle): void {
  const points = arcPointsUpTo(axis, arc, nowUs);
  const isFinished = nowUs >= arc.toUs;
  if (isFinished && style.area) {
    const { fill, alpha } = style.area;
    pen.withOwner(`${pen.owner}.area`, alpha, () => pen.poly('area', 'light', points, { fill }));
  }
  pen.poly('way', 'edge', points, style.stroke);
  if (isFinished) return;
  const { x, y } = pointOnArc(axis, arc, nowUs);
  const isAck = arc.side === 'up' ? nowUs > arc.toUs / 2 : style.isAck === true;
  drawGlyph(pen, isAck ? 'ack' : 'redo', x, y, { scale: 1.5 });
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

/** Draws some of MySQL's sequential hops, each starting where the previous one ends. */
function drawMysqlHops(
  pen: Pen,
  axis: RaceTimeAxis,
  hops: readonly MysqlCommitHop[],
  nowUs: number,
): void {
  const { colors } = pen;
  for (const { block, step, fromUs, toUs } of hops) {
    const isAck = step === 'ack';
    const style: ArcStyle = {
      stroke: { stroke: colors.redoStroke, width: axis.narrow ? 2 : 2.75 },
      ...(isAck ? { isAck } : { area: { fill: colors.redo, alpha: 0.16 } }),
    };
    const arc: RaceArc = { fromUs, toUs, side: 'down' };
    pen.withOwner(`${block} ${step}`, 1, () => {
      drawArc(pen, axis, arc, nowUs, style);
      if (block === 'redo') drawHopLabel(pen, axis, arc, HOP_LABELS[step]);
    });
  }
}

/**
 * Labels the binlog's hops with one bracket, since they repeat the redo log's hops. On narrow
 * screens the arcs are too short to label, so one line of text describes both logs.
 */
function drawBinlogBracket(pen: Pen, axis: RaceTimeAxis, fromUs: number, toUs: number): void {
  const { colors } = pen;
  const { axisY, maxDepthPx, labelFontPx, narrow, startX } = axis;
  const y = axisY + maxDepthPx + labelFontPx * 1.3;
  const face = createCanvasFont('ui', labelFontPx, 600);
  if (narrow) {
    const names = '6 hops for the redo log, 6 for the binlog';
    pen.text('names', names, startX, y, {
      face: createCanvasFont('ui', 13, 500),
      fill: colors.redoText,
    });
    return;
  }
  const [left, right] = [axis.xAt(fromUs) + 6, axis.xAt(toUs) - 6];
  const middle = (left + right) / 2;
  const textStyle = { face, fill: colors.redoText, align: 'center' } as const;
  const half = pen.text('again', 'binlog', middle, y + labelFontPx * 0.35, textStyle) / 2 + 10;
  const leftBracket = [left, y - 6, left, y, left, y, middle - half, y];
  const rightBracket = [middle + half, y, right, y, right, y, right, y - 6];
  pen.lines('both', 'edge', [...leftBracket, ...rightBracket], {
    stroke: colors.redoStroke,
    width: 1.25,
  });
}

/** Labels a hop if its arc is wide enough for the text. Narrow screens get no hop labels. */
function drawHopLabel(pen: Pen, axis: RaceTimeAxis, { fromUs, toUs }: RaceArc, name: string): void {
  const [left, right] = [axis.xAt(fromUs), axis.xAt(toUs)];
  const face = createCanvasFont('ui', Math.max(13, axis.labelFontPx - 2), 600);
  if (axis.narrow || pen.measure(name, face.font) + 6 > right - left) return;
  const y = axis.axisY + axis.labelFontPx * 1.4;
  pen.text('name', name, (left + right) / 2, y, {
    face,
    fill: pen.colors.redoText,
    align: 'center',
  });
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
function drawQuorumMarker(
  pen: Pen,
  layout: RaceLayout,
  { group }: QuestionMoment,
  nowUs: number,
): void {
  const { race } = layout;
  if (!race || nowUs < race.aurora.waitedUs) return;
  const quorumHosts = race.aurora.trips.slice(0, WRITE_QUORUM).map(({ host }) => host);
  const sectors = group.segments.slice(0, 6).map(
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

function describeRace(moment: QuestionMoment): string {
  const race = currentCommitRace(moment)?.race;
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
export const createMysqlRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer<RaceLayout>(measure, {
    layout: layoutRace,
    drawGround: drawTimeAxis,
    drawActors: () => {},
    drawSettled: (pen, layout, { shownUs }) => {
      const { nowUs, finishedHops, isAuroraSettled } = raceProgress(layout, shownUs);
      drawMysqlHops(pen, layout.axis, finishedHops, nowUs);
      if (isAuroraSettled) drawAuroraRoundTrips(pen, layout, nowUs);
    },
    drawFront: (pen, layout, moment, { shownUs }) => {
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
      drawQuorumMarker(pen, layout, moment, nowUs);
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
