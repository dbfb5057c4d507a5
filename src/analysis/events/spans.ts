import type { Micros } from '../../sim/engine/time.ts';

/**
 * An interval of simulated time during which a condition held. `toUs` is null while the condition
 * still holds.
 */
export interface TimeSpan<K extends string = string> {
  readonly kind: K;
  /** The ID of the node, zone, or instance that the span refers to. */
  readonly id: string;
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
}

/** When there are more spans than this, the oldest half is dropped. */
const MAX_SPANS = 2_000;

/**
 * Records time spans as they begin and end. At most one span is open for each combination of kind
 * and ID.
 */
export class SpanTracker<K extends string> {
  #all: TimeSpan<K>[] = [];

  /** All spans, ordered by start time. */
  get all(): readonly TimeSpan<K>[] {
    return this.#all;
  }

  /** Opens a span. Does nothing if a span with this kind and ID is already open. */
  begin(kind: K, id: string, fromUs: Micros): void {
    if (this.#indexOfOpen(kind, id) >= 0) return;
    this.#all.push({ kind, id, fromUs, toUs: null });
    if (this.#all.length > MAX_SPANS) this.#all = this.#all.slice(-MAX_SPANS / 2);
  }

  /** Closes the open span with this kind and ID, if there is one. */
  end(kind: K, id: string, toUs: Micros): void {
    const index = this.#indexOfOpen(kind, id);
    const open = this.#all[index];
    if (open) this.#all[index] = { ...open, toUs };
  }

  #indexOfOpen(kind: K, id: string): number {
    return this.#all.findLastIndex(
      (span) => span.toUs === null && span.kind === kind && span.id === id,
    );
  }
}
