import { expect, it } from 'vitest';
import { compareForPromotion } from '../control/failover-order.ts';
import { capacityOfSize } from '../settings/instance-size.ts';
import { deployedCluster, spec } from './deployment.testkit.ts';

it.each([
  ['r8g.48xlarge', 192, 1_536],
  ['r7i.48xlarge', 192, 1_536],
  ['r6id.32xlarge', 128, 1_024],
  ['r5.large', 2, 16],
  ['r4.large', 2, 15.25],
  ['r4.16xlarge', 64, 488],
  ['r3.8xlarge', 32, 244],
  ['x2g.12xlarge', 48, 768],
  ['t4g.large', 2, 8],
  ['t3.small', 2, 2],
  ['t2.medium', 2, 4],
  ['t2.small', 1, 2],
])('%s has %d vCPUs and %d GiB, as AWS publishes', (size, vcpus, memoryGiB) => {
  expect(capacityOfSize(size)).toEqual({ vcpus, memoryGiB });
});

it.each([
  [7, 128, 0],
  [8, 192, 1],
] as const)('engine %d keeps its own sizes', (engine, vcpus, order) => {
  const cluster = deployedCluster([spec('A', 1, 'r8g.48xlarge')], [], { engine });
  expect(cluster.writer.settings.vcpus).toBe(vcpus);
  expect(
    Math.sign(compareForPromotion(spec('A', 1, 'r4.large'), spec('A', 1, 'r5.large'), engine)),
  ).toBe(order);
});
