import type { MeasureText } from '../../graphics/scene/drawing/display.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import {
  drawVolumeCapacity,
  drawVolumeGroups,
  type GroupAppearance,
  layoutVolume,
  type VolumeLayout,
  volumeBoxes,
} from '../../graphics/scene/world/volume.ts';
import {
  VOLUME_SIZE_LIMITS,
  type VolumeSizeLimit,
} from '../../sim/aurora/settings/volume-limits.ts';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import { countFreePages } from '../../sim/database/pages/layout.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import { groupHitTargets } from './group-spots.ts';
import { layered } from './layered.ts';
import { powerHitTargets } from './machine-spots.ts';
import { newestPage } from './newest-page.ts';
import type { DrawMoment, Moment } from './question.ts';

const limit = VOLUME_SIZE_LIMITS.at(-1);
if (!limit) throw new Error('there is no published volume limit');

/** The current published limit. The picture draws one cell for each protection group that it allows. */
export const VOLUME_LIMIT: VolumeSizeLimit = limit;

/** How each group is: its first page says which of its pages are taken. */
const looksOf = (moment: Moment): readonly GroupAppearance[] =>
  moment.see((world) => {
    const { view, run } = moment;
    const layout = run.scenario.config;
    return view.groups.map(({ id, firstPage }) => {
      const body = newestPage(moment, world, firstPage)?.body;
      if (body?.kind === 'space' && countFreePages(layout, body.used) === 0) return 'full';
      // The one that was added last is being filled.
      return id >= layout.groups && id === view.groups.length - 1 ? 'change' : 'rest';
    });
  });

/** Machines lie above the group that they carry. */
function volumeHitTargets(volume: VolumeLayout, { view }: Moment): readonly HitTarget[] {
  const places = volumeBoxes(volume, view);
  return [...groupHitTargets(places), ...powerHitTargets(view, places)];
}

/**
 * The whole volume of any run: the group that `largeOf` picks as large as in other pictures, the others around it, and
 * the room that is left.
 */
export const volumePicture = (
  measure: MeasureText,
  largeOf: (moment: Moment) => GroupView = ({ group }) => group,
): DrawMoment =>
  layered(measure, {
    layout: (moment, viewport) =>
      layoutVolume(
        { view: moment.view, large: largeOf(moment), maxGroups: VOLUME_LIMIT.groups },
        viewport,
      ),
    ground: drawVolumeCapacity,
    actors: (pen, volume, moment) => drawVolumeGroups(pen, volume, moment.view, looksOf(moment)),
    front: () => {},
    places: (volume, { view }) => volumeBoxes(volume, view),
    hitTargets: volumeHitTargets,
    describe: ({ view }) => {
      const { length } = view.groups;
      return `A volume of ${formatCount(length, 'protection group')}, with room for ${formatNumber(VOLUME_LIMIT.groups - length)} more.`;
    },
  });
