import { millis } from '../../../sim/engine/time.ts';
import { isProgressGuaranteed, listSingleFaults } from '../../commit-stalls/single-faults.ts';
import { SCRIPT_ONLY_DEFAULTS } from './divergence.ts';
import type { FaultProfile } from './profile.ts';

export const SINGLE_FAULT_PROFILE: FaultProfile = {
  ...SCRIPT_ONLY_DEFAULTS,
  id: 'single-fault',
  title: 'One fault that spares the writer',
  says: 'One storage node, read replica, or Availability Zone fails permanently, the control plane is down, or a read view stays open. Commits must not stall.',
  overrides: (rng) => ({
    steadyLoad: true,
    // If slow disk operations were more frequent than this, the workload alone would saturate the
    // disks.
    tailPpm: rng.pick([0, 0, 10_000]),
    // Keep this below the timeout for suspecting a segment. Replacing a segment because of a slow
    // disk would be a second fault.
    tailUs: millis(4),
    quorumModel: rng.pick(['4/6', '4/6', '4/6', 'full-tail']),
  }),
  lengthMs: [250, 500],
  script(rng, cluster) {
    // Pick the kind of fault first. A uniform pick would mostly yield storage node faults.
    const faults = listSingleFaults(cluster).filter((fault) =>
      isProgressGuaranteed({ ...cluster, mutations: [] }, fault),
    );
    const kind = rng.pick([...new Set(faults.map((fault) => fault.kind))]);
    const { acts = [] } = rng.pick(faults.filter((fault) => fault.kind === kind)) ?? {};
    const atPermille = rng.between(0, 200);
    return acts.map((act) => ({ atPermille, act }));
  },
  boundsCommitStalls: true,
};
