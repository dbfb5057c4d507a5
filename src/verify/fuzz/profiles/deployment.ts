import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import {
  DEFAULT_DEPLOYMENT_TUNING,
  type InstanceSpec,
} from '../../../sim/aurora/settings/deployment.ts';
import { AZS, INITIAL_WRITER_ID, replicaId } from '../../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { ClusterOverrides } from '../cluster.ts';
import * as f from '../faults.ts';
import type { SeededRng } from '../seeded-rng.ts';
import type { FaultProfile } from './profile.ts';

/** Few tiers and sizes make ties common. `x2g.large` and `r6g.xlarge` differ only in vCPUs. */
const TIERS = [0, 1, 1, 15] as const;
const SIZES = ['t2.small', 'r6g.large', 'r6g.large', 'x2g.large', 'r6g.xlarge'] as const;

const randomSpec = (rng: SeededRng): InstanceSpec => ({
  az: rng.pick(AZS) ?? 'A',
  tier: rng.pick(TIERS),
  size: rng.pick(SIZES),
});

export function randomDeployment(rng: SeededRng): ClusterOverrides {
  const replicas = rng.pick([0, 1, 2, 2, 3, 5]);
  const sharedZone = rng.chancePermille(250) ? rng.pick(AZS) : undefined;
  // The list may be shorter or longer than the number of instances.
  const length = Math.max(1, replicas + rng.pick([0, 1, 1, 1, 2]));
  const instances = Array.from({ length }, () => ({
    ...randomSpec(rng),
    ...(sharedZone && { az: sharedZone }),
  }));
  return {
    replicas,
    detectsFailures: rng.chancePermille(900),
    deployment: {
      ...DEFAULT_DEPLOYMENT_TUNING,
      instances,
      promotionUs: millis(rng.pick([0, 3, 11, 30])),
      demotionUs: millis(rng.pick([0, 5, 14, 60])),
      replayCostUs: rng.pick([0, 0, 200]),
    },
    perSecond: rng.pick([100, 400]),
  };
}

/** Picks an initial instance or, sometimes, one that the run may have added. */
const randomInstance = (rng: SeededRng, cluster: ClusterConfig): ActorId =>
  rng.chancePermille(200)
    ? rng.pick(['W2', replicaId(cluster.replicas + rng.below(3))])
    : (rng.pick(f.allInstanceIds(cluster)) ?? INITIAL_WRITER_ID);

const onInstance =
  (act: (target: ActorId, rng: SeededRng) => Act): f.FaultGenerator =>
  (rng, cluster) => [act(randomInstance(rng, cluster), rng)];

const addInstance = (rng: SeededRng): Act => {
  const { az, ...rest } = randomSpec(rng);
  return { op: 'add-instance', az, ...(rng.chancePermille(700) && rest) };
};

const failOver: f.FaultGenerator = () => [{ op: 'promote', target: null }];

export const DEPLOYMENT_PROFILE: FaultProfile = {
  id: 'deployment',
  title: 'Failovers in a deployment',
  says: 'Instances with random zones, tiers and sizes fail over, and are added, deleted and re-tiered, while instances, zones and the control plane fail.',
  matrixRows: ['F4', 'F9', 'F10'],
  overrides: randomDeployment,
  script: (rng) => [{ atPermille: rng.below(1_000), act: addInstance(rng) }],
  faults: [
    ...[failOver, failOver, f.crashWriter, ...f.INSTANCE_RESTARTS],
    ...[f.crashZone, f.restoreZone, f.toggleControlPlane, f.toggleIsolation(f.allInstanceIds)],
    ...[f.dropNextMessage, f.toggleSlowNode, f.partitionWriter],
    onInstance((target) => ({ op: 'promote', target })),
    onInstance((target) => ({ op: 'patch', target })),
    onInstance((target) => ({ op: 'remove-instance', target })),
    onInstance((target, rng) => ({ op: 'set-tier', target, tier: rng.pick(TIERS) })),
    (rng) => [addInstance(rng)],
    (rng) => [{ op: 'isolate-zone', az: rng.pick(AZS) ?? 'A', on: rng.chancePermille(600) }],
  ],
  faultCount: [2, 14],
  lengthMs: [60, 500],
};
