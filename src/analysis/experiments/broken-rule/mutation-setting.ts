import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../../sim/aurora/settings/mutation-list.ts';

const DEFAULT_MUTATION_ID = 'three-writes';

const findMutation = (id: string | undefined): ProtocolMutation | undefined =>
  PROTOCOL_MUTATIONS.find((each) => each.id === id);

/**
 * Returns the mutation named by the query's `rule` setting, or the default if the setting is
 * missing or unknown.
 */
export const mutationFromSettings = (settings: ReadonlyMap<string, string>): ProtocolMutation =>
  findMutation(settings.get('rule')) ?? findMutation(DEFAULT_MUTATION_ID) ?? PROTOCOL_MUTATIONS[0];
