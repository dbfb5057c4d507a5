import type { MutationName } from './mutation-names.ts';

export type { MutationName };

/** True if the named protocol rule is deliberately broken in this run. */
export const hasMutation = (mutations: readonly MutationName[], name: MutationName): boolean =>
  mutations.length > 0 && mutations.includes(name);
