import { reconstructLatestPage } from '../../analysis/requests/row/latest-page.ts';
import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import type { GroupAppearance } from '../../graphics/scene/lesson-diagrams/volume-picture.ts';
import {
  createHoneycombRenderer,
  type VolumeData,
} from '../../graphics/scene/lesson-diagrams/volume-picture.ts';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import {
  VOLUME_SIZE_LIMITS,
  type VolumeSizeLimit,
} from '../../sim/aurora/settings/volume-limits.ts';
import { countFreePages } from '../../sim/database/pages/layout.ts';
import { rendererFor } from './diagram-renderer.ts';
import type { QuestionMoment, QuestionRenderer } from './question.ts';

const latestLimit = VOLUME_SIZE_LIMITS.at(-1);
if (!latestLimit) throw new Error('there is no published volume limit');

/** The latest published volume size limit. */
export const CURRENT_VOLUME_LIMIT: VolumeSizeLimit = latestLimit;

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

/**
 * Creates a renderer for the whole volume. Unless `choose` says otherwise, the most recently written
 * protection group is in the middle, and no pages are drawn.
 */
export const createVolumeRenderer = (
  measure: MeasureText,
  choose: (moment: QuestionMoment) => Partial<VolumeData> = () => ({}),
): QuestionRenderer =>
  rendererFor(createHoneycombRenderer(measure), (moment) => ({
    view: moment.view,
    actionFor: (id) => clickActionFor(moment.view, id),
    focus: moment.group,
    pages: null,
    appearances: groupAppearances(moment),
    // The empty places would show how the volume grows.
    maxGroups: moment.isPredicting ? null : CURRENT_VOLUME_LIMIT.groups,
    ...choose(moment),
  }));
