import type { Point, Rect } from '../scene/drawing/display-list.ts';
import { center, contains } from '../scene/drawing/geometry.ts';
import type { HitTarget } from '../scene/drawing/picture.ts';

const distanceTo = (box: Rect, { x, y }: Point): number =>
  Math.hypot(center(box).x - x, center(box).y - y);

/**
 * Decides whether a click was meant for a message in flight. To keep playback cheap, it stores a
 * function for each frame, and computes that frame's targets only when they are needed.
 */
export class MessageAim<S extends HitTarget> {
  #messageTargets: (() => readonly S[]) | undefined;
  #pressedId: string | undefined;

  onFrame(messageTargets: (() => readonly S[]) | undefined): void {
    this.#messageTargets = messageTargets;
  }

  #current = (): readonly S[] => this.#messageTargets?.() ?? [];

  /**
   * Returns the message that is drawn at the point, or else the nearest one within reach. If the
   * point `isTaken` by a machine or a control, being near is not enough.
   */
  messageAt(at: Point, isTaken: boolean): S | undefined {
    const targets = this.#current();
    const exact = targets.findLast(({ drawn }) => drawn && contains(drawn, at));
    if (exact || isTaken) return exact;
    return targets
      .filter((target) => contains(target, at) && distanceTo(target, at) <= target.w / 2)
      .sort((a, b) => distanceTo(a, at) - distanceTo(b, at))[0];
  }

  /** Remembers the message under a press, because it moves on before the button is released. */
  press(at: Point, isTaken: boolean): void {
    this.#pressedId = this.messageAt(at, isTaken)?.id;
  }

  /**
   * Returns the message that a click drops, or `arrived` if the pressed one is no longer in flight.
   * A message that slides under a press on a machine does not take the click.
   */
  click(at: Point, isTaken: boolean): S | 'arrived' | undefined {
    const pressedId = this.#pressedId;
    this.#pressedId = undefined;
    if (pressedId) return this.#current().find(({ id }) => id === pressedId) ?? 'arrived';
    return isTaken ? undefined : this.messageAt(at, false);
  }
}
