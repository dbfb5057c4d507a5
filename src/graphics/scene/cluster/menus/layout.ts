/**
 * Adds the sandbox's controls to a finished layout, so that no machine moves for them. A machine's
 * menu takes the place of its magnifier, which moves onto the corner of its page.
 */
import type { Rect } from '../../drawing/display-list.ts';
import { center, right } from '../../drawing/geometry.ts';
import { zonePowerPoint } from '../layout/frame.ts';
import type {
  ClusterLayout,
  ClusterShape,
  InstancePlace,
  MachinePlace,
  NodePlace,
  ZonePlace,
} from '../layout/types.ts';

const ICON_PITCH_PX = 26;
/** The width of a name such as “Writer”. */
const MIN_NAME_PX = 46;
/** The width of an ID such as “R12” and the menu's icon. */
const MIN_SHARED_NAME_PX = 38;
const MIN_PAGE_PX = 62;

const onPage = <Place extends MachinePlace>(place: Place, page: Rect): Place => ({
  ...place,
  menu: place.magnifier,
  magnifier: { x: right(page) - 2, y: page.y + 6 },
});

/** An opened machine keeps its close button, and has the menu beside its power icon. */
function inHeader<Place extends MachinePlace>(place: Place): Place {
  const { power, note } = place;
  if (!power || !note) return place;
  return {
    ...place,
    menu: { x: power.x + ICON_PITCH_PX, y: power.y },
    note: { ...note, x: note.x + 20, w: note.w - 20 },
  };
}

function withNodeMenu(place: NodePlace, { disk }: ClusterShape): NodePlace {
  const { power, note, magnifier: menu } = place;
  if (place.isOpen) return inHeader(place);
  if (!menu) return place;
  // The magnifier's button must not reach the log's first record.
  if (disk === 'pages' && place.disk) return onPage(place, { ...place.disk, w: place.disk.w - 10 });
  if (!power || !note) return { ...place, menu, magnifier: null };
  const shiftPx = note.x > power.x ? ICON_PITCH_PX - 4 : 0;
  return {
    ...place,
    menu,
    magnifier: { x: power.x + ICON_PITCH_PX - 2, y: power.y },
    note: { ...note, x: note.x + shiftPx, w: note.w - shiftPx },
  };
}

/** Narrows a page that would reach under the menu's button, as far as its value allows. */
const endBefore = (page: Rect, x: number): Rect => ({
  ...page,
  w: Math.min(page.w, Math.max(MIN_PAGE_PX, x - page.x)),
});

function withInstanceMenu(place: InstancePlace): InstancePlace {
  const { power, name, magnifier: menu } = place;
  if (place.isOpen) return inHeader(place);
  if (!power)
    return name.w < MIN_SHARED_NAME_PX
      ? place
      : {
          ...place,
          menu: { x: right(name) - 5, y: center(name).y },
          name: { ...name, w: name.w - 14 },
        };
  // The whole card kills, so its only icon is better spent on the menu.
  if (!menu) return { ...place, menu: power, power: null };
  if (place.value && place.value.page.y < power.y) {
    // A page in the name's line changes places with the power icon, which its magnifier would touch.
    const { x } = place.value.page;
    const page = { ...place.value.page, x: x + 16 };
    return onPage(
      { ...place, power: { ...power, x: x + 5 }, value: { ...place.value, page } },
      page,
    );
  }
  if (place.value) {
    const page = endBefore(place.value.page, menu.x - 17);
    return onPage({ ...place, value: { ...place.value, page } }, page);
  }
  if (name.w - ICON_PITCH_PX < MIN_NAME_PX) return { ...place, menu, magnifier: null };
  return {
    ...place,
    menu,
    magnifier: { ...power, x: power.x - 2 },
    power: { ...power, x: power.x - ICON_PITCH_PX },
    name: { ...name, w: name.w - ICON_PITCH_PX },
  };
}

function withZoneMenu(place: ZonePlace): ZonePlace {
  const power = zonePowerPoint(place);
  const hasSpace = power.x + ICON_PITCH_PX + 12 <= right(place.label);
  return { ...place, menu: hasSpace ? { ...power, x: power.x + ICON_PITCH_PX } : power };
}

export function withMenus(layout: ClusterLayout, shape: ClusterShape): ClusterLayout {
  return {
    ...layout,
    zones: layout.zones.map(withZoneMenu),
    nodes: new Map([...layout.nodes].map(([id, place]) => [id, withNodeMenu(place, shape)])),
    instances: new Map([...layout.instances].map(([id, place]) => [id, withInstanceMenu(place)])),
  };
}
