import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import { createLogScale } from '../../analysis/cluster/log-scale.ts';
import type { ClusterModel } from '../../analysis/cluster/model.ts';
import type { ClusterOptions, ClusterSource } from '../../analysis/cluster/options.ts';
import { deepEqual } from '../../base/json-values.ts';
import { createMemo } from '../../base/memoize.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterViewport } from '../../graphics/scene/cluster/display.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import type { QuestionMoment, QuestionRenderer } from './question.ts';

/**
 * What a question chooses for one moment: the picture's options, and optionally another protection
 * group, write or page read to follow than the latest.
 */
export type ClusterChoice = ClusterOptions &
  Partial<Pick<ClusterSource, 'group' | 'write' | 'page' | 'select'>>;

/** Returns the question's own labels as sentences. The picture itself describes the lines on an axis. */
function describeLabels(
  { zones, log }: ClusterModel,
  { notes, markers = [] }: ClusterOptions,
): string {
  const noted = zones
    .flatMap(({ instances, nodes }) => [...instances, ...nodes])
    .filter(({ id, note }) => note === notes?.[id])
    .flatMap(({ id, note }) => note?.wordings.slice(0, 1).map((text) => `${id}: ${text}`) ?? []);
  const marked = log.hasAxis ? [] : markers.flatMap(({ wordings }) => wordings.slice(0, 1));
  return [...noted, ...marked].map((label) => ` ${label}.`).join('');
}

/**
 * Creates a renderer that draws the cluster as `choose` asks. A machine that the reader has opened
 * takes the place of the question's own.
 */
export function createQuestionRenderer(
  measure: MeasureText,
  choose: (moment: QuestionMoment) => ClusterChoice = () => ({}),
): QuestionRenderer {
  const render = createClusterRenderer(measure);
  const logScale = createLogScale();
  let shown: {
    moment: QuestionMoment;
    lsnsPerColumn: number;
    subject: ClusterOptions['subject'];
    model: ClusterModel;
    labels: string;
  } | null = null;
  const viewportMemo = createMemo<ClusterViewport>();
  return (moment, outer, display) => {
    const lsnsPerColumn = logScale(moment.view, display.rateUs, display.isPlaying);
    const { subject } = display;
    if (
      shown?.moment !== moment ||
      !deepEqual(shown.subject, subject) ||
      shown.lsnsPerColumn !== lsnsPerColumn
    ) {
      const {
        group = moment.group,
        write = moment.write,
        page = moment.page,
        select = null,
        ...chosen
      } = choose(moment);
      const opened = moment.opened === undefined ? (chosen.opened ?? null) : moment.opened;
      const model = deriveClusterModel(
        { ...moment, group, write, page, select },
        { lsnsPerColumn, showsSpares: true, ...chosen, opened, subject: subject ?? chosen.subject },
      );
      shown = { moment, subject, lsnsPerColumn, model, labels: describeLabels(model, chosen) };
    }
    const viewport = viewportMemo([outer], () =>
      clusterViewportIn(outer, outer.top, outer.bottomY),
    );
    const { description, ...picture } = render(shown.model, viewport, display);
    const labeled = `${description}${shown.labels}`;
    // An opened group leaves out a subject that lies elsewhere, and no other label must stand in for it.
    const isLeftOut = subject && !shown.model.subject;
    return {
      ...picture,
      ...(isLeftOut && { subject: { parts: new Map(), label: null } }),
      description: labeled,
    };
  };
}
