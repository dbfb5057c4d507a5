/**
 * The writer's replies are lost for two seconds before it crashes, so some checkouts commit without
 * an acknowledgment. A query at the end of the run lists the orders that really exist.
 */
import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import { FIRST_ORDER_ID, itemOfRequest } from '../../../sim/aurora/application/statements.ts';
import { partitionAct, selectAllOrdersStatement } from '../../../sim/aurora/script-builders.ts';
import { APPLICATION_ID } from '../../../sim/database/statements/connections.ts';
import type { WhereCondition } from '../../../sim/database/statements/select.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { findOngoingOutage } from '../availability.ts';
import { APPLICATION_LOG, queryEvidence, RDS_EVENTS, theWriter } from '../evidence.ts';
import type { Incident, Outcome } from '../incident.ts';
import {
  actAtSecond,
  changeApplication,
  FAILURE_AT_S,
  incidentRun,
  instanceIn,
  sqlAct,
} from '../incident-run.ts';

const LENGTH_S = 80;
const CRASH_AT_S = FAILURE_AT_S + 2;
const AUDIT_AT_S = LENGTH_S - 0.5;
const AUDIT_SESSION = 102;
const CHECKOUTS_PER_SECOND = 2;

const selectOrders = (condition: WhereCondition): Statement => ({
  ...selectAllOrdersStatement(),
  columns: ['item', 'id'],
  where: [condition],
});

const dropRepliesAt = (second: number, on: boolean) =>
  actAtSecond(second, partitionAct(['W'], [APPLICATION_ID], on));

/** Compares each checkout that had ended before the audit with the orders that the audit found. */
function reconcile({ requests, consoleReplies }: OperationsRecord) {
  const audit = consoleReplies.findLast(({ session }) => session === AUDIT_SESSION)?.result;
  if (audit?.kind !== 'rows') return null;
  const checkouts = requests
    .filter(({ endUs }) => endUs !== null && endUs < seconds(AUDIT_AT_S))
    .map(({ id, outcome, startUs }) => ({
      item: itemOfRequest(id),
      startUs,
      isFailed: outcome === 'failed',
      orders: audit.rows.flatMap(([item, order]) =>
        item === itemOfRequest(id) ? `#${order}` : [],
      ),
    }));
  return {
    total: checkouts.length,
    duplicated: checkouts.filter(({ orders }) => orders.length > 1),
    dropped: checkouts.filter(({ orders }) => orders.length === 0).length,
    misreported: checkouts.filter(({ isFailed, orders }) => isFailed && orders.length > 0).length,
  };
}

function assessOrders(record: OperationsRecord): Outcome {
  const counts = reconcile(record);
  if (counts === null) {
    return {
      isResolved: false,
      label: 'Orders not counted',
      headline: 'The orders could not be counted.',
      detail: 'The writer did not answer the query that lists them.',
    };
  }
  const { total, duplicated, dropped, misreported } = counts;
  const [first] = duplicated;
  if (first) {
    return {
      isResolved: false,
      label: formatCount(duplicated.length, 'duplicate'),
      headline: `${formatCount(duplicated.length, 'customer')} checked out once and got two orders.`,
      detail: 'ERROR 2013: Lost connection to MySQL server during query',
      finding: {
        startSeconds: duplicated.map(({ startUs }) => Math.floor(startUs / seconds(1))),
        item: `“${first.item}”`,
        keys: first.orders,
      },
    };
  }
  if (dropped + misreported > 0) {
    return {
      isResolved: false,
      label: `${formatCount(dropped, 'order')} missing`,
      headline: `${formatCount(dropped, 'checkout')} placed no order.`,
      detail: `Another ${formatNumber(misreported)} reported an error although the order was placed.`,
    };
  }
  return {
    isResolved: true,
    label: 'One order each',
    // The user's faults can extend the run beyond the audit.
    headline:
      record.untilUs > seconds(LENGTH_S)
        ? `The first ${formatNumber(total)} checkouts placed exactly one order each.`
        : `All ${formatNumber(total)} checkouts placed exactly one order.`,
    detail: 'No order is duplicated or missing.',
  };
}

export const duplicateIncident: Incident = {
  run: incidentRun('duplicate', {
    lengthS: LENGTH_S,
    instances: [instanceIn('A'), instanceIn('B')],
    application: {
      request: 'checkout',
      requestsPerSecond: CHECKOUTS_PER_SECOND,
      readTimeoutUs: seconds(2),
      onReadOnlyError: 'discard',
      maxRetries: 40,
    },
    interventions: [
      dropRepliesAt(FAILURE_AT_S, true),
      actAtSecond(CRASH_AT_S, { op: 'crash', target: 'W' }),
      dropRepliesAt(CRASH_AT_S + 1, false),
      actAtSecond(
        AUDIT_AT_S,
        sqlAct(AUDIT_SESSION, 'cluster', [
          selectOrders({ column: 'id', is: '>=', value: FIRST_ORDER_ID }),
        ]),
      ),
    ],
  }),
  plot: { kind: 'requests' },
  setting: 'Each checkout inserts one order, and retries on any connection error.',
  evidence: [
    queryEvidence(
      'One cart’s orders',
      selectOrders({
        column: 'item',
        is: '=',
        value: itemOfRequest(FAILURE_AT_S * CHECKOUTS_PER_SECOND),
      }),
      theWriter,
    ),
    APPLICATION_LOG,
    RDS_EVENTS,
  ],
  fixes: [
    {
      id: 'backoff',
      label: 'Wait 5 s before retrying',
      shortLabel: 'Longer backoff',
      apply: changeApplication({ retryDelayUs: seconds(5) }),
      resolves: false,
      explanation:
        'The first attempt committed and only its reply was lost. Waiting does not undo it.',
    },
    {
      id: 'never',
      label: 'Never retry',
      shortLabel: 'No retries',
      apply: changeApplication({ maxRetries: 0 }),
      resolves: false,
      explanation:
        'Checkouts now fail throughout the failover, and some that report an error did commit.',
    },
    {
      id: 'key',
      label: 'Use an idempotency key',
      shortLabel: 'Idempotency key',
      apply: changeApplication({ usesIdempotencyKey: true }),
      resolves: true,
      explanation: 'A retry reuses the key, and only a duplicate of that key counts as success.',
    },
  ],
  assess: (record) => findOngoingOutage(record) ?? assessOrders(record),
};
