/** A match that is farther ahead than this many characters belongs to something else. */
const MAX_DISTANCE = 8_000;

/**
 * Looks ahead for a line in which a pattern starts. Thousands of lines in a row can ask for the same
 * one, so the result is kept until the caller has passed it.
 */
export class LineSearch {
  readonly #text: string;
  readonly #pattern: RegExp;
  readonly #limits: readonly RegExp[];
  #stop = { end: -1, matchEnd: Infinity };

  /** A line that matches one of `limits` ends the search without a result. */
  constructor(text: string, pattern: RegExp, limits: readonly RegExp[]) {
    this.#text = text;
    this.#pattern = new RegExp(`.*?(?:${pattern.source})`, 'my');
    this.#limits = limits;
  }

  /** Returns the length from `at` to the end of that line, or 0. `at` must never decrease. */
  lengthFrom(at: number): number {
    if (at > this.#stop.end) this.#stop = this.#findStop(at);
    const { end, matchEnd } = this.#stop;
    return matchEnd - at <= MAX_DISTANCE ? end - at : 0;
  }

  #findStop(at: number) {
    const lines = /.+/g;
    lines.lastIndex = at;
    for (const { 0: line, index } of this.#text.matchAll(lines)) {
      if (!line.trim()) continue;
      const end = index + line.length;
      if (this.#limits.some((limit) => limit.test(line))) return { end, matchEnd: Infinity };
      this.#pattern.lastIndex = index;
      if (this.#pattern.test(this.#text)) return { end, matchEnd: this.#pattern.lastIndex };
    }
    return { end: Infinity, matchEnd: Infinity };
  }
}
