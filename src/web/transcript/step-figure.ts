import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { ColorScheme } from '../../graphics/scene/theme/tokens.ts';
import { playedStepPicture, stepPicture } from '../../lessons/adapters/chapter/step-picture.ts';
import { FIGURE_WIDTH_PX, type FigurePicture } from './figure.ts';
import { estimateTextWidth } from './font-metrics.ts';
import type { RecordedStep } from './recorder.ts';

const HEIGHT_PX = { cluster: 400, opened: 600 };

/** Draws the end of a chapter's step. A comparison with MySQL shows Aurora's cluster. */
export function drawStep(
  { step, start, view, recorder }: RecordedStep,
  theme: ColorScheme,
): FigurePicture {
  const source = recorder.clusterSource(view, 0);
  const choice = playedStepPicture(step, source, start.at.timeUs);
  const model = deriveClusterModel(
    { ...source, ...choice },
    { showsSpares: true, ...choice, subject: step.outcome.subject },
  );
  const heightPx = HEIGHT_PX[stepPicture(step, view).opened ? 'opened' : 'cluster'];
  const viewport = clusterViewportIn({ widthPx: FIGURE_WIDTH_PX, heightPx, isReadOnly: true });
  // The rate matters only while a picture plays.
  const display = { theme, shownUs: view.timeUs, rateUs: 1, reducedMotion: false };
  return createClusterRenderer(estimateTextWidth)(model, viewport, display);
}
