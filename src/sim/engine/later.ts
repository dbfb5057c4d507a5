import { InvariantError } from './assert.ts';

/**
 * A part of the program that the first picture does without, so that it need not wait for it. Who can be asked for
 * more brings it first: see `src/scenario/whole.ts`.
 */
export class Later<Part> {
  #part: Part | null = null;

  bring(part: Part | null): void {
    this.#part = part;
  }

  get part(): Part {
    if (this.#part === null)
      throw new InvariantError('a lazily loaded module was used before it was loaded');
    return this.#part;
  }

  /** Returns a stand-in for one function of the module, which can be wired up before the module is loaded. */
  forward<Name extends keyof Part>(name: Name): Part[Name] {
    type Call = (...args: readonly unknown[]) => unknown;
    const call: Call = (...args) => (this.part[name] as Call)(...args);
    return call as Part[Name];
  }
}
