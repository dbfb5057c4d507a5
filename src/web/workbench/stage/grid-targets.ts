/** Places the buttons of the overlay grid on a drawn picture. */
import { range } from 'd3-array';
import type { NodeModel, ZoneModel } from '../../../analysis/cluster-model/model.ts';
import { isMagnifier } from '../../../graphics/host/opening-targets.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { magnifyRect } from '../../../graphics/scene/cluster/layout/magnify.ts';
import type { MachinePlace, ZonePlace } from '../../../graphics/scene/cluster/layout/types.ts';
import { segmentChips } from '../../../graphics/scene/cluster/segments/chips.ts';
import { zoneBox } from '../../../graphics/scene/cluster/targets.ts';
import { zonePowerPoint } from '../../../graphics/scene/cluster/zones.ts';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { EntityKind, EntityRef } from '../../../graphics/scene/drawing/picture.ts';
import type { PaintedFrame } from '../painting/cluster-painter.ts';

/** A button that selects an entity. */
export interface EntityTarget extends Rect {
  readonly id: string;
  readonly entity: EntityRef;
  readonly powerButton?: Rect | null;
  /** The button that opens or closes the machine. */
  readonly openButton?: Rect | null;
  /** The node's segments that have no button of their own. */
  readonly segments?: readonly string[];
  /** True for the button over the writer's count, whose entity is the next protection group. */
  readonly isCount?: boolean;
}

/** One of the picture's own buttons, with a `name`: a folded row, or a part of an opened machine. */
export type GridTarget = EntityTarget | ClusterTarget;

export interface Grid {
  /** The client and the protection groups, then one row for each zone, and then the services. */
  readonly rows: readonly (readonly GridTarget[])[];
}

const TARGET_PX = { mouse: 24, touch: 44 };
const GROUP_BUTTON_PX = 44;
/** The width of the heading above the instances. */
const HEADING_PX = 156;

/** Expands a box around its center to at least `minPx` in each dimension. */
function expand(box: Rect, minPx: number): Rect {
  const { x, y } = center(box);
  const [w, h] = [Math.max(box.w, minPx), Math.max(box.h, minPx)];
  return rect(x - w / 2, y - h / 2, w, h);
}

const entityTarget = (kind: EntityKind, id: string, box: Rect): EntityTarget => ({
  id,
  entity: { kind, id },
  ...box,
});

/** The two buttons meet halfway between their icons, and never reach into a neighboring row. */
function machineTarget(
  place: MachinePlace,
  minPx: number,
  neighbors: readonly MachinePlace[] = [],
) {
  const { id, kind, box, power, magnifier } = place;
  const count = 'count' in place && place.count;
  const middle = power && magnifier ? (power.x + magnifier.x) / 2 : null;
  const h = Math.min(minPx, box.h);
  // Replicas can stand side by side, and their buttons must not reach into the next card.
  const hasNext = neighbors.some((each) => each.box.y === box.y && each.box.x > box.x);
  const minX = kind === 'instance' && !count ? box.x : -Infinity;
  const maxX = hasNext ? right(box) : Infinity;
  const at = (x: number, y: number): Rect => {
    const left = Math.max(x, minX);
    return rect(
      left,
      clamp(y - h / 2, box.y, bottom(box) - h),
      Math.min(x + minPx, maxX) - left,
      h,
    );
  };
  const powerX = power && Math.min(power.x - minPx / 2, (middle ?? Infinity) - minPx);
  return {
    ...entityTarget(kind, id, box),
    powerButton: power && at(powerX ?? 0, power.y),
    openButton: magnifier && at(Math.max(magnifier.x - minPx / 2, middle ?? 0), magnifier.y),
  };
}

function nodeTargets({ id, segments }: NodeModel, frame: PaintedFrame, minPx: number) {
  const place = frame.picture.layout.nodes.get(id);
  if (!place) return [];
  const { disk, box } = place;
  const hasChips = disk && frame.model.disk === 'segments' && Math.min(box.h, disk.w) >= minPx;
  const chips = (hasChips ? segmentChips(segments, disk, frame.model.disk) : []).map((chip) =>
    entityTarget('segment', chip.segment.id, { ...chip.box, y: box.y, h: box.h }),
  );
  const others = segments.flatMap((each) =>
    chips.some((chip) => chip.id === each.id) ? [] : each.id,
  );
  return [{ ...machineTarget(place, minPx), segments: others }, ...chips];
}

