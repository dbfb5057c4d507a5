/**
 * Draws one commit on Aurora and on mirrored MySQL (SIGMOD'17 §3.1 and §3.2), for the Compare view
 * and for the question that animates it. Aurora's parallel round trips are arcs above a shared time
 * axis, and MySQL's sequential hops are arcs below it.
 */

import { groups, max, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type {
  CommitPath,
  CommitStep,
  MysqlCommitPath,
  MysqlLog,
} from '../../../analysis/compare/commit-path.ts';
import { formatMillis, formatShortDuration } from '../../../text/time.ts';
import type { PaintStyle, Rect } from '../drawing/display-list.ts';
import { bottom, clamp, right } from '../drawing/geometry.ts';
import { drawGlyph } from '../drawing/glyphs.ts';
import { font, type Pen } from '../drawing/pen.ts';
import { drawQuorumBadge } from '../drawing/quorum-badge.ts';

export const COMPARED_SYSTEMS = ['aurora', 'mysql'] as const;
export type ComparedSystem = (typeof COMPARED_SYSTEMS)[number];

/** A system's path is null if it has no commit to show. */
export interface Race {
  readonly aurora: CommitPath | null;
  readonly mysql: (CommitPath & Partial<MysqlCommitPath>) | null;
}

/** A step, and the bounds of its arc. */
interface RaceArc extends CommitStep, Rect {
  readonly system: ComparedSystem;
}

const MIN_AXIS_US = 2_000;
const WAIT_HEIGHT_PX = 16;
const ARC_SAMPLES = 28;

export function layoutRace(race: Race, area: Rect) {
  const steps = COMPARED_SYSTEMS.flatMap((system) =>
    (race[system]?.steps ?? []).map((step) => ({ ...step, system })),
  );
  // Until MySQL commits, the axis leaves space for its hops.
  const lengthUs = (max(steps, ({ toUs }) => toUs) ?? 0) * (race.mysql ? 1 : 4);
  const marginPx = area.w * 0.06;
  const xAt = scaleLinear([0, Math.max(MIN_AXIS_US, lengthUs)], [marginPx, area.w - marginPx]);
  const axisY = Math.round(area.y + area.h * 0.46);
  const arcs = steps.map((step): RaceArc => {
    const [x, w] = [xAt(step.fromUs), xAt(step.toUs) - xAt(step.fromUs)];
    const isAbove = step.system === 'aurora';
    const maxPx = area.h * (isAbove ? 0.42 : 0.19);
    const h = step.kind === 'wait' ? WAIT_HEIGHT_PX : Math.min(maxPx, maxPx * 0.3 + w * 0.6);
    return { ...step, x, y: isAbove ? axisY - h : axisY, w, h };
  });
  const latencyPx = Math.round(clamp(Math.min(area.w / 11, area.h / 7.5), 18, 80));
  const face = font(clamp(Math.round(area.w / 90), 13, 17), 600);
  return { race, area, arcs, xAt, axisY, latencyPx, face, endX: area.w - marginPx };
}

export type RaceLayout = ReturnType<typeof layoutRace>;

/** Draws the time axis. Ticks are labeled where no round trip covers them. */
export function drawRaceAxis(pen: Pen, layout: RaceLayout, hasTicks: boolean, marginPx = 0): void {
  const { area, arcs, xAt, axisY: y, face } = layout;
  const { text } = pen.colors;
  const ticks = hasTicks ? xAt.ticks(Math.max(3, area.w / 300)).slice(1) : [];
  const marks = ticks.flatMap((us) => [xAt(us), y, xAt(us), y - 7]);
  pen.lines('clock', 'ruler', [marginPx, y, area.w - marginPx, y, ...marks], {
    stroke: text,
    width: 2,
  });
  const ends = arcs.filter(({ system }) => system === 'aurora').map(right);
  const style = { face: font(face.size), align: 'center' } as const;
  for (const us of ticks)
    if (ends.every((x) => Math.abs(x - xAt(us)) > 44) && xAt(us) < area.w - 28)
      pen.text(`time ${us}`, formatShortDuration(us), xAt(us), y - 14, style);
}

/** Returns the first `fraction` of a step's line, as a flat list of x and y coordinates. */
export function arcPoints({ kind, system, x, y, w, h }: RaceArc, fraction = 1): readonly number[] {
  if (kind === 'wait') return [x, y + h / 2, x + w * fraction, y + h / 2];
  // Sample at equal angles instead of equal times, so that the steep ends of the arc stay smooth.
  return range(ARC_SAMPLES + 1).flatMap((k) => {
    const angle = (Math.acos(1 - 2 * fraction) * k) / ARC_SAMPLES;
    const rise = h * Math.sin(angle);
    return [x + (w * (1 - Math.cos(angle))) / 2, system === 'aurora' ? y + h - rise : y + rise];
  });
}

/** The binlog is gray, because it is not redo and the simulated Aurora has nothing to compare it with. */
const logColors = ({ colors }: Pen, log: CommitStep['log']) =>
  log === 'binlog'
    ? { stroke: colors.muted, fill: colors.lineStrong, text: colors.muted }
    : { stroke: colors.redoStroke, fill: colors.redo, text: colors.redoText };

/** Late round trips are dashed, because the commit does not wait for them. */
function arcStyle(pen: Pen, { kind, log }: CommitStep): PaintStyle {
  const [{ colors }, { stroke, fill }] = [pen, logColors(pen, log)];
  return {
    counted: { stroke: colors.ackStroke, width: 1.75 },
    quorum: { stroke: colors.ackStroke, width: 4, fill: colors.ack },
    late: { stroke: colors.lineStrong, width: 1.5, dash: [3, 6] },
    hop: { stroke, width: 2.25, fill },
    ack: { stroke, width: 2.25 },
    wait: { stroke: colors.muted, width: 2.5, dash: [1, 7] },
  }[kind];
}

/** Draws the part of a step that has happened by `nowUs`, with its message at the tip. */
export function drawRaceArc(pen: Pen, layout: RaceLayout, arc: RaceArc, nowUs = arc.toUs): void {
  const { id, kind, system, fromUs, toUs } = arc;
  const fraction = nowUs >= toUs ? 1 : (nowUs - fromUs) / (toUs - fromUs);
  const points = arcPoints(arc, fraction);
  const usual = arcStyle(pen, arc);
  const slow = {
    stroke: pen.colors.failStroke,
    width: 2.5,
    ...(usual.fill && { fill: pen.colors.fail }),
  };
  const { fill, ...stroke } = arc.isSlow ? { ...usual, ...slow } : usual;
  pen.withOwner(id, 1, () => {
    if (fraction === 1 && fill) pen.poly('area', 'light', points, { fill, alpha: 0.15 });
    pen.poly('line', 'edge', points, stroke);
    drawArcLabel(pen, layout, arc);
    if (fraction === 1 || kind === 'wait') return;
    const [x = 0, y = 0] = points.slice(-2);
    const isAck = system === 'aurora' ? fraction > 0.5 : kind === 'ack';
    drawGlyph(pen, isAck ? 'ack' : 'redo', x, y, { scale: 1.5 });
  });
}

/** Names one of MySQL's steps, if it is long enough for the text. */
export function drawArcLabel(pen: Pen, { face }: RaceLayout, arc: RaceArc): void {
  const { system, kind, name, isSlow, x, y, w } = arc;
  if (system === 'aurora') return;
  const wordings =
    kind === 'wait' ? ['queued behind earlier commits', 'queued'] : [isSlow ? 'slow' : name];
  const baseline = y + face.size * (kind === 'wait' ? 2.3 : 1.4);
  pen.text('name', wordings, x + w / 2, baseline, {
    face,
    fill: isSlow ? pen.colors.failText : logColors(pen, arc.log).text,
    align: 'center',
    fitWidth: w - 8,
  });
}

/** A log gets its figures once all its hops have been drawn. A preview has none. */
function logWordings({ race }: RaceLayout, log: MysqlLog, drawn: readonly RaceArc[]) {
  const share = race.mysql?.logs?.[log];
  if (!share || drawn.length < share.hops) return [log];
  const { hops, tookUs } = share;
  const counted = `${log}: ${hops} hops`;
  const remark = log === 'binlog' ? 'off in this Aurora' : formatMillis(tookUs, 1);
  return [`${counted}, ${remark}`, counted, log];
}

/** Draws a bracket under the hops of each log that MySQL writes. */
export function drawLogBrackets(pen: Pen, layout: RaceLayout, arcs = layout.arcs): void {
  const { face } = layout;
  const y = (max(layout.arcs, bottom) ?? 0) + 14;
  for (const [log, hops] of groups(arcs, (arc) => arc.log)) {
    if (!log) continue;
    const [from, to] = [(hops[0]?.x ?? 0) + 2, (max(hops, right) ?? 0) - 2];
    const text = pen.fit(logWordings(layout, log, hops), face, to - from);
    if (!text) continue;
    const { stroke, text: fill } = logColors(pen, log);
    const bracket = [from, y - 6, from, y, to, y, to, y - 6];
    pen.poly(`${log} bracket`, 'edge', bracket, { stroke, width: 1.25 });
    pen.text(`${log} name`, text, (from + to) / 2, y + face.size + 4, {
      face,
      fill,
      align: 'center',
    });
  }
}

/** Marks the time of Aurora's commit with the segments that formed its write quorum. */
export function drawRaceQuorum(pen: Pen, { race, xAt, axisY, latencyPx }: RaceLayout): void {
  if (!race.aurora) return;
  const r = Math.max(12, Math.round(latencyPx / 3.4));
  const { waitedUs, quorumSlots } = race.aurora;
  drawQuorumBadge(pen, { x: xAt(waitedUs), y: axisY - r - 2 }, r, quorumSlots);
}

/** Draws a system's name and its latency, by default in the color of its arcs. */
export function drawRaceLatency(
  pen: Pen,
  { area, endX, latencyPx, face }: RaceLayout,
  system: ComparedSystem,
  text: string,
  fill = system === 'aurora' ? pen.colors.ackText : pen.colors.redoText,
): void {
  const [name, y] =
    system === 'aurora' ? ['Aurora', area.y + area.h * 0.2] : ['MySQL', area.y + area.h * 0.95];
  const w = pen.text(name, text, endX, y, { face: font(latencyPx, 700), fill, align: 'right' });
  const style = { face: font(face.size + 3, 600), align: 'right' } as const;
  pen.text(`${name}.name`, name, endX - w - (w && face.size), y, style);
}

/** Marks a system whose writes have stopped, with a dashed line from its last commit onward. */
export function drawRaceStop(pen: Pen, layout: RaceLayout, system: ComparedSystem): void {
  const { race, area, xAt, axisY } = layout;
  const y = axisY + (system === 'aurora' ? -8 : 8);
  const style = { stroke: pen.colors.fail, width: 3, dash: [8, 6] };
  pen.lines(`${system} stop`, 'edge', [xAt(race[system]?.waitedUs ?? 0), y, area.w, y], style);
  drawRaceLatency(pen, layout, system, 'stopped', pen.colors.failText);
}
