import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { DiagramRenderer } from './diagram.ts';
import { drawPageKey, PAGE_KEY_HEIGHT_PX, type PageUse } from './group-pages.ts';
import { createLayeredRenderer } from './layered-renderer.ts';
import { type KillableCluster, powerHitTargets } from './power-hit-targets.ts';
import { MIN_COUNT_RADIUS_PX } from './segments.ts';
import {
  drawVolumeCapacity,
  drawVolumeGroups,
  type GroupAppearance,
  layoutVolumeDiagram,
  type VolumeDiagramLayout,
  volumeBoxes,
} from './volume.ts';

export interface VolumeData extends KillableCluster {
  /** The protection group in the middle. The others surround it. */
  readonly focus: GroupView;
  readonly appearances: readonly GroupAppearance[];
  /** The pages of each group, or null to show only its size. */
  readonly pages: readonly (readonly PageUse[])[] | null;
  /** The number of groups that the volume can grow to, or null to leave out the empty places. */
  readonly maxGroups: number | null;
}

const GROUP_KEY_PREFIX = 'group:';

/**
 * Returns a hit target for each protection group in `boxes`, which zooms in on that group when
 * clicked. Each target's id is its key in `boxes`, because the zoom transition identifies the group
 * by that key.
 */
const groupHitTargets = (boxes: Readonly<Record<string, Rect>>): readonly HitTarget[] =>
  Object.entries(boxes).flatMap(([name, rect]) => {
    if (!name.startsWith(GROUP_KEY_PREFIX)) return [];
    const id = name.slice(GROUP_KEY_PREFIX.length);
    const entity = { kind: 'group', id } as const;
    return [
      { id: name, name: `Zoom in on protection group ${id}`, entity, isDeferred: true, ...rect },
    ];
  });

/** The sectors of a smaller hexagon are too small to click. */
const MIN_CLICKABLE_RADIUS_PX = 36;

/**
 * Returns the hit targets of the protection groups and storage nodes. The nodes come last, so that
 * they lie on top of their group's target.
 */
function volumeHitTargets(volume: VolumeDiagramLayout, data: VolumeData): readonly HitTarget[] {
  const boxes = volumeBoxes(volume, data.view);
  const hasNodes = volume.focus.hexagon.r >= MIN_CLICKABLE_RADIUS_PX;
  return [...groupHitTargets(boxes), ...(hasNodes ? powerHitTargets(data, boxes) : [])];
}

/** Says how full the first and the last group are. Those between them would only repeat it. */
const describePages = (pages: NonNullable<VolumeData['pages']>): readonly string[] =>
  pages.flatMap((uses, group) => {
    if (group > 0 && group < pages.length - 1) return [];
    const usedCount = uses.filter((use) => use !== 'free').length;
    const change = uses.includes('changed') ? ', and the update changed one' : '';
    return ` PG ${group} uses ${usedCount} of its ${uses.length} pages${change}.`;
  });

function describeVolume({ view: { groups }, maxGroups, pages }: VolumeData): string {
  const rest =
    maxGroups === null ? '' : `, with room for ${formatNumber(maxGroups - groups.length)} more`;
  return `A volume of ${formatCount(groups.length, 'protection group')}${rest}.${describePages(pages ?? []).join('')}`;
}

/** Creates a renderer for the whole volume as a honeycomb of protection groups. */
export const createHoneycombRenderer = (measure: MeasureText): DiagramRenderer<VolumeData> =>
  createLayeredRenderer<VolumeData, VolumeDiagramLayout & { readonly hasCapacity: boolean }>(
    measure,
    {
      layout: ({ view, focus, maxGroups, pages }, viewport) => ({
        ...layoutVolumeDiagram(view, focus, viewport, pages !== null),
        hasCapacity: maxGroups !== null,
      }),
      drawGround: (pen, volume) => {
        if (volume.hasCapacity) drawVolumeCapacity(pen, volume);
      },
      drawActors: (pen, volume, { view, appearances, pages }) => {
        drawVolumeGroups(pen, volume, view, appearances, pages);
        const { area, focus } = volume;
        if (pages && focus.hexagon.r >= MIN_COUNT_RADIUS_PX)
          drawPageKey(pen, { x: area.w / 2, y: area.y - PAGE_KEY_HEIGHT_PX / 2 });
      },
      drawFront: () => {},
      boxes: (volume, { view }) => volumeBoxes(volume, view),
      hitTargets: volumeHitTargets,
      describe: describeVolume,
    },
  );
