/**
 * Lets the user zoom any question's run through four levels: volume, protection group, segment and
 * page. Each level is presented as a `Question` with its own caption and renderer, but without a
 * run of its own. `zoom-level.ts` defines the levels and how to move between them.
 */
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { spellCount } from '../../../text/format.ts';
import { clusterCaption, sandboxQuestion } from '../own/own.ts';
import type { Question, QuestionCaption, QuestionMoment, QuestionRenderer } from '../question.ts';
import { createSegmentRenderer } from '../segment/segment-picture.ts';
import { createVolumeRenderer } from '../volume-picture.ts';
import { groupByIdOrCurrent, type ZoomLevel } from './zoom-level.ts';

export { initialZoomLevel, parseZoomLevel, zoomLevelAbove, zoomLevelBelow } from './zoom-level.ts';

const RESET_ZOOM_ACTION = { label: 'Back to the question', resetsZoom: true } as const;

function zoomCaption(level: ZoomLevel, moment: QuestionMoment): QuestionCaption {
  const { view } = moment;
  const segment = view.groups
    .flatMap((group) => group.segments)
    .find((each) => 'segment' in level && each.id === level.segment);
  const host = segment?.host ?? '';
  switch (level.kind) {
    case 'volume':
      return {
        headline: `This volume has ${spellCount(view.groups.length, 'protection group')}.`,
        detail: 'A protection group keeps six copies of 10 GB of the volume.',
      };
    case 'group':
      return clusterCaption(
        withGroup(level.group, moment),
        'Zoom in on a node to see its segment, or use its power icon to kill it.',
      );
    case 'segment':
      return {
        headline: `${host}’s segment holds a redo log and the pages built from it.`,
        detail: `It has every redo record of its protection group up to LSN ${segment?.scl ?? 0}, which is its SCL.`,
      };
    case 'page':
      return {
        headline: `This is page ${level.page} on ${host}.`,
        detail: 'Amber marks redo records that are newer than the page on disk.',
      };
  }
}

/** Returns the same moment with the given protection group as its current group. */
const withGroup = (id: number, moment: QuestionMoment): QuestionMoment => {
  const group = groupByIdOrCurrent(moment, id);
  return group === moment.group ? moment : { ...moment, group };
};

function createZoomRenderer(level: ZoomLevel, measure: MeasureText): QuestionRenderer {
  switch (level.kind) {
    case 'volume':
      return createVolumeRenderer(measure);
    case 'group': {
      const draw = sandboxQuestion.createRenderer(measure);
      let cached: { readonly moment: QuestionMoment; readonly focused: QuestionMoment } | null =
        null;
      return (moment, viewport, display) => {
        if (cached?.moment !== moment) cached = { moment, focused: withGroup(level.group, moment) };
        return draw(cached.focused, viewport, display);
      };
    }
    case 'segment':
      return createSegmentRenderer(measure, () => ({ segment: level.segment, page: null }));
    case 'page':
      return createSegmentRenderer(measure, () => ({ segment: level.segment, page: level.page }));
  }
}

/** Returns a question that shows the current run at the given zoom level. */
export const questionForZoomLevel = (level: ZoomLevel): Question => ({
  opening: () => null,
  caption: (moment) => {
    const { headline, detail } = zoomCaption(level, moment);
    return { headline, detail, action: RESET_ZOOM_ACTION };
  },
  createRenderer: (measure) => createZoomRenderer(level, measure),
});
