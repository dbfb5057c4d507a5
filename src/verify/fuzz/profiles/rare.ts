import type { Act } from '../../../sim/aurora/intervention.ts';
import { partitionAct } from '../../../sim/aurora/script-builders.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import {
  CONTROL_PLANE_ID,
  hostIds,
  INITIAL_WRITER_ID,
  initialHostOf,
  replicaId,
  SLOTS,
  segmentId,
  zoneOfHost,
} from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { millis } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile, PermilleTimedActs } from './profile.ts';
import { actsAtPermille } from './profile-helpers.ts';

const RARE_TIMINGS_PROFILE: FaultProfile = {
  id: 'odd-moments',
  title: 'Rare timings',
  says: 'Forces rare cases: storage nodes destroyed while restarting or partitioned, pages corrupted during catch-up, and clients or replaced segments that cannot reach any peer.',
  matrixRows: ['F3', 'F13', 'F15'],
  overrides: (rng) => ({
    hostsPerZone: 4,
    groups: 1,
    pagesPerGroup: 31,
    replicas: rng.between(0, 1),
    lossPpm: rng.pick([0, 50_000, 200_000]),
    perSecond: rng.pick([60, 100]),
  }),
  lengthMs: [250, 700],
  // Destroy at most two storage nodes, because progress is not guaranteed beyond that.
  script: (rng, cluster) => [
    ...actsAtPermille(rng.between(10, 300), f.replaceSegment(rng, cluster)),
    ...actsAtPermille(rng.between(200, 700), f.toggleControlPlane(rng, cluster)),
    ...actsAtPermille(rng.below(1_000), f.destroyRestartingHost(rng, cluster)),
    ...(rng.chancePermille(500)
      ? actsAtPermille(rng.below(1_000), f.destroyHost(rng, cluster))
      : []),
  ],
  faults: [
    f.toggleControlPlane,
    f.replaceSegment,
    f.corruptRandomPage,
    f.corruptRandomPage,
    ...f.HOST_RESTARTS,
    ...f.INSTANCE_RESTARTS,
  ],
  faultCount: [4, 10],
};

const partitionBothWays = (from: readonly ActorId[], to: readonly ActorId[]): readonly Act[] => [
  { op: 'partition', from, to, on: true },
  { op: 'partition', from: to, to: from, on: true },
];

/**
 * Replaces a segment while its storage node is partitioned from the control plane, so the old
 * segment keeps acting as a member. The node may then restart or be destroyed.
 */
function staleMemberScript(rng: SeededRng, cluster: ClusterConfig): PermilleTimedActs {
  const slot = rng.pick(SLOTS) ?? 'a';
  const host = initialHostOf(cluster, 0, slot);
  const target = segmentId(0, slot);
  return [
    ...actsAtPermille(50, [
      { op: 'replace', target, reason: 'hot' },
      ...partitionBothWays([CONTROL_PLANE_ID], [host]),
    ]),
    ...(rng.chancePermille(500)
      ? [
          ...actsAtPermille(rng.between(300, 600), [{ op: 'crash', target: host }]),
          ...actsAtPermille(rng.between(600, 800), [{ op: 'restore', target: host }]),
        ]
      : []),
    ...(rng.chancePermille(500)
      ? actsAtPermille(rng.between(400, 950), [{ op: 'lose', target: host }])
      : []),
  ];
}

/**
 * Blocks messages from one zone's storage nodes to the control plane during a segment replacement,
 * so the control plane has to repeat its request to host the new segment.
 */
function oneWayPartitionScript(rng: SeededRng, cluster: ClusterConfig): PermilleTimedActs {
  const slot = rng.pick(SLOTS) ?? 'a';
  const zone = zoneOfHost(initialHostOf(cluster, 0, slot));
  const hosts = hostIds(cluster.hostsPerZone).filter((host) => zoneOfHost(host) === zone);
  const target = segmentId(0, slot);
  return [
    ...actsAtPermille(100, [
      partitionAct(hosts, [CONTROL_PLANE_ID], true),
      { op: 'replace', target, reason: 'hot' },
    ]),
    ...actsAtPermille(rng.between(700, 950), [partitionAct(hosts, [CONTROL_PLANE_ID], false)]),
  ];
}

