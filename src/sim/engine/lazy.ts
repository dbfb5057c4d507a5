import { InvariantError } from './assert.ts';

/**
 * A slot for engine code that the first picture does not need, which keeps that code out of the first script. The engine
 * is synchronous, so an entry point must fill the slot before a run uses it: see `src/scenario/load-all-modules.ts`.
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

  /** Returns a stand-in for one function of the module, which can be wired up before the module is loaded. */
  forward<Name extends keyof Module>(name: Name): Module[Name] {
    type Call = (...args: readonly unknown[]) => unknown;
    const call: Call = (...args) => (this.module[name] as Call)(...args);
    return call as Module[Name];
  }
}
