import type { Act } from '../../../sim/aurora/intervention.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import * as f from '../faults.ts';
import type { Profile } from './profile.ts';
import { allAt, crashes, NONE, slotsDown, type TimedActs } from './profile-parts.ts';

/** Trouble with whoever writes and reads: F9 to F12. */
export const INSTANCE_PROFILES: readonly Profile[] = [
  {
    id: 'writer-crash',
    title: 'Repeated writer crashes',
    says: 'The writer and its successors crash, sometimes in the middle of crash recovery.',
    rows: ['F9'],
    changes: (rng) => ({ detects: rng.permille(700) }),
    always: (rng) => [
      { atPermille: rng.between(150, 500), act: { op: 'crash', target: INITIAL_WRITER_ID } },
    ],
    faults: [
      f.crashInstance,
      f.crashInstance,
      f.restoreInstance,
      f.restoreWriter,
      f.crashHost,
      f.restoreHost,
      f.dropNext,
      f.loss,
    ],
    count: [2, 8],
  },
  {
    id: 'ragged-edge',
    title: 'Crashes with partly delivered writes',
    says: 'Some segments miss the last batches before the writer crashes, so the log ends at a different LSN on each. A second recovery may face the same problem.',
    rows: ['F1', 'F9'],
    changes: (rng) => ({
      perSecond: rng.pick([400, 800]),
      lossPpm: rng.pick([50_000, 200_000, 400_000]),
      pgclRule: rng.pick(['scl', 'perRecord']),
      latencyPermille: rng.pick([1_000, 3_000]),
    }),
    always: (rng, cluster) => {
      const first = rng.between(200, 500);
      const hosts = f.hostsOf(cluster);
      return [
        ...allAt(first, crashes(rng.some(hosts, rng.below(3)))),
        ...allAt(first, [{ op: 'crash', target: INITIAL_WRITER_ID }]),
        ...allAt(first + rng.between(50, 300), [{ op: 'restore', target: INITIAL_WRITER_ID }]),
        ...allAt(first + rng.between(300, 450), crashes(rng.some(hosts, rng.below(3)))),
        ...allAt(first + rng.between(300, 490), [{ op: 'crash', target: INITIAL_WRITER_ID }]),
      ];
    },
    faults: [
      f.crashHost,
      f.restoreHost,
      f.crashInstance,
      f.restoreInstance,
      f.dropNext,
      f.isolate(f.hostsOf),
    ],
    count: [2, 8],
  },
  {
    id: 'holes',
    title: 'A crash with many gaps in the log',
    says: 'So many batches are lost that almost every segment has gaps. Then the writer and half of a protection group crash, and the writer recovers from the rest.',
    rows: ['F1', 'F9', 'F5'],
    changes: (rng) => ({
      perSecond: rng.pick([400, 800]),
      readPermille: 300,
      lossPpm: rng.pick([200_000, 350_000]),
      pgclRule: rng.pick(['perRecord', 'perRecord', 'scl']),
      groups: 1,
      pagesPerGroup: 31,
      hostsPerZone: 2,
      replicas: rng.between(0, 1),
    }),
    lengthMs: [60, 120],
    always: (rng, cluster) => {
      const first = rng.between(150, 400);
      const down = (atPermille: number): TimedActs => [
        ...slotsDown(3, 'crash')(rng, cluster).map(({ act }) => ({ atPermille, act })),
        { atPermille, act: { op: 'crash', target: INITIAL_WRITER_ID } },
      ];
      const hosts = f.hostsOf(cluster);
      const back = hosts.map((target): Act => ({ op: 'restore', target }));
      // Gossip would fill the holes before anybody recovers.
      const silence: Act = { op: 'partition', from: hosts, to: hosts, on: rng.permille(700) };
      return [
        { atPermille: 0, act: silence },
        ...down(first),
        { atPermille: first + 10, act: { op: 'restore', target: INITIAL_WRITER_ID } },
        ...allAt(first + 300, back),
        ...down(first + rng.between(250, 500)),
      ];
    },
    faults: [f.dropNext, f.restoreWriter, f.restoreHost],
    count: [1, 4],
  },
  {
    id: 'writer-cut-off',
    title: 'A partitioned writer keeps running',
    says: 'The writer cannot reach some or all storage nodes, and keeps running during a failover.',
    rows: ['F10'],
    changes: NONE,
    always: (rng, cluster) => allAt(rng.between(150, 500), f.partitionWriter(rng, cluster)),
    faults: [f.partitionWriter, f.healPartitions, f.promote, f.isolate(f.instancesOf), f.dropNext],
    count: [2, 7],
  },
  {
    id: 'two-writers',
    title: 'Split brain',
    says: 'Network links fail in one direction only, so two instances each act as the writer.',
    rows: ['F11'],
    changes: (rng) => ({ replicas: rng.between(1, 3) }),
    always: (rng) => [{ atPermille: rng.between(150, 500), act: { op: 'promote', target: null } }],
    faults: [f.promote, f.partitionWriter, f.partition, f.healPartitions, f.loss, f.slow],
    count: [2, 8],
  },
  {
    id: 'replicas',
    title: 'Slow and crashed read replicas',
    says: 'Read replicas fall behind, crash, and restart. Long reads on them delay garbage collection.',
    rows: ['F12'],
    changes: (rng) => ({ replicas: rng.between(1, 4), readPermille: rng.pick([300, 600]) }),
    faults: [f.crashReplica, f.restoreReplica, f.isolate(f.replicasOf), f.slow, f.dropNext],
    count: [3, 12],
  },
];
