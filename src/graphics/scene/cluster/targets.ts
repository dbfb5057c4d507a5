/** The picture's buttons, and the bounds of its parts. */
import type {
  ClusterModel,
  InstanceModel,
  MachineModel,
  NodeModel,
  ZoneModel,
} from '../../../analysis/cluster/model.ts';
import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { EntityRef } from '../drawing/picture.ts';
import { clientBox } from './client.ts';
import type { ClusterTarget } from './display.ts';
import { zonePowerPoint } from './layout/frame.ts';
import type { ClusterLayout, InstancePlace, MachinePlace, ZonePlace } from './layout/types.ts';
import { iconBox, MIN_TARGET_PX, magnifierBeside, TOUCH_PX, withIconAt } from './menus/boxes.ts';
import { segmentChips } from './segments/chips.ts';
import { wayBackBox } from './services.ts';

export function actionVerb({ on, act }: ClickAction): string {
  if (!on) return 'Kill';
  return act?.op === 'isolate' || act?.op === 'isolate-zone' ? 'Reconnect' : 'Restart';
}

export function spokenName(machine: MachineModel | InstanceModel): string {
  if (machine.id !== 'W' || !('role' in machine)) return machine.id;
  return machine.role === 'Writer' || machine.role === 'New writer'
    ? 'the writer'
    : 'the old writer';
}

/** A low label's button grows upward, because an instance's card lies right below it. */
function zoneBox(place: ZonePlace): Rect {
  const { label, band } = place;
  const h = Math.max(label.h - 1, Math.min(MIN_TARGET_PX, band.h));
  return rect(label.x, bottom(label) - 1 - h, zonePowerPoint(place).x + 12 - label.x, h);
}

export const zoneTarget = (
  { az, action }: Pick<ZoneModel, 'az' | 'action'>,
  place: ZonePlace,
): ClusterTarget | null =>
  action && {
    id: az,
    name: `${actionVerb(action)} Availability Zone ${az}`,
    entity: { kind: 'zone', id: az },
    action,
    isDeferred: true,
    ...zoneBox(place),
  };

const menuTarget = (menuOf: EntityRef, name: string, box: Rect): ClusterTarget => ({
  id: `menu:${menuOf.id}`,
  name: `Actions for ${name}`,
  entity: null,
  menuOf,
  ...box,
});

function zoneTargets(zone: ZoneModel, place: ZonePlace): readonly ClusterTarget[] {
  const [kill, { menu }] = [zoneTarget(zone, place), place];
  const { az } = zone;
  if (!kill || !menu) return kill ? [kill] : [];
  const name = `Availability Zone ${az}`;
  const x = menu.x - MIN_TARGET_PX / 2;
  const box = rect(x, kill.y, x < right(kill) ? MIN_TARGET_PX : 32, kill.h);
  return [
    { ...kill, w: Math.min(kill.w, x - kill.x) },
    { ...menuTarget({ kind: 'zone', id: az }, name, withIconAt(box, menu)), isDeferred: true },
  ];
}

/** The ID is the same in every zone, so that the button keeps the focus as it moves on. */
const offerTargets = (offer: ClusterModel['replicaOffer'], { zones }: ClusterLayout) =>
  zones.flatMap(({ az, replicaSlot }): ClusterTarget | [] => {
    const name = `Add a replica in Availability Zone ${az}`;
    if (!offer || !replicaSlot) return [];
    // The slot is in its zone's last row, so a low button can extend into the margin below.
    const h = Math.max(replicaSlot.h, Math.min(TOUCH_PX, replicaSlot.h + 8));
    return { id: 'add:replica', name, entity: null, action: offer.action, ...replicaSlot, h };
  });

/** An opened machine's own button is its header, so that the arrow keys can reach what is inside. */
function openedBoxes({ box, name, power, magnifier, menu }: MachinePlace) {
  const endX = menu ? menu.x - MIN_TARGET_PX / 2 : (power?.x ?? right(name)) + 18;
  const lensX = magnifier && Math.max(magnifier.x - TOUCH_PX / 2, (power?.x ?? 0) + 11);
  return {
    kill: rect(box.x, box.y, endX - box.x, Math.max(name.h, Math.min(TOUCH_PX, box.h / 5))),
    lens: lensX === null ? null : rect(lensX, box.y, TOUCH_PX, Math.min(box.h, TOUCH_PX)),
    menu:
      menu && withIconAt(rect(endX, box.y, MIN_TARGET_PX, Math.max(name.h, MIN_TARGET_PX)), menu),
  };
}

/** A card that is too narrow for two icons has its magnifier just outside its corner. */
function spareMagnifier(place: MachinePlace | InstancePlace): Point | null {
  const { box, power } = place;
  if (!power || !('value' in place) || box.h < 2 * MIN_TARGET_PX + 8) return null;
  return { x: right(box) + 10, y: box.y + 8 };
}

