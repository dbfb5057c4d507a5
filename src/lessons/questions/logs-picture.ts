import type { SixLogs } from '../../analysis/history/recovery-logs-types.ts';
import type { MeasureText, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { QuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { sixLogsPicture } from '../../graphics/scene/six-logs/six-logs.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import type { QuestionMoment, QuestionPicture, QuestionRenderer } from './question.ts';

type LogsAt = (moment: QuestionMoment) => SixLogs | null;

/** Returns a function that draws the segments' logs, or returns null outside a failover. */
function createLogsRenderer(measure: MeasureText, logsAt: LogsAt) {
  let cached: { readonly key: string; readonly picture: QuestionPicture } | null = null;
  return (
    moment: QuestionMoment,
    viewport: QuestionViewport,
    theme: Theme,
  ): QuestionPicture | null => {
    const logs = logsAt(moment);
    if (!logs) return null;
    const { view } = moment;
    // Most events of a failover are heartbeats, which change nothing in the picture.
    const key = JSON.stringify([logs, view.zones, viewport, theme]);
    if (cached?.key === key) return cached.picture;
    const picture = sixLogsPicture(logs, { ...viewport, isBrief: true }, theme, measure, (id) =>
      clickActionFor(view, id),
    );
    const boxes = Object.fromEntries(
      picture.hitTargets.map(({ id, x, y, w, h }) => [id, { x, y, w, h }]),
    );
    const hitTargets = picture.hitTargets.map((each) => ({ ...each, isDeferred: true }));
    cached = { key, picture: { ...picture, boxes, hitTargets, endsAboveCaption: true } };
    return cached.picture;
  };
}

/** Returns a renderer that draws the logs whenever `logsAt` has any, and otherwise the cluster. */
export function withLogsDuringRecovery(
  measure: MeasureText,
  logsAt: LogsAt,
  drawCluster: QuestionRenderer,
): QuestionRenderer {
  const drawLogs = createLogsRenderer(measure, logsAt);
  let previous: Scene | null = null;
  return (moment, viewport, display) => {
    const picture =
      drawLogs(moment, viewport, display.theme) ?? drawCluster(moment, viewport, display);
    const { ground, actors } = picture.scene;
    const dirty = {
      ground: ground !== previous?.ground,
      actors: actors !== previous?.actors,
      front: true,
    };
    previous = picture.scene;
    return { ...picture, dirty };
  };
}
