/**
 * The writer's host drops off the network without resetting its connections. Each connection then
 * waits forever for the reply to its next statement.
 */
import { seconds } from '../../../sim/engine/time.ts';
import { assessAvailability } from '../availability.ts';
import { APPLICATION_LOG, cloudWatch, RDS_EVENTS } from '../evidence.ts';
import type { Incident } from '../incident.ts';
import {
  actAtSecond,
  changeApplication,
  FAILURE_AT_S,
  incidentRun,
  instanceIn,
} from '../incident-run.ts';

export const hangIncident: Incident = {
  run: incidentRun('hang', {
    lengthS: 120,
    instances: [instanceIn('A'), instanceIn('B'), instanceIn('C', 'r6g.2xlarge', 2)],
    application: { acquireTimeoutUs: null },
    interventions: [actAtSecond(FAILURE_AT_S, { op: 'isolate', target: 'W', on: true })],
  }),
  plot: { kind: 'requests' },
  setting: 'An application writes through a connection pool that has no timeouts.',
  evidence: [APPLICATION_LOG, RDS_EVENTS, cloudWatch('DatabaseConnections', 'CommitThroughput')],
  fixes: [
    {
      id: 'lifetime',
      label: 'Limit connection lifetime to 30 s',
      shortLabel: 'Maximum lifetime',
      apply: changeApplication({ maxLifetimeUs: seconds(30) }),
      resolves: false,
      explanation: 'A pool retires only idle connections, and these are all waiting for a reply.',
    },
    {
      id: 'read-timeout',
      label: 'Set a 10 s read timeout',
      shortLabel: 'Read timeout',
      apply: changeApplication({ readTimeoutUs: seconds(10) }),
      resolves: true,
      explanation:
        'The timeout closes silent connections. Their statements may still have committed.',
    },
    {
      id: 'topology',
      label: 'Use a driver that probes its host',
      shortLabel: 'Host monitoring',
      apply: changeApplication({ driver: 'topology-aware' }),
      resolves: true,
      explanation: 'The driver probes the silent host, then disconnects.',
    },
  ],
  assess: assessAvailability,
};
