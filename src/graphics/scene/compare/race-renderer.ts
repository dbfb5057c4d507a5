import { formatMillis } from '../../../text/time.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom, clamp, rect, unionOf } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
import type { QuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import type { Race, RaceLayout } from './race.ts';
import {
  arcPoints,
  COMPARED_SYSTEMS,
  drawArcLabel,
  drawLogBrackets,
  drawRaceArc,
  drawRaceAxis,
  drawRaceLatency,
  drawRaceQuorum,
  layoutRace,
} from './race.ts';
import { diskTargets, drawDisks, layoutDisks, type RaceDisk } from './race-disks.ts';

interface RaceData {
  readonly race: Race;
  /** The simulated time at zero on the axis, or null to preview the steps without their times. */
  readonly startUs: number | null;
  readonly disks: readonly RaceDisk[];
  /** Set if a click on a disk changes its speed. `reason` says why it cannot do so now. */
  readonly controls: { readonly reason: string | null } | undefined;
  readonly description: string;
}

function drawPreview(pen: Pen, layout: RaceLayout): void {
  for (const arc of layout.arcs)
    pen.withOwner(arc.id, 1, () => {
      const stroke = arc.system === 'aurora' ? pen.colors.ackStroke : pen.colors.redoStroke;
      pen.poly('preview', 'edge', arcPoints(arc), { stroke, width: 1.75, dash: [2, 6] });
      drawArcLabel(pen, layout, arc);
    });
  drawLogBrackets(pen, layout);
  for (const system of COMPARED_SYSTEMS) drawRaceLatency(pen, layout, system, '');
}

function drawSource(pen: Pen, { area, endX, face }: RaceLayout): void {
  const style = { face: font(face.size - 1), align: 'right' } as const;
  const y = area.y + area.h * 0.2 + face.size + area.h / 30;
  pen.text('source', 'wait for storage, simulated', endX, y, style);
}

function drawFinishedSteps(pen: Pen, layout: RaceLayout, nowUs: number): void {
  const finished = layout.arcs.filter(({ toUs }) => toUs <= nowUs);
  for (const arc of finished) drawRaceArc(pen, layout, arc);
  drawLogBrackets(pen, layout, finished);
}

function drawProgress(pen: Pen, layout: RaceLayout, nowUs: number): void {
  for (const arc of layout.arcs)
    if (arc.fromUs <= nowUs && nowUs < arc.toUs) drawRaceArc(pen, layout, arc, nowUs);
  if (nowUs >= (layout.race.aurora?.waitedUs ?? 0)) drawRaceQuorum(pen, layout);
  for (const system of COMPARED_SYSTEMS) {
    const waitedUs = layout.race[system]?.waitedUs ?? 0;
    const time = formatMillis(clamp(nowUs, 0, waitedUs), 1);
    // Without the sign, a system that is still waiting would seem to tie with one that has committed.
    if (nowUs < waitedUs) drawRaceLatency(pen, layout, system, `> ${time}`, pen.colors.muted);
    else drawRaceLatency(pen, layout, system, time);
  }
}

function layoutPicture(
  { race, startUs, disks, controls }: RaceData,
  { widthPx, top, bottomY }: QuestionViewport,
) {
  const rowPx = clamp(Math.min((bottomY - top) / 10, widthPx / 12), 44, 72);
  const padPx = (rowPx - 44) / 2;
  const rowAt = (y: number) => rect(widthPx * 0.04, y, widthPx * 0.92, rowPx);
  const area = rect(0, top + rowPx + padPx, widthPx, bottomY - top - 2 * (rowPx + padPx));
  const rows = [
    layoutDisks('aurora', disks, rowAt(top + padPx)),
    layoutDisks('mysql', disks, rowAt(bottom(area))),
  ] as const;
  return { ...layoutRace(race, area), startUs, rows, hasControls: controls !== undefined };
}

/** The height of the brackets and names of MySQL's logs. */
const BRACKETS_PX = 36;
const withBrackets = (box: Rect): Rect => ({ ...box, h: box.h + BRACKETS_PX });

/**
 * Creates a renderer that plays a race in simulated time. Its boxes are Aurora's `trips`, MySQL's
 * `hops`, and each of Aurora's disks, such as `disk B1`.
 */
export const createRaceRenderer = (measure: MeasureText): DiagramRenderer<RaceData> =>
  createLayeredRenderer<RaceData, ReturnType<typeof layoutPicture>>(measure, {
    layout: layoutPicture,
    hitTargets: ({ rows }, { controls }) =>
      controls ? rows.flatMap((row) => diskTargets(row, controls.reason)) : [],
    boxes: ({ arcs, rows }) => ({
      trips: unionOf(arcs.filter(({ system, kind }) => system === 'aurora' && kind !== 'late')),
      hops: withBrackets(unionOf(arcs.filter(({ system }) => system === 'mysql'))),
      ...Object.fromEntries(rows[0].disks.map(({ id, box }) => [`disk ${id}`, box])),
    }),
    drawGround(pen, layout) {
      drawRaceAxis(pen, layout, layout.startUs !== null, layout.rows[0].area.x);
      for (const row of layout.rows) drawDisks(pen, row, layout.hasControls);
      if (layout.startUs === null) drawPreview(pen, layout);
      else drawSource(pen, layout);
    },
    drawSettled(pen, layout, { shownUs }) {
      if (layout.startUs !== null) drawFinishedSteps(pen, layout, shownUs - layout.startUs);
    },
    drawFront(pen, layout, { startUs }, { shownUs }) {
      if (startUs !== null) drawProgress(pen, layout, shownUs - startUs);
    },
    describe: ({ description }) => description,
  });
