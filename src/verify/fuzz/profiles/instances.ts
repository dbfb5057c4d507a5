import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct, SIX_NODE_VOLUME } from '../../../sim/aurora/script-builders.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import * as f from '../faults.ts';
import type { FaultProfile, PermilleTimedActs, Script } from './profile.ts';
import { actsAtPermille, crashActs, failSegmentHosts } from './profile-helpers.ts';

/** A recovery is too short for random faults to hit after a restart, so some runs aim at it. */
const writerCrashScript: Script = (rng, cluster, restartPermille) => {
  const atPermille = rng.between(150, 500);
  const crash = actsAtPermille(atPermille, crashActs([INITIAL_WRITER_ID]));
  const [target] = f.replicaIds(cluster);
  if (restartPermille === 0 || !target || rng.chancePermille(600)) return crash;
  return [
    ...crash,
    { atPermille, act: { op: 'promote', target } },
    ...actsAtPermille(atPermille + restartPermille + rng.between(20, 150), crashActs([target])),
  ];
};

/** Profiles for failures of the writer and the replicas (rows F9 to F12 of the fault matrix). */
export const INSTANCE_PROFILES: readonly FaultProfile[] = [
  {
    id: 'writer-crash',
    title: 'Repeated writer crashes',
    says: 'The writer and its successors crash, sometimes in the middle of crash recovery.',
    matrixRows: ['F9'],
    overrides: (rng) => ({ detectsFailures: rng.chancePermille(700) }),
    failovers: 1,
    script: writerCrashScript,
    faults: [
      f.crashRandomInstance,
      ...f.INSTANCE_RESTARTS,
      f.restoreWriter,
      ...f.HOST_RESTARTS,
      f.dropNextMessage,
      f.setMessageLoss,
    ],
    faultCount: [2, 8],
  },
  {
    id: 'ragged-edge',
    title: 'Crashes with partly delivered writes',
    says: 'Some segments miss the last batches before the writer crashes, so the log ends at a different LSN on each. A second recovery may face the same problem.',
    matrixRows: ['F1', 'F9'],
    overrides: (rng) => ({
      perSecond: rng.pick([400, 800]),
      lossPpm: rng.pick([50_000, 200_000, 400_000]),
      pgclRule: rng.pick(['scl', 'perRecord']),
      latencyPermille: rng.pick([1_000, 3_000]),
    }),
    script: (rng, cluster) => {
      const first = rng.between(200, 500);
      const hosts = f.storageHostIds(cluster);
      return [
        ...actsAtPermille(first, crashActs(rng.sample(hosts, rng.below(3)))),
        ...actsAtPermille(first, crashActs([INITIAL_WRITER_ID])),
        ...actsAtPermille(first + rng.between(50, 300), [
          { op: 'restore', target: INITIAL_WRITER_ID },
        ]),
        ...actsAtPermille(
          first + rng.between(300, 450),
          crashActs(rng.sample(hosts, rng.below(3))),
        ),
        ...actsAtPermille(first + rng.between(300, 490), crashActs([INITIAL_WRITER_ID])),
      ];
    },
    faults: [
      ...f.HOST_RESTARTS,
      ...f.INSTANCE_RESTARTS,
      f.dropNextMessage,
      f.toggleIsolation(f.storageHostIds),
    ],
    faultCount: [2, 8],
  },
  {
    id: 'holes',
    title: 'A crash with many gaps in the log',
    says: 'So many batches are lost that almost every segment has gaps. Then the writer and half of a protection group crash, and the writer recovers from the rest.',
    matrixRows: ['F1', 'F9', 'F5'],
    overrides: (rng) => ({
      perSecond: rng.pick([400, 800]),
      readPermille: 300,
      lossPpm: rng.pick([200_000, 350_000]),
      pgclRule: rng.pick(['perRecord', 'perRecord', 'scl']),
      ...SIX_NODE_VOLUME,
      replicas: rng.between(0, 1),
    }),
    lengthMs: [60, 120],
    script: (rng, cluster) => {
      const first = rng.between(150, 400);
      const crashAt = (atPermille: number): PermilleTimedActs => [
        ...failSegmentHosts(3, 'crash')(rng, cluster).map(({ act }) => ({ atPermille, act })),
        { atPermille, act: { op: 'crash', target: INITIAL_WRITER_ID } },
      ];
      const hosts = f.storageHostIds(cluster);
      const restoreActs = hosts.map((target): Act => ({ op: 'restore', target }));
      // Usually block gossip, which would otherwise fill the gaps before crash recovery starts.
      const blockGossip = partitionAct(hosts, hosts, rng.chancePermille(700));
      return [
        { atPermille: 0, act: blockGossip },
        ...crashAt(first),
        { atPermille: first + 10, act: { op: 'restore', target: INITIAL_WRITER_ID } },
        ...actsAtPermille(first + 300, restoreActs),
        ...crashAt(first + rng.between(250, 500)),
      ];
    },
    faults: [f.dropNextMessage, f.restoreWriter, f.restoreHost],
    faultCount: [1, 4],
  },
  {
    id: 'writer-cut-off',
    title: 'A partitioned writer keeps running',
    says: 'The writer cannot reach some or all storage nodes, and keeps running during a failover.',
    matrixRows: ['F10'],
    failovers: 1,
    script: (rng, cluster) =>
      actsAtPermille(rng.between(150, 500), f.partitionWriter(rng, cluster)),
    faults: [
      f.partitionWriter,
      f.healPartitions,
      f.promoteBesideWriter,
      f.toggleIsolation(f.allInstanceIds),
      f.dropNextMessage,
    ],
    faultCount: [2, 7],
  },
  {
    id: 'two-writers',
    title: 'Split brain',
    says: 'Network links fail in one direction only, so two instances each act as the writer.',
    matrixRows: ['F11'],
    overrides: (rng) => ({ replicas: rng.between(1, 3) }),
    failovers: 1,
    script: (rng, cluster) =>
      actsAtPermille(rng.between(150, 500), [
        ...f.missShutdown(rng, cluster),
        { op: 'promote', target: null },
      ]),
    faults: [
      f.promoteBesideWriter,
      f.partitionWriter,
      f.partitionNetwork,
      f.healPartitions,
      f.setMessageLoss,
      f.toggleSlowNode,
    ],
    faultCount: [2, 8],
  },
  {
    id: 'replicas',
    title: 'Slow and crashed read replicas',
    says: 'Read replicas fall behind, crash, and restart. Long reads on them delay garbage collection.',
    matrixRows: ['F12'],
    overrides: (rng) => ({ replicas: rng.between(1, 4), readPermille: rng.pick([300, 600]) }),
    faults: [
      f.crashReplica,
      f.restoreReplica,
      f.toggleIsolation(f.replicaIds),
      f.toggleSlowNode,
      f.dropNextMessage,
    ],
    faultCount: [3, 12],
  },
];
