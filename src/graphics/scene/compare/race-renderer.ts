import type { MeasureText } from '../drawing/display-list.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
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

interface RaceData {
  readonly race: Race;
  /** The simulated time at zero on the axis, or null to preview the steps without their times. */
  readonly startUs: number | null;
  readonly description: string;
}

export const formatRaceTime = (us: number): string => `${(us / 1_000).toFixed(1)} ms`;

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
    const time = formatRaceTime(clamp(nowUs, 0, waitedUs));
    // Without the sign, a system that is still waiting would seem to tie with one that has committed.
    if (nowUs < waitedUs) drawRaceLatency(pen, layout, system, `> ${time}`, pen.colors.muted);
    else drawRaceLatency(pen, layout, system, time);
  }
}

/** Creates a renderer that plays a race in simulated time. */
export const createRaceRenderer = (measure: MeasureText): DiagramRenderer<RaceData> =>
  createLayeredRenderer<RaceData, RaceLayout & Pick<RaceData, 'startUs'>>(measure, {
    layout: ({ race, startUs }, { widthPx, top, captionY }) => ({
      ...layoutRace(race, rect(0, top, widthPx, captionY - top - 24)),
      startUs,
    }),
    drawGround(pen, layout, { heightPx }) {
      drawRaceAxis(pen, layout, heightPx, layout.startUs !== null);
      if (layout.startUs === null) drawPreview(pen, layout);
    },
    drawSettled(pen, layout, { shownUs }) {
      if (layout.startUs !== null) drawFinishedSteps(pen, layout, shownUs - layout.startUs);
    },
    drawFront(pen, layout, { startUs }, { shownUs }) {
      if (startUs !== null) drawProgress(pen, layout, shownUs - startUs);
    },
    describe: ({ description }) => description,
  });
