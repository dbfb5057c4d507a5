/**
 * Each check has three outcomes: a finding, a pass, or undecided. A check passes only on facts that
 * the input states, so a cluster is clear only if it has no finding and no undecided check.
 */
import { formatList } from '../../text/format.ts';
import { type CapacityGap, compareCandidates, listInstances } from './capacity.ts';
import type { ImportedCluster, InputGap } from './cluster.ts';
import { DESCRIBE_CLUSTERS, DESCRIBE_INSTANCES } from './describe-commands.ts';
import { type Finding, listFindings } from './findings.ts';

export interface UndecidedCheck {
  readonly id: Finding['id'];
  /** What the check asks, as a phrase that can follow "Could not check". */
  readonly question: string;
  /** What would decide it, as sentences without identifiers. */
  readonly needs: readonly string[];
}

const CHECKS = {
  'single-instance': { name: 'the readers', question: 'whether a working reader can take over' },
  'one-zone': { name: 'the zones', question: 'whether working instances span Availability Zones' },
  'smaller-first-in-line': {
    name: 'the failover order',
    question: 'whether a failover would promote a smaller instance',
  },
};

const ADD_CLUSTERS = `Add the full output of "${DESCRIBE_CLUSTERS}".`;
const ADD_INSTANCES = `Add the full output of "${DESCRIBE_INSTANCES}".`;
const BOTH = `"${DESCRIBE_CLUSTERS}" and "${DESCRIBE_INSTANCES}"`;

const NEEDS: Readonly<Record<InputGap | CapacityGap, string>> = {
  conflict: `The inputs disagree. Replace them with the current output of ${BOTH}.`,
  plan: `Apply the plan, then use the output of ${BOTH}.`,
  unsettled: `When the cluster and its instances are available, use the new output of ${BOTH}.`,
  'no-status': ADD_INSTANCES,
  ungrouped: ADD_CLUSTERS,
  'no-writer':
    'This cluster has no writer to compare with. Use the output from its primary region, or from after its promotion.',
  'unknown-class':
    "An instance class is not recognized. Compare its vCPUs and memory in AWS's documentation.",
  class: ADD_INSTANCES,
  family:
    "An instance family is not recognized. Compare its vCPUs and memory in AWS's documentation.",
  'acu-range': ADD_CLUSTERS,
  'reader-load':
    "A Serverless v2 reader in tiers 2 to 15 scales with its own load. Put it in tier 0 or 1, or compare its ServerlessDatabaseCapacity metric with the writer's capacity.",
  'writer-load':
    "The Serverless v2 writer can outgrow a provisioned reader. Compare the peak of its ServerlessDatabaseCapacity metric, at 2 GiB per ACU, with the reader's memory.",
  rank: 'Readers of different kinds share a tier, and AWS does not publish which counts as the largest. Give them different tiers.',
};

function findCapacityGaps(cluster: ImportedCluster): readonly CapacityGap[] {
  const [writer] = listInstances(cluster.topology);
  if (writer === undefined) return [];
  const { membership, roles, zones } = cluster.assumed;
  return (
    [undefined, ...(zones ? [] : [writer.az])]
      .flatMap((lostZone) => {
        const candidates = compareCandidates(cluster, writer, lostZone);
        const gaps = candidates.flatMap(({ gap }) => gap ?? []);
        return gaps.length === 0 && candidates.some(({ shortfall }) => shortfall)
          ? ['rank' as const]
          : gaps;
      })
      // While the members or their roles are assumed, the failover order is unknown, so any gap but
      // a missing class may concern the wrong reader.
      .filter((gap) => gap === 'class' || !(membership || roles))
  );
}

/** Returns what each check lacks in order to pass. */
function listNeeds(cluster: ImportedCluster): Record<Finding['id'], readonly string[]> {
  const { topology, assumed } = cluster;
  const has = (gap: InputGap) => assumed.gaps.includes(gap);
  // In these cases, adding an output of today's cluster would not help.
  const blocker = (['conflict', 'plan', 'unsettled'] as const).find(has);
  const ask = (need: string) =>
    blocker && (need === ADD_CLUSTERS || need === ADD_INSTANCES) ? NEEDS[blocker] : need;
  const members = [
    ...(assumed.membership ? [ADD_CLUSTERS] : []),
    ...(['conflict', 'unsettled', 'ungrouped', 'no-status'] as const)
      .filter(has)
      .map((gap) => NEEDS[gap]),
  ];
  const placement = [...members, ...(assumed.zones ? [ADD_INSTANCES] : [])];
  const order = [
    ...(assumed.roles ? [has('no-writer') ? NEEDS['no-writer'] : ADD_CLUSTERS] : []),
    ...placement,
    ...findCapacityGaps(cluster).map(
      (gap) => NEEDS[gap === 'class' && has('unknown-class') ? 'unknown-class' : gap],
    ),
  ];
  const isOneZone = topology.every(({ az }) => az === topology[0]?.az);
  return {
    'single-instance': assumed.reader || topology.length === 1 ? members.map(ask) : [],
    'one-zone': assumed.spread || isOneZone ? placement.map(ask) : [],
    'smaller-first-in-line': order.map(ask),
  };
}

export function listUndecided(cluster: ImportedCluster): readonly UndecidedCheck[] {
  const found = listFindings(cluster).map(({ id }) => id);
  // The other checks are about readers, so they do not apply to a cluster with a single instance.
  if (found.includes('single-instance')) return [];
  const needs = listNeeds(cluster);
  return (['single-instance', 'one-zone', 'smaller-first-in-line'] as const)
    .filter((id) => !found.includes(id) && needs[id].length > 0)
    .map((id) => ({ id, question: CHECKS[id].question, needs: [...new Set(needs[id])] }));
}

/** Names the checks, and says what would decide them. */
export function summarizeUndecided(checks: readonly UndecidedCheck[]) {
  const names = checks.map(({ id, question }) => (checks.length > 1 ? CHECKS[id].name : question));
  return {
    headline: `Could not check ${formatList(names, 'disjunction')}.`,
    detail: [...new Set(checks.flatMap(({ needs }) => needs))].join(' '),
  };
}
