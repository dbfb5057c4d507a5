/** Lists the map's parts in paint order. Each is drawn again only when its data changes. */
import type { VolumeMapModel } from '../../../../analysis/cluster-model/tiles/map-model.ts';
import { type Part, part } from '../parts.ts';
import {
  drawColumns,
  drawGroupNumbers,
  drawLitCells,
  drawLosses,
  listLosses,
  outlineColumn,
} from './columns.ts';
import { drawLaneNames, drawRoute, drawTitle } from './labels.ts';
import { columnOf, type MapLayout } from './layout.ts';
import { describeMap, lossWordings, routeWordings, titleWordings } from './words.ts';

/** The space at the end of the title's line for the buttons that open a group and change the pick. */
const BUTTONS_PX = { unpicked: 96, picked: 204 };

const mapPart = (key: string, data: unknown, draw: Part['draw']): Part =>
  part('map', data, draw, false, key);

/** A group that is being added takes the label from the drawn request. */
function labelOf(map: VolumeMapModel) {
  const { route, newGroup, groups } = map;
  return newGroup === groups.length
    ? { group: newGroup, wordings: [`group ${newGroup} is new, and is getting its copies`] }
    : route && { group: route.group, wordings: routeWordings(map) };
}

export function listMapParts(map: VolumeMapModel, layout: MapLayout, hasButtons: boolean) {
  const { groups, lanes, cells, route, pickedGroup, newGroup, isOpen } = map;
  const [label, losses] = [labelOf(map), listLosses(map)];
  const isLabeledDamaged = losses.some(({ group }) => group === label?.group);
  const labelInTitle = label && !layout.routeLine ? label.wordings : [];
  const title = {
    wordings: [...labelInTitle, ...titleWordings(map, layout.groupsPerColumn)],
    losses: lossWordings(map),
    isOpen,
    widthPx:
      layout.title.w - (hasButtons ? BUTTONS_PX[pickedGroup === null ? 'unpicked' : 'picked'] : 0),
  };
  const parts = [
    mapPart('columns', lanes, (pen) => drawColumns(pen, map, layout)),
    mapPart('names', [lanes, route?.database], (pen) => drawLaneNames(pen, map, layout)),
    mapPart('title', title, (pen) => drawTitle(pen, title, layout)),
    losses.length > 0
      ? mapPart('losses', losses, (pen) => drawLosses(pen, losses, layout))
      : mapPart('numbers', label?.group, (pen) =>
          drawGroupNumbers(pen, groups.length, layout.routeLine ? label?.group : undefined, layout),
        ),
    mapPart('cells', [cells, lanes], (pen) => drawLitCells(pen, map, layout)),
    mapPart('marks', [label, pickedGroup, newGroup, isLabeledDamaged], (pen) => {
      const { text, selected } = pen.colors;
      if (newGroup !== null)
        outlineColumn(pen, 'new', columnOf(layout, newGroup), {
          stroke: text,
          width: 1.25,
          dash: [3, 2],
        });
      if (label) drawRoute(pen, label, isLabeledDamaged, layout);
      if (pickedGroup !== null)
        outlineColumn(pen, 'picked', columnOf(layout, pickedGroup), {
          stroke: selected,
          width: 2.5,
        });
    }),
  ];
  return { parts, description: describeMap(map, title.losses, label?.wordings ?? []) };
}
