/**
 * Renders a run as a space-time (Lamport) diagram. Time runs to the right, each instance or segment
 * has a horizontal lane, and each message is a slanted line between two lanes. Local events, such
 * as disk writes, are marks on a lane. One commit, the followed write, is drawn in color. Marks
 * outside the causal cone of that commit or of the selection (everything that could have affected
 * it) are dimmed. The diagram shows either the latest messages, or an entry's excerpt.
 *
 * `spacetime-layout.ts` computes a `SpacetimeLayout` from the message history, using `lanes.ts`
 * and `framing.ts`. The other files draw, hit-test or describe that layout.
 */
import type { MessageRecord } from '../../../analysis/spacetime/messages/message-history.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Picture, Viewport } from '../drawing/picture.ts';
import { drawLaneCursor } from './cursor.ts';
import { createDiagramCache, type DiagramCache } from './diagram-cache.ts';
import { drawDelayedReads, quorumBadgeBoxes } from './draw-write.ts';
import { drawEventMarks, type StreakPill } from './event-marks.ts';
import { drawExpandedPill, hitTestPills } from './expanded-pill.ts';
import { drawLaneBackground, drawLaneNames, drawTimeAxis } from './frame.ts';
import { hitTestDiagram, laneHitTargets } from './hit-test.ts';
import {
  drawHeading,
  drawStops,
  headingHeightPx,
  noteLabels,
  recapLines,
} from './labels/excerpt-labels.ts';
import { markLabels } from './labels/mark-labels.ts';
import { drawLaneLabels } from './labels/place-labels.ts';
import { writeLabels } from './labels/write-labels.ts';
import { drawMarkedStatement, drawMessageLines } from './message-lines.ts';
import { planSpacetimeLayout } from './spacetime-layout.ts';
import type { SpacetimeDisplayOptions, SpacetimeLayout } from './spacetime-types.ts';
import { drawWriteLayers, settledWriteSprites } from './write-layers.ts';
import { spacetimeCaption } from './write-text.ts';

export interface SpacetimeDiagram extends Picture {
  readonly layout: SpacetimeLayout;
  readonly pills: readonly StreakPill[];
  readonly description: string;
}

/**
 * Lays out and draws the diagram, and returns it with its caption and hit test. An animation passes
 * the same `frameCache` on every frame. Without one, the scene has no sprites, as an export needs.
 */
export function renderSpacetimeDiagram(
  view: ClusterView,
  history: MessageRecord,
  options: SpacetimeDisplayOptions,
  viewport: Viewport,
  frameCache?: DiagramCache,
): SpacetimeDiagram {
  const cache = frameCache ?? createDiagramCache();
  const layout = planSpacetimeLayout(view, history, options, viewport, cache);
  const { ground, actors, front, scene } = createSceneLayers(viewport);
  const write =
    (frameCache && settledWriteSprites(actors, layout, cache)) ?? drawWriteLayers(actors, layout);
  drawLaneBackground(ground, layout);
  actors.items.push(...write.areas);
  drawDelayedReads(actors, layout);
  drawMessageLines(actors, layout);
  const pills = drawEventMarks(actors, layout);
  actors.items.push(...write.marks);
  drawStops(actors, layout);
  const labels = [noteLabels, writeLabels, markLabels].flatMap((of) => of(actors.colors, layout));
  drawLaneLabels(actors, layout, labels, [
    ...pills.map(({ box }) => box),
    ...quorumBadgeBoxes(layout),
  ]);
  drawTimeAxis(actors, layout);
  drawMarkedStatement(actors, layout);
  drawExpandedPill(actors, layout, pills);
  drawLaneCursor(actors, layout);
  const { lanes, cone } = layout;
  const recap = recapLines(options).map(([text]) => text);
  const laneNames = cache.laneNames([recap.join(), lanes, cone, options.selected, viewport], () => {
    drawLaneNames(front, layout);
    drawHeading(front, layout);
    return front.items;
  });
  const topPx = headingHeightPx(options, layout.narrow);
  const scrollArea = rect(
    layout.leftPx - 1,
    topPx,
    viewport.widthPx,
    viewport.heightPx + 1 - topPx,
  );
  const hitTest = (px: number, py: number) =>
    hitTestPills(layout, pills, px, py) ?? hitTestDiagram(layout, px, py);
  return {
    scene: { ...scene, front: laneNames, ...(!options.excerpt && { scrollArea }) },
    layout,
    pills,
    description: [spacetimeCaption(layout), ...recap].join(' '),
    hitTargets: cache.hitTargets([lanes, viewport], () => laneHitTargets(layout)),
    hitTest,
  };
}
