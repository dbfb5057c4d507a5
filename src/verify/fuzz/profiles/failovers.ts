/** Profiles in which a failover itself meets a fault. */

import type { Act } from '../../../sim/aurora/intervention.ts';
import { selectAllOrdersStatement, sqlAct } from '../../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT, INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import { millis } from '../../../sim/engine/time.ts';
import * as f from '../faults.ts';
import { APPLICATION_PROFILE } from './application.ts';
import { randomDeployment } from './deployment.ts';
import { addInstance, failInstance, failZone } from './permanent.ts';
import type { FaultProfile } from './profile.ts';

/** Cuts an instance off from a write quorum, in one direction. Its heartbeats continue. */
const cutFromStorage: f.FaultGenerator = (rng, cluster) => {
  const instance = rng.sample(f.allInstanceIds(cluster), 1);
  const hosts = rng.sample(f.storageHostIds(cluster), rng.between(3, 6));
  const [from, to] = rng.chancePermille(500) ? [instance, hosts] : [hosts, instance];
  return [{ op: 'partition', from, to, on: true }];
};

/** Sessions that the background requests do not use, so that each opens a new connection. */
const NEW_SESSIONS = [105, 106, 107];

const READ_ONE_ROW = { ...selectAllOrdersStatement(), limit: 1 };

const killAndRestart: f.FaultGenerator = (rng, cluster) =>
  rng.sample([...f.allInstanceIds(cluster), 'W2'], 1).flatMap((target): Act[] => [
    { op: 'crash', target },
    { op: 'restore', target },
  ]);

/** A promotion's restart of 550 ms is longer than a boot, unlike in the other small clusters. */
const SLOW_DETECTION = {
  on: true,
  heartbeatUs: millis(50),
  instanceUs: millis(250),
  segmentUs: millis(250),
  endpointUs: millis(20),
};

export const FAILOVER_PROFILES: readonly FaultProfile[] = [
  {
    id: 'failovers',
    title: 'Failovers that go wrong',
    says: 'Writers and their successors fail, restart or lose their links to storage, with or without a deployment, while new sessions connect. Some faults never heal.',
    matrixRows: ['F4', 'F9', 'F10', 'F11'],
    overrides: (rng) => ({
      ...(rng.chancePermille(400)
        ? randomDeployment(rng)
        : { replicas: rng.pick([0, 1, 1, 2, 3]) }),
      detectsFailures: true,
      source: 'sql',
      hostsPerZone: 2,
      perSecond: 100,
    }),
    script: (rng) =>
      NEW_SESSIONS.map((session) => ({
        atPermille: rng.below(1_000),
        act: sqlAct(session, CLUSTER_ENDPOINT, READ_ONE_ROW),
      })),
    permanentFaults: (rng, cluster) =>
      rng
        .sample(
          [failZone, failInstance, failInstance, cutFromStorage, cutFromStorage],
          rng.between(1, 3),
        )
        .flatMap((fail) => fail(rng, cluster)),
    faults: [
      ...[f.crashWriter, f.crashRandomInstance, f.crashRandomInstance, f.restoreRandomInstance],
      ...[f.promoteReplica, f.toggleIsolation(f.allInstanceIds), f.toggleControlPlane, addInstance],
    ],
    faultCount: [1, 6],
    lengthMs: [150, 500],
  },
  {
    ...APPLICATION_PROFILE,
    id: 'lost-readers',
    title: 'An application that loses its readers',
    says: 'Some or all replicas crash and never return, while an application with random settings runs.',
    matrixRows: ['F9', 'F12'],
    permanentFaults: (rng, cluster) =>
      [f.crashReplica, f.crashReplica].flatMap((crash) => crash(rng, cluster)),
    faults: [f.crashWriter, f.promoteReplica, f.partitionApplication, addInstance],
    faultCount: [0, 2],
  },
  {
    id: 'target-killed',
    title: 'A failover’s target is killed',
    says: 'Instances are killed and restarted during a failover, with or without a deployment. No promotion may take less than its restart.',
    matrixRows: ['F9'],
    overrides: (rng) => {
      const { deployment } = randomDeployment(rng);
      const times = { promotionUs: millis(550), demotionUs: millis(rng.pick([200, 700])) };
      return {
        ...(deployment && rng.chancePermille(400) && { deployment: { ...deployment, ...times } }),
        detection: SLOW_DETECTION,
        replicas: rng.pick([0, 1, 1, 1, 2]),
        hostsPerZone: 2,
        perSecond: 20,
      };
    },
    script: (rng) => [
      {
        atPermille: rng.below(100),
        act: rng.pick<Act>([
          { op: 'crash', target: INITIAL_WRITER_ID },
          { op: 'promote', target: null },
        ]),
      },
    ],
    faults: [killAndRestart, killAndRestart, ...f.INSTANCE_RESTARTS, f.promoteReplica, addInstance],
    faultCount: [2, 8],
    lengthMs: [800, 1_600],
  },
];
