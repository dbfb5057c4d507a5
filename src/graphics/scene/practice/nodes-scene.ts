import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Scene } from '../drawing/display-list.ts';
import type { Viewport } from '../drawing/picture.ts';
import type { AckTally, LandingDisplayOptions } from '../landing/landing-moment.ts';
import { createLandingScene } from '../landing/landing-scene.ts';
import { createQuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import { layoutSixNodes } from '../lesson-diagrams/six-node-layout.ts';

/** Draws the first screen's six nodes, with the given count in the hexagon and no verdict on the quorum. */
export function nodesScene(
  view: ClusterView,
  tally: AckTally,
  time: Omit<LandingDisplayOptions, 'theme'>,
  { widthPx, heightPx, theme, measure }: Viewport,
): Scene {
  const [group] = view.groups;
  if (!group) throw new Error('the volume has no protection group');
  // This canvas has no header above the picture, so the client moves up to its top.
  const layout = layoutSixNodes(createQuestionViewport(widthPx, heightPx, 'beside'), 24);
  const moment = {
    view: { ...view, flights: view.flights.filter(({ kind }) => kind !== 'gossip') },
    group,
    tally,
    needed: tally.needed,
    write: null,
    page: null,
    isStalled: false,
    selectedLsn: null,
  };
  const { scene } = createLandingScene(measure).frame(moment, layout, { ...time, theme });
  // Nothing can be killed here, so the power icons would mislead.
  return { ...scene, actors: scene.actors.filter(({ id }) => !id.endsWith('power')) };
}
