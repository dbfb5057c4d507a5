import type { MutationName } from './mutation-list.ts';

export type { MutationName };

/** Whether a rule is broken in the run that this belongs to. */
export const hasMutation = (mutations: readonly MutationName[], name: MutationName): boolean =>
  mutations.length > 0 && mutations.includes(name);
