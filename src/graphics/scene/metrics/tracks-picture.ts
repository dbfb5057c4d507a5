/**
 * Renders the tracks of the Metrics view on a time axis that its host supplies. The tracks change
 * only with the run, and the readouts with every move of the pointer, so they are drawn separately.
 */
import type { Moment } from '../../../analysis/metrics/moment.ts';
import type { Tracks } from '../../../analysis/metrics/tracks.ts';
import { bottom } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Picture, Viewport } from '../drawing/picture.ts';
import { commitScaleOf, drawCommitTrack } from './commit-track.ts';
import { drawCopiesTrack } from './copies-track.ts';
import {
  type AxisMark,
  drawBands,
  drawMarks,
  drawTimes,
  lineAcross,
  TIMES_PX,
} from './crossings.ts';
import { drawLagTrack } from './lag-track.ts';
import { layOutTracks, type TracksAxis } from './layout.ts';
import { drawLanes } from './machine-lanes.ts';
import { drawReadouts } from './readouts.ts';

export interface TracksInput {
  readonly tracks: Tracks;
  readonly axis: TracksAxis;
  readonly marks: readonly AxisMark[];
}

export interface TracksFocus {
  /** The moment that the readouts describe. */
  readonly moment: Moment;
  /** True if that moment needs a line. The page draws the playhead, but not the cursor. */
  readonly hasLine: boolean;
  /** The selected transaction's commit. */
  readonly selected: { readonly timeUs: number; readonly waitUs: number } | null;
}

/** Returns a function that adds the readouts and the selection to the drawn tracks. */
export function renderTracks(
  { tracks, axis, marks }: TracksInput,
  viewport: Viewport,
): (focus: TracksFocus) => Picture {
  const layout = layOutTracks(viewport, axis, tracks.lanes.length, tracks.untilUs);
  const heightPx = viewport.isExport ? bottom(layout.lanes) + TIMES_PX : viewport.heightPx;
  const { ground, actors, scene } = createSceneLayers({ ...viewport, heightPx });
  drawBands(ground, tracks, layout);
  drawMarks(ground, marks, layout);
  if (viewport.isExport) drawTimes(ground, tracks, marks, layout);
  actors.withOwner('commit', 1, () => drawCommitTrack(actors, tracks, layout));
  actors.withOwner('copies', 1, () => drawCopiesTrack(actors, tracks, layout));
  actors.withOwner('lag', 1, () => drawLagTrack(actors, tracks, layout));
  actors.withOwner('lanes', 1, () => drawLanes(actors, tracks, layout));
  return ({ moment, hasLine, selected }) => {
    const { front: pen } = createSceneLayers(viewport);
    const { colors } = pen;
    drawReadouts(pen, tracks, moment, layout);
    if (hasLine) {
      const style = { stroke: colors.selected, width: 1, dash: [3, 3], cap: 'butt' } as const;
      pen.lines('cursor', 'ruler', lineAcross(layout, moment.timeUs), style);
    }
    if (selected) {
      const [x, y] = [layout.xOf(selected.timeUs), commitScaleOf(tracks, layout)(selected.waitUs)];
      pen.circle('selected', 'mark', x, y, 7, { stroke: colors.selected, width: 2 });
    }
    return {
      scene: { ...scene, front: pen.items },
      hitTargets: [],
      description: tracks.description,
    };
  };
}
