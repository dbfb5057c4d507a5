/**
 * Adds the tools' buttons to those of the sandbox's picture. They select what cannot be killed: the
 * client, a segment or a service.
 */

import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { ClusterPicture } from '../../../../graphics/scene/cluster/cluster-picture.ts';
import type { ClusterTarget } from '../../../../graphics/scene/cluster/display.ts';
import { MIN_TARGET_PX, withIconAt } from '../../../../graphics/scene/cluster/menus/boxes.ts';
import {
  dropTargets,
  messageBounds,
} from '../../../../graphics/scene/cluster/messages/drop-targets.ts';
import type { Rect } from '../../../../graphics/scene/drawing/display-list.ts';
import { bottom, center, rect, right } from '../../../../graphics/scene/drawing/geometry.ts';
import type { EntityKind, EntityRef } from '../../../../graphics/scene/drawing/picture.ts';
import { isKeyStop } from './toolbar.ts';

export interface TargetContext {
  readonly picture: ClusterPicture;
  readonly model: ClusterModel;
  /** The smallest width and height of a button. */
  readonly minPx: number;
  readonly clientId: string;
  nameOf(entity: EntityRef): string;
}

const MESSAGE_TARGET_PX = 28;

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

function segmentTargets(context: TargetContext, nodeId: string, row: Rect) {
  const { model, picture, minPx } = context;
  if (model.disk !== 'segments' || row.h < minPx) return [];
  const node = model.zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === nodeId);
  return (node?.segments ?? []).flatMap(({ id }) => {
    // A segment that has no chip has its node's bounds.
    const chip = picture.boxes[id] ?? row;
    const { y, h } = expand(chip, minPx);
    return chip.w < row.w ? selectTarget(context, 'segment', id, { ...chip, y, h }) : [];
  });
}

/** The picture has no description here, so a menu's button reports the status of its subject. */
function withStatus({ picture, nameOf }: TargetContext, target: ClusterTarget): ClusterTarget {
  const { menuOf, entity, action, name } = target;
  if (menuOf) return { ...target, name: nameOf(menuOf) };
  if (!action || !entity) return target;
  if (picture.hitTargets.some((each) => each.menuOf?.id === entity.id && isKeyStop(each)))
    return target;
  return { ...target, name: `${name}: ${nameOf(entity)}` };
}

/** A row's menu grows away from the screen's edge, and a card's menu out of the card's corner. */
function enlargeMenu(target: ClusterTarget, minPx: number): ClusterTarget {
  // In a crowded picture, a larger menu would cover its neighbors.
  if (target.w <= MIN_TARGET_PX || target.h <= MIN_TARGET_PX) return target;
  const [w, h] = [Math.max(target.w, minPx), Math.max(target.h, minPx)];
  return target.menuOf?.kind === 'node'
    ? { ...target, x: right(target) - w, w }
    : { ...target, y: bottom(target) - h, w, h };
}

/** A zone's buttons grow upward, because its instances are right below its label. */
function enlarge(target: ClusterTarget, minPx: number): ClusterTarget {
  if (target.menuOf && target.menuOf.kind !== 'zone') return enlargeMenu(target, minPx);
  const isZone = (target.menuOf ?? target.entity)?.kind === 'zone';
  // A label that is only a letter has its instances beside it.
  if (!isZone || target.w <= MIN_TARGET_PX) return target;
  const h = Math.max(target.h, minPx);
  return { ...target, y: bottom(target) - h, w: Math.max(target.w, minPx), h };
}

function keepIcon({ x, y, w, h, iconAt }: ClusterTarget, enlarged: ClusterTarget): ClusterTarget {
  if (!iconAt) return enlarged;
  return { ...enlarged, ...withIconAt(enlarged, { x: x + w * iconAt.x, y: y + h * iconAt.y }) };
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
  const { picture, model, minPx, clientId } = context;
  const { client } = picture.boxes;
  const machines = picture.hitTargets.flatMap(({ isDeferred, ...target }) => {
    const row = target.menuOf?.kind === 'node' && picture.boxes[target.menuOf.id];
    const segments = row && target.menuOf ? segmentTargets(context, target.menuOf.id, row) : [];
    return [...segments, withStatus(context, keepIcon(target, enlarge(target, minPx)))];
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

/**
 * A message stands for its page, or else its last redo record. A click drops it if it can be dropped,
 * and otherwise selects that.
 */
export const messageTargetsOf = ({ messages }: ClusterPicture): readonly ClusterTarget[] =>
  messages().flatMap((message) => {
    const {
      flight: { id, page, last },
      drawn,
    } = message;
    const drops = dropTargets([message]);
    if (page === null && last === null) return drops;
    const entity = { kind: page === null ? 'record' : 'page', id: String(page ?? last) } as const;
    if (drops.length > 0) return drops.map((drop) => ({ ...drop, entity }));
    const box = messageBounds(drawn, MESSAGE_TARGET_PX);
    return { id: `message:${id}`, name: '', entity, isPointerOnly: true, ...box };
  });
