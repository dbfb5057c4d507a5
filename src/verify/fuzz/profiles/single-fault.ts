import { millis } from '../../../sim/engine/time.ts';
import { isProgressGuaranteed, listSingleFaults } from '../../commit-stalls/single-faults.ts';
import type { FaultProfile } from './profile.ts';

export const SINGLE_FAULT_PROFILE: FaultProfile = {
  id: 'single-fault',
  title: 'One fault that spares the writer',
  says: 'One storage node, read replica, or Availability Zone fails permanently, the control plane is down, or a read view stays open. Commits must not stall.',
  matrixRows: [],
  overrides: (rng) => ({
    steadyLoad: true,
    // With more slow operations than this, the load alone would saturate the disks.
    tailPpm: rng.pick([0, 0, 10_000]),
    // Shorter than the suspicion timeout: a slow disk that gets its segment replaced would be a second fault.
    tailUs: millis(4),
    quorumModel: rng.pick(['4/6', '4/6', '4/6', 'full-tail']),
  }),
  lengthMs: [250, 500],
  script(rng, cluster) {
    // Drawn by kind first: most faults would otherwise be those of storage nodes.
    const faults = listSingleFaults(cluster).filter((fault) =>
      isProgressGuaranteed({ ...cluster, mutations: [] }, fault),
    );
    const kind = rng.pick([...new Set(faults.map((fault) => fault.kind))]);
    const { acts = [] } = rng.pick(faults.filter((fault) => fault.kind === kind)) ?? {};
    const atPermille = rng.between(0, 200);
    return acts.map((act) => ({ atPermille, act }));
  },
  faults: [],
  faultCount: [0, 0],
  scriptOnly: true,
  heals: false,
  boundsCommitStalls: true,
};
