/**
 * Lets the user zoom out of any question's run to its volume, and back in on one protection group.
 * Each level is presented as a `Question` with its own caption and renderer, but without a run of
 * its own.
 */

import { hasTiles, openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Caption } from '../../../text/caption.ts';
import { spellCount } from '../../../text/format.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { clusterCaption, clusterStatusCaption } from '../../kit/status-caption.ts';
import { createVolumeRenderer } from '../../kit/volume-picture.ts';
import type { ZoomLevel } from './zoom-level.ts';

const RESET_ZOOM_ACTIONS = {
  question: { label: 'Back to the question', resetsZoom: true },
  cluster: { label: 'Back to the cluster', resetsZoom: true },
} as const;

const groupByIdOrCurrent = ({ view, group }: QuestionMoment, id: GroupId): GroupView =>
  view.groups.find((each) => each.id === id) ?? group;

const volumeCaption = ({ view }: QuestionMoment): Caption => ({
  id: 'zoom.volume',
  headline: `This volume has ${spellCount(view.groups.length, 'protection group')}.`,
  detail: 'A protection group keeps six copies of 10 GB of the volume.',
  claim: { groups: view.groups.length },
});

/** Describes the opened storage node, unless the cluster's status matters more. */
function groupCaption(moment: QuestionMoment): Caption {
  const { opened, group } = moment;
  const segment = group.segments.find(({ host }) => host === opened?.id);
  if (!segment || clusterStatusCaption(moment))
    return clusterCaption(
      moment,
      'Zoom in on a machine to look inside, or use its power icon to kill it.',
    );
  const { host, kind, scl } = segment;
  const detail = `Its segment has every redo record of its protection group up to LSN ${scl}, which is its SCL.`;
  const claim = { logReaches: { node: host, lsn: scl } };
  if (kind !== 'full')
    return { id: 'zoom.tail', headline: `${host} holds a redo log, but no pages.`, detail, claim };
  const page = opened?.page ?? -1;
  return page >= group.firstPage && page <= group.lastPage
    ? { id: 'zoom.page', headline: `This is page ${page} on ${host}.`, detail, claim }
    : {
        id: 'zoom.node',
        headline: `${host} holds a redo log and the pages built from it.`,
        detail,
        claim,
      };
}

/** Returns a question that shows the current run at the given zoom level. */
export const questionForZoomLevel = (
  level: ZoomLevel,
  origin: keyof typeof RESET_ZOOM_ACTIONS = 'question',
): Question => ({
  opening: () => null,
  caption: (moment) => {
    const { id, headline, detail, claim, subject } =
      level.kind === 'volume'
        ? volumeCaption(moment)
        : groupCaption({ ...moment, group: groupByIdOrCurrent(moment, level.group) });
    return { id, headline, detail, claim, subject, action: RESET_ZOOM_ACTIONS[origin] };
  },
  createRenderer: (measure) =>
    level.kind === 'volume'
      ? createVolumeRenderer(measure)
      : createQuestionRenderer(measure, (moment) => ({
          group: groupByIdOrCurrent(moment, level.group),
          ...(hasTiles(moment.run.scenario.config) && {
            opened: openGroup(level.group),
            pickedGroup: level.group,
          }),
        })),
});
