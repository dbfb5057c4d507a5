/**
 * The pool reconnects while DNS still leads to the old writer, which has come back as a reader. The
 * connections work, so the pool keeps them.
 */
import { selectVariable } from '../../../sim/aurora/application/statements.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { assessAvailability } from '../availability.ts';
import { cloudWatch, everyInstance, queryEvidence, RDS_EVENTS } from '../evidence.ts';
import type { Incident } from '../incident.ts';
import {
  actAtSecond,
  changeApplication,
  FAILURE_AT_S,
  incidentRun,
  instanceIn,
} from '../incident-run.ts';

export const readOnlyIncident: Incident = {
  run: incidentRun('read-only', {
    lengthS: 120,
    instances: [instanceIn('A'), instanceIn('B'), instanceIn('C', 'r6g.2xlarge', 2)],
    application: { dnsCacheUs: seconds(30) },
    interventions: [actAtSecond(FAILURE_AT_S, { op: 'crash', target: 'W' })],
  }),
  plot: { kind: 'requests' },
  setting: 'An application writes through a connection pool.',
  evidence: [
    queryEvidence('SELECT @@innodb_read_only', selectVariable('innodb_read_only'), everyInstance),
    RDS_EVENTS,
    cloudWatch('DatabaseConnections', 'CommitThroughput'),
  ],
  fixes: [
    {
      id: 'short-dns',
      label: 'Shorten the DNS cache',
      shortLabel: 'Shorter DNS cache',
      apply: changeApplication({ dnsCacheUs: seconds(1) }),
      resolves: false,
      explanation:
        'The pool reconnected before DNS changed, and open connections never look it up again.',
    },
    {
      id: 'discard',
      label: 'Discard connections on read-only errors',
      shortLabel: 'Discard on error',
      apply: changeApplication({ onReadOnlyError: 'discard' }),
      resolves: true,
      explanation: 'Each error forces a reconnect, until DNS finds the writer.',
    },
    {
      id: 'topology',
      label: 'Use a topology-aware driver',
      shortLabel: 'Topology-aware driver',
      apply: changeApplication({ driver: 'topology-aware' }),
      resolves: true,
      explanation: 'The driver asks the instances which is the writer, bypassing DNS.',
    },
  ],
  assess: assessAvailability,
};
