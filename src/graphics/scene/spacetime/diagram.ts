/**
 * Renders a run as a space-time (Lamport) diagram. Time runs to the right, each instance or segment
 * has a horizontal lane, and each message is a slanted line between two lanes. Local events, such
 * as disk writes, are marks on a lane. One commit, the followed write, is drawn in color. Marks
 * outside the causal cone of that commit or of the selection (everything that could have affected
 * it) are dimmed.
 *
 * `spacetime-layout.ts` computes a `SpacetimeLayout` from the message history, using `lanes.ts`,
 * `time-axis.ts` and `followed-write.ts`. The other files draw, hit-test or describe that layout.
 */
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Picture, Viewport } from '../drawing/picture.ts';
import { drawLaneCursor } from './cursor.ts';
import { drawDelayedReads, drawFollowedWrite, drawRoundTripAreas } from './draw-write.ts';
import { drawEventMarks, type StreakPill } from './event-marks.ts';
import { drawExpandedPill, hitTestPills } from './expanded-pill.ts';
import { drawLaneBackground, drawLaneNames, drawTimeAxis } from './frame.ts';
import { hitTestDiagram, laneHitTargets } from './hit-test.ts';
import { drawMarkLabels } from './labels.ts';
import { drawMessageLines } from './message-lines.ts';
import { planSpacetimeLayout } from './spacetime-layout.ts';
import type {
  SpacetimeDisplayOptions,
  SpacetimeHistory,
  SpacetimeLayout,
} from './spacetime-types.ts';
import { spacetimeCaption } from './write-text.ts';

export interface SpacetimeDiagram extends Picture {
  readonly layout: SpacetimeLayout;
  readonly pills: readonly StreakPill[];
  readonly description: string;
}

/** Lays out and draws the diagram, and returns it with its caption and hit test. */
export function renderSpacetimeDiagram(
  view: ClusterView,
  history: SpacetimeHistory,
  options: SpacetimeDisplayOptions,
  viewport: Viewport,
): SpacetimeDiagram {
  const layout = planSpacetimeLayout(view, history, options, viewport);
  const { ground, actors, front, scene } = createSceneLayers(viewport);
  drawLaneBackground(ground, layout);
  drawRoundTripAreas(actors, layout);
  drawDelayedReads(actors, layout);
  drawMessageLines(actors, layout);
  const pills = drawEventMarks(actors, layout);
  drawFollowedWrite(actors, layout);
  drawMarkLabels(
    actors,
    layout,
    pills.map(({ box }) => box),
  );
  drawTimeAxis(actors, layout);
  drawExpandedPill(actors, layout, pills);
  drawLaneCursor(actors, layout);
  drawLaneNames(front, layout);
  const scrollArea = rect(layout.leftPx - 1, 0, viewport.widthPx, viewport.heightPx + 1);
  const hitTest = (px: number, py: number) =>
    hitTestPills(layout, pills, px, py) ?? hitTestDiagram(layout, px, py);
  return {
    scene: { ...scene, scrollArea },
    layout,
    pills,
    description: spacetimeCaption(layout),
    hitTargets: laneHitTargets(layout),
    hitTest,
  };
}
