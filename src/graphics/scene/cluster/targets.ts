/** The picture's buttons, and the bounds of its parts. */
import type {
  ClusterModel,
  InstanceModel,
  MachineModel,
  NodeModel,
  ZoneModel,
} from '../../../analysis/cluster-model/model.ts';
import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, contains, insetRect, rect, right } from '../drawing/geometry.ts';
import type { EntityRef } from '../drawing/picture.ts';
import { clientBox } from './client.ts';
import type { ClusterTarget } from './display.ts';
import type { ClusterLayout, MachinePlace, ZonePlace } from './layout/types.ts';
import { zonePowerPoint } from './layout/zone-label.ts';
import {
  clearOf,
  killBoxBeside,
  lookInsideBox,
  MIN_TARGET_PX,
  menuBox,
  TOUCH_PX,
} from './menus/boxes.ts';
import { segmentChips } from './segments/chips.ts';

function actionVerb({ on, act }: ClickAction): string {
  if (!on) return 'Kill';
  return act?.op === 'isolate' || act?.op === 'isolate-zone' ? 'Reconnect' : 'Restart';
}

function spokenName(machine: MachineModel | InstanceModel): string {
  if (machine.id !== 'W' || !('role' in machine)) return machine.id;
  return machine.role === 'Writer' || machine.role === 'New writer'
    ? 'the writer'
    : 'the old writer';
}

/** Returns the bounds of the button that opens or closes a machine. It never covers the power icon. */
function magnifierBox({ box, kind, isOpen, power, magnifier }: MachinePlace): Rect | null {
  if (!magnifier) return null;
  const isRow = kind === 'node' && !isOpen;
  const x = Math.max(
    isRow ? right(box) - TOUCH_PX : magnifier.x - TOUCH_PX / 2,
    (power?.x ?? 0) + 11,
  );
  return rect(x, box.y, TOUCH_PX, isRow ? box.h : Math.min(box.h, TOUCH_PX));
}

/** An opened machine is killed by its name only, so that exploring its inside is safe. */
function killBox(place: MachinePlace): Rect {
  const { box, kind, isOpen, power, name } = place;
  if (isOpen)
    return rect(
      box.x,
      box.y,
      (power?.x ?? right(name)) + 18 - box.x,
      Math.max(name.h, Math.min(TOUCH_PX, box.h / 5)),
    );
  const lens = magnifierBox(place);
  // On a narrow card, the magnifier would otherwise cover the middle of the button.
  const endsAtLens = lens && (kind === 'node' || contains(insetRect(lens, -1), center(box)));
  return endsAtLens ? { ...box, w: lens.x - box.x } : box;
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
  const [kill, { menu, replicaSlot }] = [zoneTarget(zone, place), place];
  const { az } = zone;
  if (!kill || !menu) return kill ? [kill] : [];
  const name = `Availability Zone ${az}`;
  const x = menu.x - MIN_TARGET_PX / 2;
  const box = rect(x, kill.y, x < right(kill) ? MIN_TARGET_PX : 32, kill.h);
  const targets = [
    { ...kill, w: Math.min(kill.w, x - kill.x) },
    { ...menuTarget({ kind: 'zone', id: az }, name, box), isDeferred: true },
  ];
  const click = zone.action?.act;
  // Only a zone that can be killed is running.
  if (!replicaSlot || zone.failure || click?.op !== 'crash-zone') return targets;
  const action = { act: { op: 'add-instance', az: click.az }, reason: null, on: true } as const;
  return [
    ...targets,
    { id: `add:${az}`, name: `Add a replica in ${name}`, entity: null, action, ...replicaSlot },
  ];
}

function machineBoxes(place: MachinePlace, hasPage: boolean) {
  if (!place.menu) return { kill: killBox(place), lens: magnifierBox(place), menu: null };
  const menu = menuBox(place, place.menu);
  if (place.isOpen)
    return {
      kill: { ...killBox(place), w: menu.x - place.box.x },
      lens: magnifierBox(place),
      menu,
    };
  const lens = lookInsideBox(place, menu, hasPage);
  return { kill: clearOf(killBoxBeside(place, menu), lens, !!place.page), lens, menu };
}

/** Without `hasPage`, a click in the place of the machine's page kills or restarts it. */
export function machineTargets(
  machine: MachineModel,
  place: MachinePlace | undefined,
  hasPage = true,
): readonly ClusterTarget[] {
  const { id, action } = machine;
  if (!place || !action) return [];
  const name = spokenName(machine);
  const { kill: bounds, lens, menu } = machineBoxes(place, hasPage);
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
  return [
    kill,
    lens ? { id: `open:${id}`, entity: null, ...label, ...lens } : [],
    menu ? menuTarget(kill.entity, name, menu) : [],
  ].flat();
}

/** Returns the button over a closed machine's page. It leaves the middle of the others uncovered. */
function pageTarget(
  machine: MachineModel,
  place: MachinePlace | undefined,
  box: Rect | null | undefined,
  page: number | undefined,
): ClusterTarget | [] {
  const { id, action } = machine;
  if (!place || place.menu || !box || !action) return [];
  const middle = center(killBox(place));
  const h = Math.max(box.h, Math.min(MIN_TARGET_PX, place.box.h));
  const bounds = { ...box, y: Math.min(box.y, bottom(place.box) - h), h };
  return {
    id: `page-of:${id}`,
    name: page === undefined ? 'Open the pages' : `Open page ${page}`,
    entity: null,
    opens: page === undefined ? { id } : { id, page },
    isPointerOnly: true,
    ...(contains(insetRect(bounds, -1), middle) ? { ...bounds, w: middle.x - box.x - 2 } : bounds),
  };
}

export function clusterTargets(
  { zones, row, disk, subject }: ClusterModel,
  layout: ClusterLayout,
): readonly ClusterTarget[] {
  // Where the caption invites a click on the instance, its page must not take that click.
  const hasPage = ({ id, health }: InstanceModel): boolean =>
    health !== 'down' && !subject?.parts.includes(`power:${id}`);
  return zones.flatMap((zone, k): ClusterTarget[] => {
    const { az, instances, nodes, folded } = zone;
    const place = layout.zones[k];
    if (!place) return [];
    const more = folded &&
      place.folded && {
        id: `more:${az}`,
        name: `Show all storage nodes of AZ ${az} in Fleet`,
        entity: null,
        leadsTo: 'fleet' as const,
        ...place.folded,
      };
    return [
      zoneTargets(zone, place),
      instances.flatMap((each) =>
        machineTargets(each, layout.instances.get(each.id), hasPage(each)),
      ),
      nodes.flatMap((each) => machineTargets(each, layout.nodes.get(each.id))),
      instances.flatMap((each) => {
        const card = layout.instances.get(each.id);
        const box = each.memory && hasPage(each) ? card?.value?.page : null;
        return pageTarget(each, card, box, each.memory?.cached ? row?.page : undefined);
      }),
      nodes.flatMap((each) => {
        const at = layout.nodes.get(each.id);
        if (disk !== 'pages' || each.segments.every(({ isTail }) => isTail)) return [];
        return pageTarget(each, at, at?.disk, each.diskValue ? row?.page : undefined);
      }),
      more ?? [],
    ].flat();
  });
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
  const log = rect(
    columns.left,
    top,
    columns.right - columns.left,
    Math.min(record.h + 6, bottom(box) - top),
  );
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
export function clusterBoxes(model: ClusterModel, layout: ClusterLayout): Record<string, Rect> {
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
  return Object.fromEntries(entries.flatMap(([id, box]) => (box ? [[id, box]] : [])));
}
