import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import * as f from '../faults.ts';
import type { Profile } from './profile.ts';

/** Whoever may be the writer by then. */
const patchWriter: f.Fault = (_, cluster) =>
  [INITIAL_WRITER_ID, ...f.replicasOf(cluster)].map((target) => ({ op: 'patch', target }));

export const WRITER_PATCH: Profile = {
  id: 'writer-patch',
  title: 'The writer is patched',
  says: 'The writer is patched under load, and may crash, be partitioned, or fail over during the patch.',
  rows: [],
  changes: (rng) => ({ detects: rng.permille(700), perSecond: rng.pick([50, 200]) }),
  // A restart takes 100 ms.
  lengthMs: [150, 350],
  always: (rng) => [
    { atPermille: rng.between(20, 300), act: { op: 'patch', target: INITIAL_WRITER_ID } },
  ],
  faults: [
    ...[patchWriter, patchWriter, f.crashInstance, f.restoreInstance, f.promote, f.control],
    ...[f.isolate(() => [INITIAL_WRITER_ID]), f.crashHost, f.loss],
  ],
  count: [0, 6],
};
