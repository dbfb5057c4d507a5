/** An encoder that is waited for and gives nothing for so long never will. */
const STALL_TIMEOUT_S = 20;

const NO_FRAMES_MESSAGE =
  'The browser’s video encoder is not producing frames. Try a smaller size or another browser.';

/** Follows how far a browser's encoder is: one that stalls says nothing, and would be waited for for ever. */
export class EncoderWatchdog {
  readonly #signal: AbortSignal;
  #encodedFrames = 0;
  #wake = (): void => {};

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  /** To be called with the number of each frame that it gives, from 0: it may leave some out. */
  onFrameEncoded(frame: number): void {
    this.#encodedFrames = Math.max(this.#encodedFrames, frame + 1);
    this.#wake();
  }

  /** Waits for work of the encoder, as long as frames come and nobody stops it. */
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
      // Counted, and not read off a clock: a computer that has slept has not waited.
      const timer = setInterval(checkProgress, 1_000);
      work.finally(() => clearInterval(timer)).then(resolve, reject);
    });
  }

  /** Waits in the same way until it is so many frames far. */
  async waitForFrames(frames: number): Promise<void> {
    while (this.#encodedFrames < frames)
      await this.guard(
        new Promise((resolve) => {
          this.#wake = resolve;
        }),
      );
  }

  /** For when no more can come. */
  assertHasFrames(): void {
    if (this.#encodedFrames === 0) throw new Error(NO_FRAMES_MESSAGE);
  }
}
