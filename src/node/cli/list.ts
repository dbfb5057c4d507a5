import { PRESETS } from '../../scenario/presets.ts';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import { FAULT_PROFILES } from '../../verify/fuzz/profiles/profiles.ts';
import { INVARIANTS } from '../../verify/invariants/catalog.ts';
import { LIVENESS_PROPERTIES } from '../../verify/invariants/liveness.ts';

/** A preset, fault profile, mutation or invariant in the output of `list`. */
interface ListEntry {
  readonly id: string;
  readonly title: string;
  readonly says: string;
}

const toEntry = ({ id, title, says }: ListEntry): ListEntry => ({ id, title, says });

/** Returns all presets, fault profiles, mutations and invariants. */
export const executeListCommand = () => ({
  presets: PRESETS.map(toEntry),
  faults: FAULT_PROFILES.map(toEntry),
  mutations: PROTOCOL_MUTATIONS.map(toEntry),
  invariants: [...INVARIANTS, ...LIVENESS_PROPERTIES].map(toEntry),
});