/**
 * Restarts a storage node while it is partitioned from its peers, then corrupts some of its pages.
 */
function isolatedCorruptHostScript(rng: SeededRng, cluster: ClusterConfig): PermilleTimedActs {
  const slot = rng.pick(SLOTS) ?? 'a';
  const { pagesPerGroup } = cluster;
  const target = initialHostOf(cluster, 0, slot);
  const damage = Array.from(
    { length: 8 },
    (): Act => ({
      op: 'corrupt',
      target: segmentId(0, slot),
      page: rng.below(pagesPerGroup),
    }),
  );
  return [
    ...actsAtPermille(rng.between(50, 300), [{ op: 'crash', target }]),
    ...actsAtPermille(rng.between(300, 500), [
      { op: 'restore', target },
      { op: 'isolate', target, on: true },
    ]),
    ...actsAtPermille(rng.between(500, 900), damage),
  ];
}

/**
 * Partitions a replica from the other instances and the control plane, then reads from it after the
 * page versions that it needs may have been garbage collected.
 */
function isolatedReplicaScript(rng: SeededRng, cluster: ClusterConfig): PermilleTimedActs {
  const others = [
    INITIAL_WRITER_ID,
    CONTROL_PLANE_ID,
    ...f.replicaIds(cluster).filter((id) => id !== replicaId(0)),
  ];
  const reads = Array.from({ length: 6 }, () =>
    actsAtPermille(rng.between(700, 1_000), [{ op: 'read', target: replicaId(0) }]),
  );
  return [...actsAtPermille(20, partitionBothWays(others, [replicaId(0)])), ...reads.flat()];
}

const STALE_MEMBERS_PROFILE: FaultProfile = {
  id: 'left-behind',
  title: 'Stale segments and read replicas',
  says: 'For several seconds, replaced segments miss the membership change, storage nodes are partitioned in one direction, and a read replica serves reads without its writer.',
  matrixRows: ['F3', 'F12', 'F13'],
  overrides: (rng) => ({
    hostsPerZone: 3,
    groups: 1,
    // Prevent volume growth. Automatic repair is off in this profile, so a destroyed storage node
    // must not also hold a segment of a second protection group.
    maxGroups: 1,
    pagesPerGroup: 31,
    replicas: rng.between(1, 2),
    cachePages: 16,
    segmentBytes: rng.pick([100_000, 2_000_000_000]),
    perSecond: rng.pick([20, 40]),
    readPermille: 100,
    detectsFailures: false,
  }),
  lengthMs: [2_600, 3_600],
  script: (rng, cluster) =>
    rng
      .sample(
        [
          staleMemberScript,
          oneWayPartitionScript,
          isolatedCorruptHostScript,
          isolatedReplicaScript,
        ],
        rng.between(1, 2),
      )
      .flatMap((script) => script(rng, cluster)),
  faults: [...f.HOST_RESTARTS, f.restoreWriter, f.dropNextMessage],
  faultCount: [0, 3],
};

const LONG_WRITER_OUTAGE_PROFILE: FaultProfile = {
  id: 'nobody-to-ask',
  title: 'A long writer outage',
  says: 'The writer is down for longer than the clients’ timeout.',
  matrixRows: ['F9'],
  overrides: () => ({
    groups: 1,
    pagesPerGroup: 31,
    replicas: 0,
    connections: 2,
    perSecond: 20,
    backupEveryUs: 0,
    scrubEveryUs: millis(30_000),
    detectsFailures: false,
    endpointUs: millis(1_000),
  }),
  lengthMs: [60_500, 62_000],
  script: () => actsAtPermille(10, [{ op: 'crash', target: INITIAL_WRITER_ID }]),
  faults: [...f.HOST_RESTARTS, f.dropNextMessage],
  faultCount: [0, 3],
};

/**
 * Profiles that force situations that rarely arise at random. They are excluded from the swarm
 * profile because they destroy storage nodes and take long to run.
 */
export const RARE_FAULT_PROFILES: readonly FaultProfile[] = [
  RARE_TIMINGS_PROFILE,
  STALE_MEMBERS_PROFILE,
  LONG_WRITER_OUTAGE_PROFILE,
];
