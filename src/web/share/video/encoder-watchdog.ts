/** How long the encoder may go without producing a frame before it is considered stalled. */
const STALL_TIMEOUT_S = 20;

const NO_FRAMES_MESSAGE =
  'The browser’s video encoder is not producing frames. Try a smaller size or another browser.';

/**
 * Detects a stalled browser video encoder. A stalled encoder reports no error, so the export would
 * otherwise hang forever.
 */
export class EncoderWatchdog {
  readonly #signal: AbortSignal;
  #encodedFrames = 0;
  #wake = (): void => {};

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /**
   * Records that the encoder produced the frame with this zero-based index. The encoder may drop
   * frames, so indexes can have gaps.
   */
  onFrameEncoded(frame: number): void {
    this.#encodedFrames = Math.max(this.#encodedFrames, frame + 1);
    this.#wake();
  }

  /**
   * Waits for `work`. Rejects if the export is aborted or the encoder produces no frame for
   * `STALL_TIMEOUT_S`.
   */
  guard(work: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      let [lastFrameCount, stalledS] = [this.#encodedFrames, 0];
      const checkProgress = (): void => {
        stalledS = lastFrameCount === this.#encodedFrames ? stalledS + 1 : 0;
        lastFrameCount = this.#encodedFrames;
        if (!this.#signal.aborted && stalledS < STALL_TIMEOUT_S) return;
        clearInterval(timer);
        reject(this.#signal.reason ?? new Error(NO_FRAMES_MESSAGE));
      };
      // Count ticks instead of reading the clock, so that time the computer spends asleep does not
      // count as a stall.
      const timer = setInterval(checkProgress, 1_000);
      work.finally(() => clearInterval(timer)).then(resolve, reject);
    });
  }

  /**
   * Waits until the encoder has reached the given frame count. Rejects in the same cases as
   * `guard`.
   */
  async waitForFrames(frames: number): Promise<void> {
    while (this.#encodedFrames < frames)
      await this.guard(
        new Promise((resolve) => {
          this.#wake = resolve;
        }),
      );
  }

  /** Throws if the encoder produced no frames. Call this after the output has been finalized. */
  assertHasFrames(): void {
    if (this.#encodedFrames === 0) throw new Error(NO_FRAMES_MESSAGE);
  }
}
