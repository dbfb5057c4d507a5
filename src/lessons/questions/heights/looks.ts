import type { MeasureText } from '../../../graphics/scene/drawing/display.ts';
import { spellCount } from '../../../text/format.ts';
import { createSegmentRenderer } from '../copy/copy-picture.ts';
import { clusterCaption, sandboxQuestion } from '../own/own.ts';
import type { DrawMoment, Moment, Question, QuestionCaption } from '../question.ts';
import { volumePicture } from '../volume-picture.ts';
import { groupOf, type Height } from './height.ts';

export { closer, farther, heightOf } from './height.ts';

const BACK = { label: 'Back to the question', returns: true } as const;

function zoomCaption(height: Height, moment: Moment): QuestionCaption {
  const { view } = moment;
  const segment = view.groups
    .flatMap((group) => group.segments)
    .find((each) => 'segment' in height && each.id === height.segment);
  const host = segment?.host ?? '';
  switch (height.is) {
    case 'volume':
      return {
        headline: `This volume has ${spellCount(view.groups.length, 'protection group')}.`,
        why: 'A protection group keeps six copies of 10 GB of the volume.',
      };
    case 'group':
      return clusterCaption(
        inGroup(height.group, moment),
        'Zoom in on a node to see its segment, or use its power icon to kill it.',
      );
    case 'copy':
      return {
        headline: `${host}’s segment holds a redo log and the pages built from it.`,
        why: `It has every redo record of its protection group up to LSN ${segment?.scl ?? 0}, which is its SCL.`,
      };
    case 'page':
      return {
        headline: `This is page ${height.page} on ${host}.`,
        why: 'Amber marks redo records that are newer than the page on disk.',
      };
  }
}

/** The same moment, looked at for another group. */
const inGroup = (id: number, moment: Moment): Moment => {
  const group = groupOf(moment, id);
  return group === moment.group ? moment : { ...moment, group };
};

function drawn(height: Height, measure: MeasureText): DrawMoment {
  switch (height.is) {
    case 'volume':
      return volumePicture(measure);
    case 'group': {
      const draw = sandboxQuestion.picture(measure);
      let cached: { readonly moment: Moment; readonly looked: Moment } | null = null;
      return (moment, viewport, display) => {
        if (cached?.moment !== moment) cached = { moment, looked: inGroup(height.group, moment) };
        return draw(cached.looked, viewport, display);
      };
    }
    case 'copy':
      return createSegmentRenderer(measure, () => ({ segment: height.segment, page: null }));
    case 'page':
      return createSegmentRenderer(measure, () => ({ segment: height.segment, page: height.page }));
  }
}

/** Any run, looked at from some height. */
export const questionForZoomLevel = (height: Height): Question => ({
  opening: () => null,
  caption: (moment) => {
    const { headline, why } = zoomCaption(height, moment);
    return { headline, why, action: BACK };
  },
  picture: (measure) => drawn(height, measure),
});
