import { PRESETS } from '../../scenario/presets.ts';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import { FAULT_PROFILES } from '../../verify/fuzz/profiles/profiles.ts';
import { INVARIANTS } from '../../verify/invariants/catalog.ts';
import type { Rule } from '../../verify/invariants/invariant.ts';
import { LIVENESS_PROPERTIES } from '../../verify/invariants/liveness.ts';

const toEntry = ({ id, title, says }: Rule): Rule => ({ id, title, says });

export const executeListCommand = () => ({
  presets: PRESETS.map(toEntry),
  faults: FAULT_PROFILES.map(toEntry),
  mutations: PROTOCOL_MUTATIONS.map(toEntry),
  invariants: [...INVARIANTS, ...LIVENESS_PROPERTIES].map(toEntry),
});
