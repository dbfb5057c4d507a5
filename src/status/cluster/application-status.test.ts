import { expect, it } from 'vitest';
import { describeClusterStatus } from '../../lessons/captions/cluster/cluster-status.ts';
import { clusterWithApplication } from '../../sim/aurora/application/application.testkit.ts';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';

const SILENCE = actAt(100, { op: 'partition', from: ['W'], to: ['application'], on: true });

it.each([
  [undefined, {}, [], {}],
  ['The application is getting error 1290.', { writeEndpoint: 'R1' }, [], {}],
  ['The application’s requests are hanging.', {}, [SILENCE], {}],
  [
    'The application is not reading its own writes.',
    { request: 'update-then-read' },
    [],
    { replayCostUs: 5_000 },
  ],
  [
    'The application’s requests are failing.',
    { requestsPerSecond: 50, acquireTimeoutUs: 1_000 },
    [],
    { statementCostFactor: 1_000 },
  ],
] as const)('the status of a healthy cluster is: %s', (headline, application, acts, deployment) => {
  const { kernel } = clusterWithApplication(application, acts, deployment).runTo(2_000);
  expect(describeClusterStatus(buildClusterView(kernel), kernel.network)?.headline).toBe(headline);
});
