/** A small replica is in the lowest promotion tier, so it inherits a load four times its size. */
import { millis } from '../../../sim/engine/time.ts';
import { assessAvailability } from '../availability.ts';
import { APPLICATION_LOG, cloudWatch, RDS_EVENTS } from '../evidence.ts';
import type { Incident } from '../incident.ts';
import {
  actAtSecond,
  addIntervention,
  addReplica,
  changeInstance,
  FAILURE_AT_S,
  incidentRun,
  instanceIn,
} from '../incident-run.ts';

/** When the operator has noticed the problem and reacts, in seconds. */
const REACTION_AT_S = 65;

export const smallReplicaIncident: Incident = {
  run: incidentRun('small-replica', {
    lengthS: 120,
    instances: [instanceIn('A'), instanceIn('B'), instanceIn('C', 'r6g.large', 0)],
    // A write costs a quarter of a second, so 16 writes a second keep four vCPUs busy.
    deployment: { statementCostFactor: 900 },
    application: {
      requestsPerSecond: 16,
      poolSize: 6,
      acquireTimeoutUs: millis(200),
      onReadOnlyError: 'discard',
    },
    interventions: [actAtSecond(FAILURE_AT_S, { op: 'crash', target: 'W' })],
  }),
  plot: { kind: 'requests' },
  setting: 'A busy writer has one large replica and one small one.',
  evidence: [cloudWatch('CPUUtilization', 'DMLLatency'), RDS_EVENTS, APPLICATION_LOG],
  fixes: [
    {
      id: 'add-large',
      label: 'Add a larger replica',
      shortLabel: 'Larger replica',
      apply: addReplica(instanceIn('B', 'r6g.4xlarge')),
      resolves: false,
      explanation: 'The lowest promotion tier wins. Size only breaks ties within a tier.',
    },
    {
      id: 'tiers',
      label: 'Move R2 to tier 15',
      shortLabel: 'R2 in tier 15',
      apply: changeInstance(2, { tier: 15 }),
      resolves: true,
      explanation: 'R1 now has the lowest tier.',
    },
    {
      id: 'target',
      label: 'Fail over again, to R1',
      shortLabel: 'Second failover',
      apply: addIntervention(actAtSecond(REACTION_AT_S, { op: 'promote', target: 'R1' })),
      resolves: true,
      explanation: 'A manual failover costs a second outage.',
    },
  ],
  assess: assessAvailability,
};
