import { InvariantError } from './assert.ts';

/**
 * Holds a lazily loaded module, which keeps code that the first frame does not need out of the
 * initial bundle. The engine is synchronous, so an entry point must load the module before a run
 * uses it. See `src/scenario/load-all-modules.ts`.
 */
export class Lazy<Module> {
  #module: Module | null = null;

  load(module: Module | null): void {
    this.#module = module;
  }

  get module(): Module {
    if (this.#module === null)
      throw new InvariantError('a lazily loaded module was used before it was loaded');
    return this.#module;
  }

  /**
   * Returns a wrapper for one of the module's functions. The wrapper can be referenced before the
   * module is loaded.
   */
  forward<Name extends keyof Module>(name: Name): Module[Name] {
    type Call = (...args: readonly unknown[]) => unknown;
    const call: Call = (...args) => (this.module[name] as Call)(...args);
    return call as Module[Name];
  }
}
