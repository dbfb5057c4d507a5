/** Lists the map's parts in paint order. Each is drawn again only when its data changes. */
import type { VolumeMapModel } from '../../../../analysis/cluster/tiles/map-model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { type Part, part } from '../parts.ts';
import {
  drawColumns,
  drawGroupNumbers,
  drawLanding,
  drawLitCells,
  drawLosses,
  drawNewColumns,
  listLosses,
  outlineColumn,
} from './columns.ts';
import { drawLaneNames, drawRoute, drawTitle } from './labels.ts';
import { columnOf, type MapLayout } from './layout.ts';
import {
  describeMap,
  growthWordings,
  lossWordings,
  routeWordings,
  titleWordings,
} from './words.ts';

/** The space at the end of the title's line for the buttons that open a group and change the pick. */
const BUTTONS_PX = { unpicked: 96, picked: 204 };

const mapPart = (key: string, data: unknown, draw: Part['draw']): Part =>
  part('map', data, draw, false, key);

/** The volume's growth takes the label from the drawn request. */
function labelOf(map: VolumeMapModel) {
  const { route, note, groups, newGroups, isAdding, showsGrowth } = map;
  if (note) return note;
  const landed = showsGrowth ? newGroups.at(-1) : undefined;
  if (landed !== undefined) return { group: landed, wordings: growthWordings(map, landed) };
  if (isAdding)
    return {
      group: groups.length,
      wordings: [`group ${groups.length} is new, and is getting its copies`],
    };
  return route && !showsGrowth ? { group: route.group, wordings: routeWordings(map) } : null;
}

export function listMapParts(
  map: VolumeMapModel,
  layout: MapLayout,
  hasButtons: boolean,
  boxesOfGroup?: (group: number) => readonly Rect[],
) {
  const { groups, lanes, cells, route, pickedGroup, newGroups, isAdding, isOpen } = map;
  const [label, losses] = [labelOf(map), listLosses(map)];
  const isLabeledDamaged = losses.some(({ group }) => group === label?.group);
  const labelInTitle = label && !layout.routeLine ? label.wordings : [];
  const landed = map.showsGrowth ? newGroups.at(-1) : undefined;
  const landing = landed === undefined ? [] : (boxesOfGroup?.(landed) ?? []);
  const title = {
    wordings: [...labelInTitle, ...titleWordings(map, layout.groupsPerColumn)],
    losses: lossWordings(map),
    isOpen,
    widthPx:
      layout.title.w - (hasButtons ? BUTTONS_PX[pickedGroup === null ? 'unpicked' : 'picked'] : 0),
  };
  const parts = [
    mapPart('columns', [lanes, groups.length], (pen) => drawColumns(pen, map, layout)),
    mapPart('names', [lanes, route?.database, map.note], (pen) => drawLaneNames(pen, map, layout)),
    mapPart('title', title, (pen) => drawTitle(pen, title, layout)),
    losses.length > 0
      ? mapPart('losses', losses, (pen) => drawLosses(pen, losses, layout))
      : mapPart('numbers', [label?.group, groups.length], (pen) =>
          drawGroupNumbers(pen, groups.length, layout.routeLine ? label?.group : undefined, layout),
        ),
    mapPart('cells', [cells, lanes], (pen) => drawLitCells(pen, map, layout)),
    mapPart('growth', [newGroups, isAdding, landing], (pen) => {
      drawNewColumns(pen, map, layout);
      if (landed !== undefined) drawLanding(pen, columnOf(layout, landed), landing);
    }),
    mapPart('marks', [label, pickedGroup, isLabeledDamaged], (pen) => {
      const { selected } = pen.colors;
      if (label)
        drawRoute(pen, { ...label, isBeside: label.group === landed }, isLabeledDamaged, layout);
      if (pickedGroup !== null)
        outlineColumn(pen, 'picked', columnOf(layout, pickedGroup), {
          stroke: selected,
          width: 2.5,
        });
    }),
  ];
  return { parts, description: describeMap(map, title.losses, label?.wordings ?? []) };
}
