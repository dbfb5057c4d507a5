/** The writer and its only replica share an Availability Zone, and that zone fails. */
import { seconds } from '../../../sim/engine/time.ts';
import { assessAvailability } from '../availability.ts';
import { APPLICATION_LOG, cloudWatch, RDS_EVENTS } from '../evidence.ts';
import type { Incident } from '../incident.ts';
import {
  actAtSecond,
  addReplica,
  changeInstance,
  FAILURE_AT_S,
  incidentRun,
  instanceIn,
} from '../incident-run.ts';

export const oneZoneIncident: Incident = {
  run: incidentRun('one-zone', {
    lengthS: 120,
    instances: [instanceIn('A'), instanceIn('A')],
    application: { readTimeoutUs: seconds(2), onReadOnlyError: 'discard' },
    interventions: [actAtSecond(FAILURE_AT_S, { op: 'crash-zone', az: 'A' })],
  }),
  plot: { kind: 'requests' },
  setting: 'The cluster has a replica, and its storage spans three zones.',
  evidence: [RDS_EVENTS, cloudWatch('EngineUptime', 'CommitThroughput'), APPLICATION_LOG],
  fixes: [
    {
      id: 'same-zone',
      label: 'Add a second replica in AZ A',
      shortLabel: 'Replica in AZ A',
      apply: addReplica(instanceIn('A')),
      resolves: false,
      explanation: 'The data is safe in the other zones, but no instance is there to serve it.',
    },
    {
      id: 'tier',
      label: 'Put the replica in tier 0',
      shortLabel: 'Tier 0',
      apply: changeInstance(1, { tier: 0 }),
      resolves: false,
      explanation: 'A promotion tier only ranks the replicas that survive, and none did.',
    },
    {
      id: 'other-zone',
      label: 'Add a replica in AZ B',
      shortLabel: 'Replica in AZ B',
      apply: addReplica(instanceIn('B')),
      resolves: true,
      explanation: 'That replica survives, and so does a write quorum.',
    },
  ],
  assess: assessAvailability,
};
