/**
 * Applies the console's calls in the order in which they were made, even if the script does not
 * await them. A call waits only while an earlier one has not started. It can therefore still
 * interrupt a long seek that is under way.
 */
export class CallQueue {
  #lastCall: Promise<unknown> = Promise.resolve();
  #waitingCount = 0;

  /** Applies a call synchronously, unless an earlier one is waiting. */
  apply<T>(call: () => T | Promise<T>): T | Promise<T> {
    return this.#waitingCount === 0 ? call() : this.prepareAndApply(async () => call);
  }

  /** Applies the call that `prepare` resolves to. Later calls wait for both steps. */
  prepareAndApply<T>(prepare: () => Promise<() => T | Promise<T>>): Promise<T> {
    const turn = this.#waitingCount++ === 0 ? Promise.resolve() : this.#lastCall;
    const result = turn.then(prepare).then(
      (call) => {
        this.#waitingCount--;
        return call();
      },
      (error: unknown) => {
        this.#waitingCount--;
        throw error;
      },
    );
    // The caller receives the error, and the next call goes ahead.
    this.#lastCall = Promise.allSettled([result]);
    return result;
  }
}
