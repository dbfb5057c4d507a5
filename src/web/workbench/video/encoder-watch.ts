/** An encoder that is waited for and gives nothing for so long never will. */
const STALL_TIMEOUT_S = 20;

const NO_FRAMES =
  'The browser’s video encoder is not producing frames. Try a smaller size or another browser.';

/** Follows how far a browser's encoder is: one that stalls says nothing, and would be waited for for ever. */
export class EncoderWatch {
  readonly #stop: AbortSignal;
  #frames = 0;
  #wake = (): void => {};

  constructor(stop: AbortSignal) {
    this.#stop = stop;
  }

  /** To be called with the number of each frame that it gives, from 0: it may leave some out. */
  gave(frame: number): void {
    this.#frames = Math.max(this.#frames, frame + 1);
    this.#wake();
  }

  /** Waits for work of the encoder, as long as frames come and nobody stops it. */
  during(work: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      let [seen, silentS] = [this.#frames, 0];
      const checkProgress = (): void => {
        silentS = seen === this.#frames ? silentS + 1 : 0;
        seen = this.#frames;
        if (!this.#stop.aborted && silentS < STALL_TIMEOUT_S) return;
        clearInterval(timer);
        reject(this.#stop.reason ?? new Error(NO_FRAMES));
      };
      // Counted, and not read off a clock: a computer that has slept has not waited.
      const timer = setInterval(checkProgress, 1_000);
      work.finally(() => clearInterval(timer)).then(resolve, reject);
    });
  }

  /** Waits in the same way until it is so many frames far. */
  async reaches(frames: number): Promise<void> {
    while (this.#frames < frames)
      await this.during(
        new Promise((resolve) => {
          this.#wake = resolve;
        }),
      );
  }

  /** For when no more can come. */
  expectAny(): void {
    if (this.#frames === 0) throw new Error(NO_FRAMES);
  }
}
