import { MUTATIONS, type Mutation } from '../../../sim/aurora/settings/mutation-list.ts';

const USUAL = 'three-writes';

const named = (id: string | undefined): Mutation | undefined =>
  MUTATIONS.find((each) => each.id === id);

/** The rule that a link or a command asks about. */
export const mutationFromSettings = (settings: ReadonlyMap<string, string>): Mutation =>
  named(settings.get('rule')) ?? named(USUAL) ?? MUTATIONS[0];
