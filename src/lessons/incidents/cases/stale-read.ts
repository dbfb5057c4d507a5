/**
 * Each request writes a row and then reads it from a replica. The replica is always a few
 * milliseconds behind, and much further while it replays a batch job.
 */
import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import { selectReplicas } from '../../../sim/aurora/application/statements.ts';
import { ORDERS_TABLE } from '../../../sim/aurora/script-builders.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { millis } from '../../../sim/engine/time.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { findOngoingOutage } from '../availability.ts';
import { APPLICATION_LOG, cloudWatch, queryEvidence, theWriter } from '../evidence.ts';
import type { Incident, Outcome } from '../incident.ts';
import {
  actAtSecond,
  changeApplication,
  incidentRun,
  instanceIn,
  sqlAct,
} from '../incident-run.ts';

const BATCH_JOB_SESSION = 102;

/** Updates the 60 rows that the application's requests do not use. */
const markRows = (item: string): Statement => ({
  kind: 'update',
  table: ORDERS_TABLE,
  set: [{ column: 'item', value: item }],
  where: [{ column: 'id', is: '>=', value: 1_600 }],
});

const batchJobAt = (second: number) =>
  actAtSecond(
    second,
    sqlAct(BATCH_JOB_SESSION, 'cluster', [markRows('packed'), markRows('shipped')]),
  );

const LAG_QUERY = selectReplicas(['SERVER_ID', 'REPLICA_LAG_IN_MILLISECONDS']);

function assessReads(record: OperationsRecord): Outcome {
  const count = (outcome: string): number =>
    record.requests.filter((request) => request.outcome === outcome).length;
  const stale = count('stale');
  const total = formatNumber(stale + count('succeeded'));
  if (stale > 0) {
    return {
      isResolved: false,
      label: formatCount(stale, 'stale read'),
      headline: `${formatNumber(stale)} of ${total} reads miss their own write.`,
      detail: 'Each write committed, but the read that followed returned the old row.',
    };
  }
  return {
    isResolved: true,
    label: 'No stale reads',
    headline: `All ${total} reads see their own write.`,
    detail: 'No read returned the old row.',
  };
}

export const staleReadIncident: Incident = {
  run: incidentRun('stale-read', {
    lengthS: 60,
    instances: [instanceIn('A'), instanceIn('B')],
    deployment: { replayCostUs: millis(2) },
    application: { request: 'update-then-read', poolSize: 6 },
    interventions: [14.7, 29.7, 44.7].map(batchJobAt),
  }),
  plot: { kind: 'requests' },
  setting: 'Each request writes a row, then reads it from a replica.',
  evidence: [
    queryEvidence('replica_host_status', LAG_QUERY, theWriter),
    cloudWatch('AuroraReplicaLag', 'CommitThroughput'),
    APPLICATION_LOG,
  ],
  fixes: [
    {
      id: 'sleep',
      label: 'Sleep 100 ms before reading',
      shortLabel: 'Sleep first',
      apply: changeApplication({ readDelayUs: millis(100) }),
      resolves: false,
      explanation: 'Sleeping hides the usual replica lag, but not the lag during a batch job.',
    },
    {
      id: 'writer',
      label: 'Read from the writer',
      shortLabel: 'Read from writer',
      apply: changeApplication({ readEndpoint: 'cluster' }),
      resolves: true,
      explanation: 'The writer has no lag, but now carries these reads too.',
    },
    {
      id: 'forward',
      label: 'Forward writes at SESSION consistency',
      shortLabel: 'Write forwarding',
      apply: changeApplication({ writeEndpoint: 'reader', forwardsWrites: true }),
      resolves: true,
      explanation: 'The replica holds each read until it has that connection’s write.',
    },
  ],
  assess: (record) => findOngoingOutage(record) ?? assessReads(record),
};
