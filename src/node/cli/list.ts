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

/** Returns all presets, fault profiles, mutations and invariants. */
export function executeListCommand(): Readonly<Record<string, readonly ListEntry[]>> {
  const presets = PRESETS.map(({ id, title, says }) => ({ id, title, says }));
  const mutations = PROTOCOL_MUTATIONS.map(({ id, title, says }) => ({ id, title, says }));
  const faults = FAULT_PROFILES.map(({ id, title, says }) => ({ id, title, says }));
  const invariants = [...INVARIANTS, ...LIVENESS_PROPERTIES].map(({ id, title, says }) => ({
    id,
    title,
    says,
  }));
  return { presets, faults, mutations, invariants };
}