/** A zone's buttons grow upward, because its instances are right below its label. */
function zoneTarget(place: ZonePlace, minPx: number): EntityTarget {
  const grow = ({ x, y, w, h }: Rect): Rect =>
    rect(x, y + h - Math.max(h, minPx), Math.max(w, minPx), Math.max(h, minPx));
  const box = zoneBox(place);
  const power = zonePowerPoint(place);
  // A label that is only a letter leaves no space for a second button.
  const hasPower = box.w >= minPx + 12;
  return {
    ...entityTarget('zone', place.az, grow(box)),
    powerButton: hasPower ? grow(rect(power.x - 12, box.y, minPx, box.h)) : null,
  };
}

/** The chip for the instances that do not fit selects each in turn, which gives that one a card. */
function overflowTargets({ instances }: ZoneModel, { overflow }: ZonePlace, pinned: string | null) {
  const ids = instances.map(({ id }) => id);
  const next = [...ids.slice(ids.indexOf(pinned ?? '') + 1), ...ids].find((id) =>
    overflow?.ids.includes(id),
  );
  return overflow && next ? [entityTarget('instance', next, overflow.box)] : [];
}

/**
 * Returns a button for each protection group that fits between the headings, centered on the
 * followed one. A touch screen has no space for them, so there the count switches to the next group.
 */
function groupTargets({ picture, model, groupCount, groupId }: PaintedFrame, minPx: number) {
  if (groupCount < 2) return [];
  const { bands, instanceX, nodeX, instances, isNarrow } = picture.layout;
  const x = instanceX + HEADING_PX;
  const count = Math.min(groupCount, Math.floor((nodeX - 8 - x) / GROUP_BUTTON_PX));
  if (isNarrow || minPx > TARGET_PX.mouse || count < Math.min(3, groupCount)) {
    const box = model.count && instances.get(model.writerId ?? '')?.count;
    const next = String((groupId + 1) % groupCount);
    return box ? [{ ...entityTarget('group', next, expand(box, minPx)), isCount: true }] : [];
  }
  const first = clamp(groupId - Math.floor(count / 2), 0, groupCount - count);
  return range(count).map((k) => {
    const box = rect(x + k * GROUP_BUTTON_PX, bands.y - minPx - 1, GROUP_BUTTON_PX, minPx);
    return entityTarget('group', String(first + k), box);
  });
}

function magnifyTarget(target: EntityTarget, scale: number): EntityTarget {
  const { powerButton, openButton } = target;
  return {
    ...magnifyRect(target, scale),
    powerButton: powerButton ? magnifyRect(powerButton, scale) : null,
    openButton: openButton ? magnifyRect(openButton, scale) : null,
  };
}

export function placeGrid(frame: PaintedFrame, isTouch: boolean): Grid {
  const { picture, model } = frame;
  const { layout, scale, boxes, hitTargets } = picture;
  const minPx = TARGET_PX[isTouch ? 'touch' : 'mouse'];
  const magnify = (targets: readonly EntityTarget[]) =>
    targets.map((target) => magnifyTarget(target, scale));
  const inside = hitTargets.filter(
    (target) => !target.action && !target.leadsTo && !isMagnifier(target),
  );
  const zones = model.zones.map((zone, k): readonly GridTarget[] => {
    const place = layout.zones[k];
    if (!place) return [];
    const cards = zone.instances.flatMap(({ id }) => layout.instances.get(id) ?? []);
    const hasOpened = [...zone.instances, ...zone.nodes].some(({ id }) => id === model.opened?.id);
    return [
      ...magnify([
        zoneTarget(place, minPx),
        ...cards.map((card) => machineTarget(card, minPx, cards)),
        ...overflowTargets(zone, place, model.pinnedId),
        ...zone.nodes.flatMap((node) => nodeTargets(node, frame, minPx)),
      ]),
      ...(hasOpened ? inside : []),
      ...hitTargets.filter(({ id }) => id === `more:${zone.az}`),
    ];
  });
  const services = model.services.flatMap(({ id }) => {
    const box = layout.services.get(id);
    return box ? entityTarget('service', id, { ...box, h: Math.max(box.h, minPx) }) : [];
  });
  const groups: readonly EntityTarget[] = magnify(groupTargets(frame, minPx));
  const { client } = boxes;
  return {
    rows: [
      [...(client ? [entityTarget('client', 'clients', expand(client, minPx))] : []), ...groups],
      ...zones,
      magnify(services),
    ].filter((row) => row.length > 0),
  };
}