function closedBoxes(place: MachinePlace | InstancePlace) {
  const kill = place.box;
  if (place.menu) {
    const menu = iconBox(place, place.menu);
    const lens = magnifierBeside(place, menu);
    return {
      kill,
      lens: lens && { ...lens, ignoresTouch: true },
      menu: withIconAt(menu, place.menu),
    };
  }
  const magnifier = place.magnifier ?? spareMagnifier(place);
  if (!magnifier) return { kill, lens: null, menu: null };
  return { kill, lens: withIconAt(iconBox(place, magnifier), magnifier), menu: null };
}

export function machineTargets(
  machine: MachineModel,
  place: MachinePlace | undefined,
): readonly ClusterTarget[] {
  const { id, action } = machine;
  if (!place || !action) return [];
  const name = spokenName(machine);
  const { kill: bounds, lens, menu } = place.isOpen ? openedBoxes(place) : closedBoxes(place);
  const kill = {
    id,
    name: `${actionVerb(action)} ${name}`,
    entity: { kind: place.kind, id },
    action,
    ...bounds,
    // A finger needs more height than the header has.
    ...(place.isOpen && { outlinedShare: place.name.h / bounds.h }),
  };
  const label = place.isOpen
    ? { name: `Close ${name}`, opens: null }
    : { name: `Look inside ${name}`, opens: { id } };
  const body = { id: `body:${id}`, name: kill.name, entity: null, action, isPointerOnly: true };
  return [
    place.isOpen ? { ...body, ...place.box } : [],
    kill,
    lens ? { id: `open:${id}`, entity: null, ...label, ...lens } : [],
    menu ? menuTarget(kill.entity, name, menu) : [],
  ].flat();
}

export function clusterTargets(
  { zones, wayBack, omitted, replicaOffer }: ClusterModel,
  layout: ClusterLayout,
  targetsOf = (node: NodeModel) => machineTargets(node, layout.nodes.get(node.id)),
): readonly ClusterTarget[] {
  const name = !omitted && wayBack?.[0];
  const back = name ? [{ id: 'back', name, entity: null, opens: null, ...wayBackBox(layout) }] : [];
  const machines = zones.flatMap((zone, k): ClusterTarget[] => {
    const { instances, nodes } = zone;
    const place = layout.zones[k];
    if (!place) return [];
    return [
      zoneTargets(zone, place),
      instances.flatMap((each) => machineTargets(each, layout.instances.get(each.id))),
      nodes.flatMap(targetsOf),
    ].flat();
  });
  return [...machines, ...offerTargets(replicaOffer, layout), ...back];
}

function nodeBoxes(
  { id, segments }: NodeModel,
  model: ClusterModel,
  { nodes, columns }: ClusterLayout,
) {
  const place = nodes.get(id);
  if (!place) return [];
  const { box, disk, logY, record, isOpen } = place;
  const top = Math.max(box.y, logY - record.h / 2 - 3);
  const h = Math.min(record.h + 6, bottom(box) - top);
  const log = rect(columns.left, top, columns.right - columns.left, h);
  const chips = disk && model.disk !== 'pages' ? segmentChips(segments, disk, model.disk) : [];
  return [
    [id, box] as const,
    [`log:${id}`, isOpen ? null : log] as const,
    // A segment that has no chip is represented by its node.
    ...segments.map((segment) => [segment.id, box] as const),
    ...chips.map((chip) => [chip.segment.id, chip.box] as const),
  ];
}

/**
 * Returns the bounds of each machine, segment and service by its ID, and of `zone:A`, `log:A1`,
 * `logs`, `client` and `group`, which is the writer's count.
 */
export function clusterBoxes(
  model: ClusterModel,
  layout: ClusterLayout,
): (readonly [string, Rect])[] {
  const { bands, columns, zones, instances, services } = layout;
  const count = model.count && instances.get(model.writerId ?? '')?.count;
  const entries: readonly (readonly [string, Rect | null | undefined])[] = [
    ['logs', rect(columns.left, bands.y, columns.right - columns.left, bands.h)],
    ['client', model.client && clientBox(model.client, layout)],
    ['group', count],
    ...model.services.map(({ id }) => [id, services.get(id)] as const),
    ...zones.map(({ az, band }) => [`zone:${az}`, band] as const),
    ...zones.flatMap(
      ({ overflow }) => overflow?.ids.map((id) => [id, overflow.box] as const) ?? [],
    ),
    ...[...instances.values()].map(({ id, box }) => [id, box] as const),
    ...model.zones.flatMap(({ nodes }) => nodes.flatMap((node) => nodeBoxes(node, model, layout))),
  ];
  return entries.filter((entry): entry is [string, Rect] => !!entry[1]);
}
