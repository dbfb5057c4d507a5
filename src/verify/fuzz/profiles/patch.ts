import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import * as f from '../faults.ts';
import type { FaultProfile } from './profile.ts';

export const WRITER_PATCH_PROFILE: FaultProfile = {
  id: 'writer-patch',
  title: 'The writer is patched',
  says: 'The writer is patched under load, and may crash, be partitioned, or fail over during the patch.',
  overrides: (rng) => ({
    detectsFailures: rng.chancePermille(700),
    perSecond: rng.pick([50, 200]),
  }),
  // Long enough to cover a restart, which takes 100 ms.
  lengthMs: [150, 350],
  script: (rng) => [
    { atPermille: rng.between(20, 300), act: { op: 'patch', target: INITIAL_WRITER_ID } },
  ],
  faults: [
    f.patchWriter,
    f.patchWriter,
    ...f.INSTANCE_RESTARTS,
    f.promoteReplica,
    f.toggleControlPlane,
    ...[f.toggleIsolation(() => [INITIAL_WRITER_ID]), f.crashHost, f.setMessageLoss],
  ],
  faultCount: [0, 6],
};
