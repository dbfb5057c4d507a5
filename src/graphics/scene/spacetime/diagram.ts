import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { rect } from '../drawing/geometry.ts';
import type { Picture, Viewport } from '../drawing/picture.ts';
import { createSceneLayers } from '../drawing/sheets.ts';
import { drawLaneCursor } from './cursor.ts';
import { drawLaneFrame, drawLaneNames, drawTimes } from './frame.ts';
import { hitTestDiagram, laneHitTargets } from './hit.ts';
import { drawMarkLabels } from './labels.ts';
import { drawMessages } from './lines.ts';
import { drawLaneMarks, type Pill } from './marks.ts';
import { drawOpened, pillAt } from './opened.ts';
import { spacetimePlan } from './plan.ts';
import { drawHeldReads, drawSails, drawWrite } from './sails.ts';
import type { SpacetimeDisplayOptions, SpacetimeHistory, SpacetimePlan } from './seen.ts';
import { spacetimeCaption } from './write-words.ts';

export interface Diagram extends Picture {
  readonly plan: SpacetimePlan;
  readonly pills: readonly Pill[];
  readonly description: string;
}

/** A run as a space-time diagram: who down, when across, every message a slanted line. */
export function diagramOf(
  view: ClusterView,
  history: SpacetimeHistory,
  options: SpacetimeDisplayOptions,
  viewport: Viewport,
): Diagram {
  const plan = spacetimePlan(view, history, options, viewport);
  const { ground, actors, front, scene } = createSceneLayers(viewport);
  drawLaneFrame(ground, plan);
  drawSails(actors, plan);
  drawHeldReads(actors, plan);
  drawMessages(actors, plan);
  const pills = drawLaneMarks(actors, plan);
  drawWrite(actors, plan);
  drawMarkLabels(
    actors,
    plan,
    pills.map(({ box }) => box),
  );
  drawTimes(actors, plan);
  drawOpened(actors, plan, pills);
  drawLaneCursor(actors, plan);
  drawLaneNames(front, plan);
  const scrolls = rect(plan.leftPx - 1, 0, viewport.widthPx, viewport.heightPx + 1);
  const at = (px: number, py: number) =>
    pillAt(plan, pills, px, py) ?? hitTestDiagram(plan, px, py);
  return {
    scene: { ...scene, scrolls },
    plan,
    pills,
    description: spacetimeCaption(plan),
    hitTargets: laneHitTargets(plan),
    at,
  };
}
