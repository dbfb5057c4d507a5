import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { currentWriter, findHostView, findInstanceView } from '../../../status/components/nodes.ts';
import { findZoneView } from '../../../status/components/zones.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { EntityKind, HitTarget } from '../drawing/picture.ts';

export interface KillableCluster {
  readonly view: ClusterView;
  /** Returns what a click on an AZ, an instance or a storage node does. */
  actionFor(id: string): ClickAction;
}

/** The minimum width and height of a target that a finger can tap reliably. */
const MIN_TOUCH_TARGET_PX = 44;

const expandToTouchSize = ({ x, y, w, h }: Rect): Rect => {
  const [dx, dy] = [
    Math.max(0, MIN_TOUCH_TARGET_PX - w) / 2,
    Math.max(0, MIN_TOUCH_TARGET_PX - h) / 2,
  ];
  return { x: x - dx, y: y - dy, w: w + 2 * dx, h: h + 2 * dy };
};

/**
 * Returns whether `id` is an AZ, an instance, or a storage node. Returns null for anything else,
 * which cannot be killed.
 */
function killableKindOf(view: ClusterView, id: string): EntityKind | null {
  if (findZoneView(view, id)) return 'zone';
  if (findInstanceView(view, id)) return 'instance';
  return findHostView(view, id) ? 'node' : null;
}

function entityLabel(view: ClusterView, kind: EntityKind, id: string): string {
  if (kind === 'zone') return `Availability Zone ${id}`;
  if (id !== 'W') return id;
  return currentWriter(view)?.id === id ? 'the writer' : 'the old writer';
}

/** Returns a hit target that kills or restarts each AZ, instance, and storage node in `boxes`. */
export const powerHitTargets = (
  { view, actionFor }: KillableCluster,
  boxes: Readonly<Record<string, Rect>>,
): readonly HitTarget[] =>
  Object.entries(boxes).flatMap(([id, rect]) => {
    const kind = killableKindOf(view, id);
    if (kind === null) return [];
    const action = actionFor(id);
    const name = `${action.on ? 'Restart' : 'Kill'} ${entityLabel(view, kind, id)}`;
    return [
      { id, name, entity: { kind, id }, action, isDeferred: true, ...expandToTouchSize(rect) },
    ];
  });
