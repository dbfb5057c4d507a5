import { reconstructLatestPage } from '../../analysis/requests/row/latest-page.ts';
import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import type { GroupAppearance } from '../../graphics/scene/lesson-diagrams/volume-picture.ts';
import { createHoneycombRenderer } from '../../graphics/scene/lesson-diagrams/volume-picture.ts';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import { CURRENT_VOLUME_LIMIT } from '../../sim/aurora/settings/volume-limits.ts';
import { countFreePages } from '../../sim/database/pages/layout.ts';
import { rendererFor } from './diagram-renderer.ts';
import type { QuestionMoment, QuestionRenderer } from './question.ts';

/**
 * Returns the appearance of each protection group. A group is full if the space map on its first
 * page has no free pages.
 */
const groupAppearances = (moment: QuestionMoment): readonly GroupAppearance[] =>
  moment.inspect((world) => {
    const { view, run } = moment;
    const layout = run.scenario.config;
    return view.groups.map(({ id, firstPage }) => {
      const body = reconstructLatestPage(moment, world, firstPage)?.body;
      if (body?.kind === 'space' && countFreePages(layout, body.used) === 0) return 'full';
      // Highlight the most recently added group, which is the one being filled.
      return id >= layout.groups && id === view.groups.length - 1 ? 'written' : 'idle';
    });
  });

/** Creates a renderer for the whole volume, with the most recently written group in the middle. */
export const createVolumeRenderer = (measure: MeasureText): QuestionRenderer =>
  rendererFor(createHoneycombRenderer(measure), (moment) => ({
    view: moment.view,
    actionFor: (id) => clickActionFor(moment.view, id),
    focus: moment.group,
    appearances: groupAppearances(moment),
    maxGroups: CURRENT_VOLUME_LIMIT.groups,
  }));
