/**
 * A report leaves a transaction open on a replica. Its read view holds back purge for the whole
 * cluster, because every instance shares one undo log.
 */
import { mean } from 'd3-array';
import type { OperationsRecord, RequestRecord } from '../../../analysis/incidents/record.ts';
import { selectAllOrdersStatement } from '../../../sim/aurora/script-builders.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { findOngoingOutage, latestMetric } from '../availability.ts';
import { cloudWatch, everyInstance, queryEvidence } from '../evidence.ts';
import type { Incident, Outcome } from '../incident.ts';
import {
  actAtSecond,
  addIntervention,
  changeInstance,
  FAILURE_AT_S,
  incidentRun,
  instanceIn,
  sqlAct,
} from '../incident-run.ts';

const METRIC = 'RollbackSegmentHistoryListLength';
const REPORT_SESSION = 102;
const OPERATOR_SESSION = 103;
/** When the operator has found the transaction and ends it, in seconds. */
const REACTION_AT_S = 70;
/** Purge keeps up if the history list holds fewer entries than ten seconds of writes create. */
const MAX_HEALTHY_LENGTH = 80;

const REPORT: readonly Statement[] = [
  { kind: 'begin' },
  { ...selectAllOrdersStatement(), columns: 'count' },
];

const USE_READ_COMMITTED: readonly Statement[] = [
  { kind: 'set-read-committed', on: true },
  { kind: 'set-isolation', level: 'read-committed' },
];

const OPEN_TRANSACTIONS: Statement = {
  kind: 'system',
  does: 'query',
  query: {
    from: [{ table: 'innodb_trx' }],
    columns: ['trx_mysql_thread_id', 'trx_started', 'trx_isolation_level'].map((name) => ({
      value: { is: 'column', name },
    })),
  },
};

const KILL_REPORT: Statement = { kind: 'system', does: 'kill', connection: REPORT_SESSION };

const meanLatencyMs = (requests: readonly RequestRecord[]): number =>
  Math.round(
    (mean(requests, ({ startUs, endUs }) => (endUs === null ? null : endUs - startUs)) ?? 0) /
      millis(1),
  );

function assessPurge(record: OperationsRecord): Outcome {
  const { requests, untilUs } = record;
  const length = latestMetric(record, METRIC);
  if (length === null)
    return {
      isResolved: false,
      label: 'Not reported',
      headline: 'The history list length is unknown.',
      detail: 'No writer reported it at the end of the run.',
    };
  const beforeMs = meanLatencyMs(requests.filter(({ startUs }) => startUs < seconds(FAILURE_AT_S)));
  const nowMs = meanLatencyMs(requests.filter(({ startUs }) => startUs >= untilUs - seconds(2)));
  const label = formatCount(length, 'entry', 'entries');
  const detail = `Updates take ${formatNumber(nowMs)} ms. At first they took ${formatNumber(beforeMs)} ms.`;
  const isResolved = length <= MAX_HEALTHY_LENGTH;
  const headline = `The history list ${isResolved ? 'ends at' : 'has grown to'} ${label}.`;
  return { isResolved, label: isResolved ? 'Purge keeps up' : label, headline, detail };
}

export const historyListIncident: Incident = {
  run: incidentRun('history-list', {
    lengthS: 120,
    instances: [instanceIn('A'), instanceIn('B')],
    deployment: { statementCostFactor: 100 },
    application: {},
    interventions: [actAtSecond(FAILURE_AT_S, sqlAct(REPORT_SESSION, 'R1', REPORT))],
  }),
  plot: { kind: 'metric', name: METRIC },
  setting: 'An application writes at a steady rate, and reports run on a replica.',
  evidence: [
    queryEvidence('innodb_trx', OPEN_TRANSACTIONS, everyInstance),
    cloudWatch(METRIC, 'DMLLatency', 'CPUUtilization'),
  ],
  fixes: [
    {
      id: 'larger',
      label: 'Use a larger writer',
      shortLabel: 'Larger writer',
      apply: changeInstance(0, { size: 'r6g.8xlarge' }),
      resolves: false,
      explanation: 'Purge is not short of CPU. It is waiting for the replica’s open transaction.',
    },
    {
      id: 'kill',
      label: 'End the transaction on R1',
      shortLabel: 'Kill the report',
      apply: addIntervention(
        actAtSecond(REACTION_AT_S, sqlAct(OPERATOR_SESSION, 'R1', [KILL_REPORT])),
      ),
      resolves: true,
      explanation: 'With its read view gone, purge resumes.',
    },
    {
      id: 'read-committed',
      label: 'Run reports at READ COMMITTED',
      shortLabel: 'READ COMMITTED',
      apply: addIntervention(actAtSecond(1, sqlAct(REPORT_SESSION, 'R1', USE_READ_COMMITTED))),
      resolves: true,
      explanation:
        'Each query releases its read view, so the report loses its consistent snapshot.',
    },
  ],
  assess: (record) => findOngoingOutage(record) ?? assessPurge(record),
};
