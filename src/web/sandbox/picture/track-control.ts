import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import type { Track } from '../../../app/sandbox/track/track.ts';
import { TrackFeed } from '../../../app/sandbox/track/track-feed.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { ClusterTarget, ClusterViewport } from '../../../graphics/scene/cluster/display.ts';
import { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { Picture, Viewport } from '../../../graphics/scene/drawing/picture.ts';
import {
  canTakeFoot,
  drawStepTrack,
  layOutTrack,
  type StepTrack,
  type TrackLayout,
} from '../../../graphics/scene/lesson-diagrams/step-track.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import {
  type AnyMoment,
  isReadMoment,
  writeOf,
} from '../../../lessons/captions/stepper/step-moment.ts';
import { holdsSpokenValue } from '../../frame/playback-controls.ts';
import { createSliderControl } from '../../picture/picture-slider.ts';

/** The stopwatch runs from when the client sent its statement, so it ends at the client's own time. */
function stopwatchOf(moment: AnyMoment, nowUs: number): Pick<StepTrack, 'origin' | 'elapsedUs'> {
  const sent = isReadMoment(moment) ? moment.request.select : writeOf(moment);
  return {
    origin: `the ${sent?.statement.kind.toUpperCase() ?? 'request'}`,
    elapsedUs: nowUs - (sent?.sinceUs ?? moment.request.steps[0]?.at.timeUs ?? nowUs),
  };
}

/** Draws the stepper's track below the cluster, and moves the run with its handle. */
export function createTrackControl(
  container: HTMLElement,
  { player, stepper, frames }: PlayerHandle,
  repaint: () => void,
) {
  const feed = new TrackFeed(player, frames, repaint);
  const modelMemo = createMemo<{ model: ClusterModel; takesFoot: boolean }>();
  const layoutMemo = createMemo<TrackLayout>();
  let shown: (Track & StepTrack) | null = null;

  function seek(share: number | undefined): void {
    if (!shown || share === undefined) return;
    // A distant moment takes several frames to reach, and the handle waits there.
    shown = { ...shown, share };
    stepper.loaded?.seek(shown.positionAt(share));
  }

  const slider = createSliderControl(container, {
    onInput: seek,
    onDrag: (): void => seek(slider.draggedValue()),
    holdsValue: (input) => holdsSpokenValue(input, player),
  });

  return {
    isDragged: (): boolean => slider.draggedValue() !== undefined,

    /** Call this before each paint. */
    update(isOffered: boolean): void {
      if (isOffered && stepper.isSeeking()) return;
      const follower = (isOffered && stepper.loaded?.follower()) || null;
      const [track, moment, at] = [feed.trackOf(follower), follower?.moment(), player.position()];
      shown =
        track && moment
          ? {
              ...track,
              ...stopwatchOf(moment, at.timeUs),
              share: slider.draggedValue() ?? track.shareOf(at),
            }
          : null;
      if (!shown) slider.show(undefined);
    },

    /** An exported picture cannot be dragged, so it keeps the plain stopwatch. */
    draw(
      whole: ClusterModel,
      viewport: ClusterViewport,
      { theme, measure, isExport }: Viewport,
      drawCluster: (model: ClusterModel, viewport: ClusterViewport) => Picture<ClusterTarget>,
    ): Picture<ClusterTarget> {
      if (!shown || isExport) return drawCluster(whole, viewport);
      const { model, takesFoot } = modelMemo([whole, viewport], () => ({
        model: { ...whole, elapsed: null },
        takesFoot: canTakeFoot(whole, viewport),
      }));
      const layout = layoutMemo([viewport, takesFoot], () => layOutTrack(viewport, takesFoot));
      const { scene, ...picture } = drawCluster(model, layout.above);
      const pen = new Pen(sceneColors(theme), measure);
      const drawn = drawStepTrack(pen, shown, layout);
      slider.show(drawn && { ...drawn, majorStops: shown.steps.map(({ share }) => share) });
      return { ...picture, scene: { ...scene, front: [...scene.front, ...pen.items] } };
    },
  };
}
