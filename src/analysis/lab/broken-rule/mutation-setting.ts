import { getMutation, type ProtocolMutation } from '../../../sim/aurora/settings/mutation-list.ts';
import { MUTATION_NAMES } from '../../../sim/aurora/settings/mutation-names.ts';

const DEFAULT_MUTATION_ID = 'three-writes';

/**
 * Returns the mutation named by the query's `rule` setting, or the default if the setting is
 * missing or unknown.
 */
export const mutationFromSettings = (settings: ReadonlyMap<string, string>): ProtocolMutation =>
  getMutation(MUTATION_NAMES.find((id) => id === settings.get('rule')) ?? DEFAULT_MUTATION_ID);
