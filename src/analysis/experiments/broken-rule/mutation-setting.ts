import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../../sim/aurora/settings/mutation-list.ts';

const DEFAULT_MUTATION_ID = 'three-writes';

const findMutation = (id: string | undefined): ProtocolMutation | undefined =>
  PROTOCOL_MUTATIONS.find((each) => each.id === id);

/** The rule that a link or a command asks about. */
export const mutationFromSettings = (settings: ReadonlyMap<string, string>): ProtocolMutation =>
  findMutation(settings.get('rule')) ?? findMutation(DEFAULT_MUTATION_ID) ?? PROTOCOL_MUTATIONS[0];
