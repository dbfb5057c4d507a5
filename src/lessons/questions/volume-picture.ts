import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import {
  drawVolumeCapacity,
  drawVolumeGroups,
  type GroupAppearance,
  layoutVolumeDiagram,
  type VolumeDiagramLayout,
  volumeBoxes,
} from '../../graphics/scene/lesson-diagrams/volume.ts';
import {
  VOLUME_SIZE_LIMITS,
  type VolumeSizeLimit,
} from '../../sim/aurora/settings/volume-limits.ts';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import { countFreePages } from '../../sim/database/pages/layout.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import { groupHitTargets } from './group-hit-targets.ts';
import { reconstructLatestPage } from './latest-page.ts';
import { createLayeredRenderer } from './layered-renderer.ts';
import { powerHitTargets } from './power-hit-targets.ts';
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
      return id >= layout.groups && id === view.groups.length - 1 ? 'redo' : 'idle';
    });
  });

/** The sectors of a smaller hexagon are too small to click. */
const MIN_CLICKABLE_RADIUS_PX = 36;

/**
 * Returns the hit targets of the protection groups and storage nodes. The nodes come last, so that
 * they lie on top of their group's target.
 */
function volumeHitTargets(
  volume: VolumeDiagramLayout,
  { view }: QuestionMoment,
): readonly HitTarget[] {
  const boxes = volumeBoxes(volume, view);
  const hasNodes = volume.focus.hexagon.r >= MIN_CLICKABLE_RADIUS_PX;
  return [...groupHitTargets(boxes), ...(hasNodes ? powerHitTargets(view, boxes) : [])];
}

/**
 * Creates a renderer for the whole volume. The protection group that `focusGroupOf` picks is drawn
 * in the middle, surrounded by the other groups.
 */
export const createVolumeRenderer = (
  measure: MeasureText,
  focusGroupOf: (moment: QuestionMoment) => GroupView = ({ group }) => group,
): QuestionRenderer =>
  createLayeredRenderer<VolumeDiagramLayout & { readonly isPredicting: boolean }>(measure, {
    layout: (moment, viewport) => ({
      ...layoutVolumeDiagram(moment.view, focusGroupOf(moment), viewport),
      isPredicting: moment.isPredicting === true,
    }),
    // The empty places would show how the volume grows.
    drawGround: (pen, volume) => {
      if (!volume.isPredicting) drawVolumeCapacity(pen, volume);
    },
    drawActors: (pen, volume, moment) =>
      drawVolumeGroups(pen, volume, moment.view, groupAppearances(moment)),
    drawFront: () => {},
    boxes: (volume, { view }) => volumeBoxes(volume, view),
    hitTargets: volumeHitTargets,
    describe: ({ view, isPredicting }) => {
      const { length } = view.groups;
      if (isPredicting) return `A volume of ${formatCount(length, 'protection group')}.`;
      return `A volume of ${formatCount(length, 'protection group')}, with room for ${formatNumber(CURRENT_VOLUME_LIMIT.groups - length)} more.`;
    },
  });
