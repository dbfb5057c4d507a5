import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import type { ApplicationConfig } from '../../../sim/aurora/settings/application-config.ts';
import { DEFAULT_CLUSTER_TUNING } from '../../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import type { ClusterOverrides } from '../cluster.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import { DEPLOYMENT_PROFILE, randomDeployment } from './deployment.ts';
import type { FaultProfile } from './profile.ts';
import { actsAtPermille } from './profile-helpers.ts';

function randomApplication(rng: SeededRng): ApplicationConfig {
  const forwardsWrites = rng.chancePermille(300);
  const writeEndpoint = rng.pick(
    forwardsWrites ? ['reader', 'reader', 'cluster'] : ['cluster', 'cluster', 'cluster', 'W'],
  );
  const durationOrNever = (...ms: readonly number[]) => rng.pick([null, ...ms.map(millis)]);
  return {
    requestsPerSecond: rng.pick([4, 10, 20]),
    request: rng.pick(['update', 'read', 'update-then-read', 'update-then-read', 'checkout']),
    writeEndpoint,
    readEndpoint: rng.pick(['reader', 'reader', 'cluster', writeEndpoint, 'R1']),
    poolSize: rng.between(2, 5),
    acquireTimeoutUs: durationOrNever(500, 2_000),
    dnsCacheUs: millis(rng.pick([0, 0, 2_000])),
    maxLifetimeUs: durationOrNever(300, 3_000),
    readTimeoutUs: durationOrNever(500, 2_000),
    onReadOnlyError: rng.pick(['keep', 'discard']),
    maxRetries: rng.pick([0, 2, 10]),
    retryDelayUs: millis(rng.pick([1, 200])),
    usesIdempotencyKey: rng.chancePermille(600),
    readDelayUs: millis(rng.pick([0, 0, 0, 5, 1_000])),
    forwardsWrites,
    driver: rng.pick(['plain', 'topology-aware']),
  };
}

/** The application's timers run for seconds, so the cluster's do too, unlike in other profiles. */
function randomCluster(rng: SeededRng): ClusterOverrides {
  const { deployment } = randomDeployment(rng);
  const { detection, backupEveryUs, scrubEveryUs } = DEFAULT_CLUSTER_TUNING;
  const application = randomApplication(rng);
  const timing = {
    promotionUs: millis(rng.pick([0, 300, 1_100])),
    demotionUs: millis(rng.pick([0, 500, 1_400])),
    dnsDelayUs: millis(rng.pick([0, 700, 3_000])),
    dnsTtlUs: millis(rng.pick([0, 500, 5_000])),
    // Slow statements are more likely to be running when a fault strikes.
    statementCostFactor: rng.pick([1, 30, 100]),
    replayCostUs: rng.pick([0, 100, 5_000]),
  };
  return {
    replicas: rng.pick([0, 1, 1, 2, 2]),
    ...{ application, backupEveryUs, scrubEveryUs },
    ...(deployment && rng.chancePermille(900) && { deployment: { ...deployment, ...timing } }),
    source: 'sql',
    groups: 1,
    hostsPerZone: 2,
    pagesPerGroup: 31,
    detection: { ...detection, heartbeatUs: millis(250), instanceUs: millis(800) },
    replicaBehindUs: seconds(rng.pick([1, 30])),
    steadyLoad: rng.chancePermille(100),
    perSecond: 5,
  };
}

/** Ends the transactions that background requests left open, whose locks would block the pool. */
const CONSOLE_ROLLBACKS = [101, 102, 103, 104].map((session) =>
  sqlAct(session, INITIAL_WRITER_ID, { kind: 'rollback' }),
);

export const APPLICATION_PROFILE: FaultProfile = {
  id: 'application',
  title: 'An application during failovers',
  says: 'An application with random pool, DNS and retry settings runs while a deployment fails over, and while its packets are lost.',
  matrixRows: ['F4', 'F9', 'F10'],
  overrides: randomCluster,
  script: () => actsAtPermille(1_000, CONSOLE_ROLLBACKS),
  faults: [
    ...DEPLOYMENT_PROFILE.faults,
    ...[f.partitionApplication, f.partitionApplication, f.partitionApplication],
    ...[f.healPartitions, f.healPartitions, f.partitionReplicaFromWriter],
  ],
  faultCount: [2, 12],
  lengthMs: [1_500, 6_000],
  recoveryTimeoutUs: seconds(90),
};
