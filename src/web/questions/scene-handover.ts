/** Decides when a question's picture changes through a transition, also from one screen to the next. */
import type { Rect, Scene } from '../../graphics/scene/drawing/display-list.ts';

type Boxes = Readonly<Record<string, Rect>>;

let outgoing: Scene | null = null;

/** The last scene of the screen that the current React commit has unmounted, if any. */
export const outgoingScene = (): Scene | null => outgoing;

export function setOutgoingScene(scene: Scene | null): void {
  outgoing = scene;
  if (scene) queueMicrotask(() => setOutgoingScene(null));
}

/** A smaller change is not worth animating. */
const MIN_MOVE_PX = 8;

const hasMoved = (a: Rect, b: Rect): boolean =>
  Math.hypot(a.x - b.x, a.y - b.y, a.w - b.w, a.h - b.h) > MIN_MOVE_PX;

/** True if any shared part has moved or changed size, or if the pictures share no part. */
export function hasLayoutMoved(before: Boxes, now: Boxes): boolean {
  if (before === now) return false;
  // The pages of an opened machine change places during playback, which must stay calm.
  const shared = Object.entries(now).filter(([id]) => id in before && !id.startsWith('page:'));
  return shared.length === 0 || shared.some(([id, box]) => hasMoved(before[id] ?? box, box));
}
