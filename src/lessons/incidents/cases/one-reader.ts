/**
 * The reader endpoint balances connections, not queries. A pool that opens all of its connections
 * at once gets the same cached DNS answer for each.
 */
import { greatest, groups, rollups } from 'd3-array';
import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import type { Run } from '../../../scenario/run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { spellCount } from '../../../text/format.ts';
import { findOngoingOutage, formatPercent } from '../availability.ts';
import { APPLICATION_LOG, cloudWatch } from '../evidence.ts';
import type { Incident, Outcome } from '../incident.ts';
import { addReplica, changeApplication, incidentRun, instanceIn } from '../incident-run.ts';

/**
 * The load counts as spread if no replica serves more than this share in any window. A total over
 * the run would take a hot spot that moves between replicas for balance.
 */
const MAX_SHARE = 2 / 3;
const WINDOW_S = 10;
/** A fix gets this long to take effect. */
const SETTLING_US = seconds(60);
const SIZE = 'r6g.large';

function assessBalance({ requests }: OperationsRecord, run: Run): Outcome {
  const reads = requests.filter(
    ({ outcome, startUs }) => outcome === 'succeeded' && startUs >= SETTLING_US,
  );
  const windows = groups(reads, ({ startUs }) => Math.floor(startUs / seconds(WINDOW_S))).map(
    ([, inWindow]) => inWindow,
  );
  // A window that an outage or the run's end cut short has too few reads to judge.
  const minReads = reads.length / windows.length / 2;
  const shares = windows
    .filter(({ length }) => length >= minReads)
    .flatMap((all) =>
      rollups(
        all,
        ({ length }) => length / all.length,
        ({ instance }) => instance,
      ),
    );
  const [busiest, peak] = greatest(shares, ([, share]) => share) ?? ['No replica', 0];
  const share = formatPercent(peak, 1);
  const used = new Set(reads.map(({ instance }) => instance)).size;
  const detail = `The reads went to ${spellCount(used, 'instance')}.`;
  const isResolved = peak <= MAX_SHARE;
  if (used > 1) {
    const headline = isResolved
      ? `No replica serves more than ${share} of reads.`
      : `For ${WINDOW_S} seconds, ${busiest} still served ${share} of reads.`;
    return { isResolved, label: `Busiest peaks at ${share}`, headline, detail };
  }
  const idle = spellCount(run.scenario.config.replicas - 1, 'replica sits', 'replicas sit');
  return {
    isResolved: false,
    label: `Busiest serves ${share}`,
    headline: `${busiest} serves ${share} of reads.`,
    // This incident has no fault of its own. After the user's, a replica without reads may be down.
    detail:
      run.interventions.length > 0
        ? detail
        : `The pool uses the reader endpoint, yet ${idle} idle.`,
  };
}

export const oneReaderIncident: Incident = {
  run: incidentRun('one-reader', {
    lengthS: 300,
    instances: (['A', 'A', 'B', 'C'] as const).map((az) => instanceIn(az, SIZE)),
    // A read costs 0.23 s, so 8 reads a second nearly saturate two vCPUs.
    deployment: { statementCostFactor: 4_400 },
    application: { request: 'read' },
    interventions: [],
  }),
  plot: { kind: 'metric', name: 'CPUUtilization' },
  setting: 'An application reads from three replicas through the reader endpoint.',
  evidence: [cloudWatch('DatabaseConnections', 'CPUUtilization'), APPLICATION_LOG],
  fixes: [
    {
      id: 'add-replica',
      label: 'Add a replica',
      shortLabel: 'Another replica',
      apply: addReplica(instanceIn('B', SIZE)),
      resolves: false,
      explanation:
        'The reader endpoint balances connections, and the pool opened all of them from one DNS answer.',
    },
    {
      id: 'lifetime',
      label: 'Limit connection lifetime to 30 s',
      shortLabel: 'Maximum lifetime',
      apply: changeApplication({ maxLifetimeUs: seconds(30) }),
      resolves: false,
      explanation:
        'Load evens out only on average. Connections that reopen together share a DNS answer, so the hot spot moves.',
    },
    {
      id: 'topology',
      label: 'Use a round-robin driver',
      shortLabel: 'Round-robin driver',
      apply: changeApplication({ driver: 'topology-aware' }),
      resolves: true,
      explanation: 'The driver lists the replicas and connects to each in turn.',
    },
  ],
  assess: (record, run) => findOngoingOutage(record) ?? assessBalance(record, run),
};
