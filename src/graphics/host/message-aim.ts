import type { Point, Rect } from '../scene/drawing/display-list.ts';
import { center, contains } from '../scene/drawing/geometry.ts';
import type { HitTarget } from '../scene/drawing/picture.ts';

/** A click this close to a moving message was probably meant for it. */
const NEAR_MISS_PX = 48;
/** The user aims at where a message was up to about 0.4 seconds ago. */
const REMEMBERED_FRAMES = 24;

const distanceTo = (box: Rect, { x, y }: Point): number =>
  Math.hypot(center(box).x - x, center(box).y - y);

/** Messages meet a machine at its sides, so a click on its middle half is deliberate. */
const isInMiddle = (box: Rect, { x }: Point): boolean => Math.abs(center(box).x - x) < box.w / 4;

/**
 * Decides whether a click was meant for a message in flight. To keep playback cheap, it stores a
 * function for each frame, and computes that frame's targets only when they are needed.
 */
export class MessageAim<S extends HitTarget> {
  /** The message targets of the latest frames, the current one last. */
  #frames: (() => readonly S[])[] = [];
  #isMoving = false;
  #pressedId: string | undefined;
  #hasMissed = false;

  onFrame(messageTargets: (() => readonly S[]) | undefined, isMoving: boolean): void {
    if (!isMoving || !messageTargets) this.#frames = [];
    if (messageTargets && this.#frames.push(messageTargets) > REMEMBERED_FRAMES)
      this.#frames.shift();
    this.#isMoving = isMoving;
  }

  #current = (): readonly S[] => this.#frames.at(-1)?.() ?? [];

  #drawnAt = (at: Point): S | undefined =>
    this.#current().findLast(({ drawn }) => drawn && contains(drawn, at));

  isOnMessage = (at: Point): boolean => this.#drawnAt(at) !== undefined;

  /** Returns the message that is drawn at the point, or else the nearest one within reach. */
  messageAt(at: Point): S | undefined {
    return (
      this.#drawnAt(at) ??
      this.#current()
        .filter((target) => contains(target, at) && distanceTo(target, at) <= target.w / 2)
        .sort((a, b) => distanceTo(a, at) - distanceTo(b, at))[0]
    );
  }

  /** Remembers the message under a press, because it moves on before the button is released. */
  press(at: Point): void {
    this.#pressedId = this.messageAt(at)?.id;
  }

  /**
   * Returns the message that a click drops, or null if the click is not about a message. `machine`
   * is the target that it would otherwise kill or restart, which a `near miss` must not do. The
   * click after a near miss is taken as deliberate.
   */
  click(at: Point, machine?: Rect): S | 'near miss' | null {
    const [pressedId, hadMissed] = [this.#pressedId, this.#hasMissed];
    this.#pressedId = undefined;
    this.#hasMissed = false;
    if (machine && isInMiddle(machine, at)) return null;
    const message = this.#current().find(({ id }) => id === pressedId) ?? this.messageAt(at);
    if (message || !machine || !this.#isMoving || hadMissed) return message ?? null;
    this.#hasMissed = this.#frames.some((targets) =>
      targets().some((target) => distanceTo(target, at) <= NEAR_MISS_PX),
    );
    return this.#hasMissed ? 'near miss' : null;
  }
}

/** `actionTitle` names what the button under the pointer does, such as "Kill A1". */
export const nearMissText = (actionTitle: string): string =>
  `Missed the message. Pause to drop it. A second try here will ${actionTitle.replace(/^./, (first) => first.toLowerCase())}.`;
