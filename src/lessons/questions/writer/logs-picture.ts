import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { sixLogsPicture } from '../../../graphics/scene/six-logs/six-logs.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionPicture } from '../question.ts';
import { recoveryLogsAt } from './recovery-progress.ts';

/** Returns a function that draws the segments' logs, or returns null outside a failover. */
export function createLogsRenderer(measure: MeasureText) {
  let cached: { readonly key: string; readonly picture: QuestionPicture } | null = null;
  return (
    moment: QuestionMoment,
    viewport: QuestionViewport,
    theme: Theme,
  ): QuestionPicture | null => {
    const logs = recoveryLogsAt(moment);
    if (!logs) return null;
    const { view } = moment;
    // Most events of a failover are heartbeats, which change nothing in the picture.
    const key = JSON.stringify([logs, view.zones, view.endpoint.writer, viewport, theme]);
    if (cached?.key === key) return cached.picture;
    const picture = sixLogsPicture(logs, viewport, theme, measure, (id) =>
      clickActionFor(view, id),
    );
    const boxes = Object.fromEntries(
      picture.hitTargets.map(({ id, x, y, w, h }) => [id, { x, y, w, h }]),
    );
    // The targets are named as in other questions, but not enlarged, because the rows would overlap.
    const hitTargets = powerHitTargets(view, boxes).map((each) => ({ ...each, ...boxes[each.id] }));
    cached = { key, picture: { ...picture, boxes, hitTargets, endsAboveCaption: true } };
    return cached.picture;
  };
}
