import { millis } from '../../../sim/engine/time.ts';
import { promisesProgress, singleFaults } from '../../commit-stalls/single-faults.ts';
import type { Profile } from './profile.ts';

export const SINGLE_FAULT: Profile = {
  id: 'single-fault',
  title: 'One fault that spares the writer',
  says: 'One storage node, read replica, or Availability Zone fails permanently, the control plane is down, or a read view stays open. Commits must not stall.',
  rows: [],
  changes: (dice) => ({
    steady: true,
    // With more slow operations than this, the load alone would saturate the disks.
    tailPpm: dice.pick([0, 0, 10_000]),
    // Shorter than the suspicion timeout: a slow disk that gets its segment replaced would be a second fault.
    tailUs: millis(4),
    quorumModel: dice.pick(['4/6', '4/6', '4/6', 'full-tail']),
  }),
  lengthMs: [250, 500],
  always(dice, cluster) {
    // Drawn by kind first: most faults would otherwise be those of storage nodes.
    const faults = singleFaults(cluster).filter((fault) =>
      promisesProgress({ ...cluster, mutations: [] }, fault),
    );
    const kind = dice.pick([...new Set(faults.map((fault) => fault.kind))]);
    const { acts = [] } = dice.pick(faults.filter((fault) => fault.kind === kind)) ?? {};
    const atPermille = dice.between(0, 200);
    return acts.map((act) => ({ atPermille, act }));
  },
  faults: [],
  count: [0, 0],
  isAll: true,
  heals: false,
  boundsCommitStalls: true,
};
