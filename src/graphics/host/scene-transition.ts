import { easeCubicInOut } from 'd3-ease';
import type { Scene } from '../scene/drawing/display-list.ts';

const DURATION_MS = 450;
/** A new picture's first frames are slow, so no frame advances the transition by more than this. */
const MAX_FRAME_MS = 60;

/** Returns the scene that lies `progress` (0 to 1) of the way between two others. */
export type SceneTween = (from: Scene, to: Scene, progress: number) => Scene;

/** Times the transition from one scene to the next. It requests frames only while it runs. */
export class SceneTransition {
  readonly #onFrame: () => void;
  #running: { readonly from: Scene; readonly tween: SceneTween } | null = null;
  #elapsedMs = 0;
  #frameRequest = 0;

  /** `onFrame` must paint. Its last call comes after the transition has ended. */
  constructor(onFrame: () => void) {
    this.#onFrame = onFrame;
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  start(from: Scene, tween: SceneTween): void {
    this.stop();
    this.#running = { from, tween };
    this.#elapsedMs = 0;
    let lastMs: number | null = null;
    const advance = (nowMs: number): void => {
      this.#elapsedMs += Math.min(nowMs - (lastMs ?? nowMs), MAX_FRAME_MS);
      lastMs = nowMs;
      if (this.#elapsedMs < DURATION_MS) this.#frameRequest = requestAnimationFrame(advance);
      else this.#running = null;
      this.#onFrame();
    };
    this.#frameRequest = requestAnimationFrame(advance);
  }

  stop(): void {
    cancelAnimationFrame(this.#frameRequest);
    this.#running = null;
  }

  /** Returns the scene to paint now. `to` can change meanwhile, because the simulation keeps running. */
  sceneToward = (to: Scene): Scene =>
    this.#running?.tween(this.#running.from, to, easeCubicInOut(this.#elapsedMs / DURATION_MS)) ??
    to;
}
