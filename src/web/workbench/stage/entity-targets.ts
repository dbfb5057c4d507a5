/**
 * The workbench's hit targets. Elsewhere a click on a machine kills it. Here it selects the machine,
 * and only the power icon kills, unless kill mode is on.
 */

import type { ClusterModel } from '../../../analysis/cluster-model/model.ts';
import { isMagnifier } from '../../../graphics/host/opening-targets.ts';
import type { ClusterPicture } from '../../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { magnifyRect } from '../../../graphics/scene/cluster/layout/magnify.ts';
import { messageBounds } from '../../../graphics/scene/cluster/messages/drop-targets.ts';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { EntityKind, EntityRef } from '../../../graphics/scene/drawing/picture.ts';

export interface TargetContext {
  readonly picture: ClusterPicture;
  readonly model: ClusterModel;
  /** The smallest width and height of a button. */
  readonly minPx: number;
  readonly killMode: boolean;
  readonly clientId: string;
  nameOf(entity: EntityRef): string;
}

const MESSAGE_TARGET_PX = 28;
const POWER_ICON_PX = 24;

/** Expands a box around its center to at least `minPx` in each dimension. */
function expand(box: Rect, minPx: number): Rect {
  const { x, y } = center(box);
  const [w, h] = [Math.max(box.w, minPx), Math.max(box.h, minPx)];
  return rect(x - w / 2, y - h / 2, w, h);
}

function selectTarget({ nameOf }: TargetContext, kind: EntityKind, id: string, box: Rect) {
  const entity = { kind, id };
  return { id, name: nameOf(entity), entity, ...box };
}

const powerTarget = (kill: ClusterTarget, box: Rect): ClusterTarget => ({
  ...kill,
  id: `power:${kill.id}`,
  entity: null,
  ...box,
});

/** A zone's buttons grow upward, because its instances are right below its label. */
function zoneTargets(context: TargetContext, kill: ClusterTarget): readonly ClusterTarget[] {
  const { minPx } = context;
  const h = Math.max(kill.h, minPx);
  const box = rect(kill.x, bottom(kill) - h, Math.max(kill.w, minPx), h);
  const zone = selectTarget(context, 'zone', kill.id, box);
  // A label that is only a letter leaves no space for a second button.
  if (kill.w < minPx + POWER_ICON_PX / 2) return [zone];
  return [zone, powerTarget(kill, { ...box, x: right(kill) - POWER_ICON_PX, w: minPx })];
}

function segmentTargets(context: TargetContext, nodeId: string, row: Rect) {
  const { model, picture, minPx } = context;
  if (model.disk !== 'segments' || row.h < minPx) return [];
  const node = model.zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === nodeId);
  return (node?.segments ?? []).flatMap(({ id }) => {
    // A segment that has no chip has its node's bounds.
    const { x, w } = picture.boxes[id] ?? row;
    return w < row.w ? selectTarget(context, 'segment', id, { ...row, x, w }) : [];
  });
}

/** The power button stays inside its machine, and ends where the magnifier's button begins. */
function machineTargets(context: TargetContext, kill: ClusterTarget): readonly ClusterTarget[] {
  const { picture, minPx } = context;
  const { layout, scale, hitTargets } = picture;
  const place = layout.nodes.get(kill.id) ?? layout.instances.get(kill.id);
  if (!place) return [];
  const { id, kind, power } = place;
  const box = magnifyRect(place.box, scale);
  const targets = [selectTarget(context, kind, id, box), ...segmentTargets(context, id, box)];
  if (!power) return targets;
  const magnifierX = hitTargets.find((each) => each.id === `open:${id}`)?.x ?? Infinity;
  const endX = Math.min(power.x * scale + minPx / 2, magnifierX);
  const x = Math.max(box.x, endX - minPx);
  const h = Math.min(minPx, box.h);
  const y = clamp(power.y * scale - h / 2, box.y, bottom(box) - h);
  return [...targets, powerTarget(kill, rect(x, y, endX - x, h))];
}

/** Replicas can stand side by side, and a magnifier must not reach into the next card. */
function trimMagnifier({ picture: { layout, scale } }: TargetContext, target: ClusterTarget) {
  const widths = [...layout.instances.values()]
    .filter(({ box }) => box.y * scale === target.y && box.x * scale > target.x)
    .map(({ box }) => box.x * scale - target.x);
  return { ...target, w: Math.min(target.w, ...widths) };
}

/** The chip for the instances that do not fit selects each in turn, which gives that one a card. */
function overflowTargets(context: TargetContext): readonly ClusterTarget[] {
  const { model, picture } = context;
  return model.zones.flatMap(({ instances }, k) => {
    const ids = instances.map(({ id }) => id);
    const next = [...ids.slice(ids.indexOf(model.pinnedId ?? '') + 1), ...ids].find((id) =>
      picture.layout.zones[k]?.overflow?.ids.includes(id),
    );
    const box = next && picture.boxes[next];
    return box ? selectTarget(context, 'instance', next, box) : [];
  });
}

/** Lists the client, each zone with its machines, and then the services. */
export function entityTargets(context: TargetContext): readonly ClusterTarget[] {
  const { picture, model, minPx, killMode, clientId } = context;
  const { client } = picture.boxes;
  const machines = picture.hitTargets
    .filter(({ isPointerOnly }) => !isPointerOnly)
    .flatMap(({ isDeferred, ...target }) => {
      if (isMagnifier(target)) return trimMagnifier(context, target);
      if (killMode || !target.action) return target;
      return (target.entity?.kind === 'zone' ? zoneTargets : machineTargets)(context, target);
    });
  const services = model.services.flatMap(({ id }) => {
    const box = picture.boxes[id];
    return box ? selectTarget(context, 'service', id, { ...box, h: Math.max(box.h, minPx) }) : [];
  });
  return [
    ...(client ? [selectTarget(context, 'client', clientId, expand(client, minPx))] : []),
    ...machines,
    ...overflowTargets(context),
    ...services,
  ];
}

/** A click on a message selects its page, or else its last redo record. */
export const messageContentTargets = ({ messages }: ClusterPicture): readonly ClusterTarget[] =>
  messages().flatMap(({ flight: { id, page, last }, drawn }) => {
    if (page === null && last === null) return [];
    const entity = { kind: page === null ? 'record' : 'page', id: String(page ?? last) } as const;
    const box = messageBounds(drawn, MESSAGE_TARGET_PX);
    return { id: `message:${id}`, name: '', entity, isPointerOnly: true, ...box };
  });
