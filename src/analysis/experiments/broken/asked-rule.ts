import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../../sim/aurora/settings/mutation-list.ts';

const USUAL = 'three-writes';

const named = (id: string | undefined): ProtocolMutation | undefined =>
  PROTOCOL_MUTATIONS.find((each) => each.id === id);

/** The rule that a link or a command asks about. */
export const mutationFromSettings = (settings: ReadonlyMap<string, string>): ProtocolMutation =>
  named(settings.get('rule')) ?? named(USUAL) ?? PROTOCOL_MUTATIONS[0];
