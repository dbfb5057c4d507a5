/**
 * Words each condition of the cluster, and its effect on writes. Live captions use the present
 * tense, and the account uses the past. Every function returns a clause.
 */

import type { Condition, ConditionKind, WriteOutlook } from '../../status/cluster/condition.ts';
import type { CopyCount } from '../../status/cluster/group-copies.ts';
import { formatList, formatNumber, spellCount } from '../../text/format.ts';
import { INJECTED_FAULT_LABELS } from './faults.ts';

export type Tense = 'present' | 'past';

export const VERBS = {
  present: { is: 'is', are: 'are', has: 'has', have: 'have', needs: 'needs', cannot: 'cannot' },
  past: { is: 'was', are: 'were', has: 'had', have: 'had', needs: 'needed', cannot: 'could not' },
} as const;

type Verbs = (typeof VERBS)[Tense];

type Groups = Pick<CopyCount, 'groups' | 'groupCount'>;

/** Returns a phrase such as "groups 1 and 3", "group 41" or "12 of 100 groups". */
export function nameGroups({ groups, groupCount }: Groups): string {
  if (groups.length === groupCount) return groupCount > 1 ? 'every group' : 'the volume';
  if (groups.length > 2)
    return `${formatNumber(groups.length)} of ${formatNumber(groupCount)} groups`;
  return `${groups.length > 1 ? 'groups' : 'group'} ${groups.join(' and ')}`;
}

/** Returns a suffix such as " in groups 1 and 3", or '' if the count is true of the whole volume. */
export const inGroups = (count: CopyCount): string =>
  count.isWholeVolume ? '' : ` in ${nameGroups(count)}`;

export const isOneSubject = ({ groups, groupCount }: Groups): boolean =>
  groups.length === 1 || groups.length === groupCount;

export const nodesLeft = (left: number): string => `${spellCount(left, 'node')} left`;

export const spellCopies = (count: number): string => spellCount(count, 'copy', 'copies');

/** A node whose disk was destroyed can be up again without its copy, so copies are counted then. */
export const spellLeft = ({ left, destroyed }: Pick<CopyCount, 'left' | 'destroyed'>): string =>
  destroyed.length > 0 ? spellCopies(left) : spellCount(left, 'node');

/** Among 48 nodes, “five nodes left” would be false, so the groups are the subject there. */
export function describeCopies(count: CopyCount, { has, have }: Verbs): string {
  const { isAmongMany, isUneven, left } = count;
  if (!isAmongMany && !isUneven) return `${spellLeft(count)} left${inGroups(count)}`;
  const copies = isUneven ? 'too few copies' : `${spellCopies(left)} left`;
  return `${nameGroups(count)} ${isOneSubject(count) ? has : have} ${copies}`;
}

const withVerb = (ids: readonly string[], { is, are }: Verbs): string =>
  `${ids.length > 2 ? spellCount(ids.length, 'node') : formatList(ids)} ${ids.length > 1 ? are : is}`;

function describeRecovery(
  { instance, isRestart, obstacle }: Condition<'recovering'>,
  verbs: Verbs,
): string {
  const { is, cannot } = verbs;
  const name = isRestart ? 'the writer' : instance;
  if (obstacle === 'partition') return `${name} ${is} partitioned, and ${cannot} recover`;
  if (obstacle === 'links') return `${name} ${cannot} reach a write quorum`;
  return isRestart ? `the writer ${is} recovering` : `a failover ${is} replacing the writer`;
}

const AWAITED = { acks: 'a write quorum', page: 'a page', space: 'space on the writer' } as const;

const CAUSES: {
  readonly [Kind in ConditionKind]: (condition: Condition<Kind>, verbs: Verbs) => string;
} = {
  'beyond-repair': ({ count }, { are }) => `too many disks ${are} destroyed${inGroups(count)}`,
  'commits-lost': ({ lostCount }, { is, are }) =>
    `${spellCount(lostCount, `commit ${is}`, `commits ${are}`)} lost`,
  'all-down': (_, { are }) => `all instances and all copies ${are} down`,
  'no-quorum': ({ count, cause }, verbs) =>
    ({
      nodes: describeCopies(count, verbs),
      links: `links to storage ${verbs.are} cut${inGroups(count)}`,
      'injected-fault': `SQL injected ${INJECTED_FAULT_LABELS['disk-failure']}`,
      'quorum-change': `a quorum change ${verbs.has} too few nodes`,
    })[cause],
  'no-writer': ({ state }, { is }) =>
    `the writer ${is} ${state === 'replaced' ? 'being replaced' : state}`,
  recovering: describeRecovery,
  'failover-stuck': ({ writer, successor }, { is, cannot }) =>
    `${successor ?? 'the next writer'} ${cannot} take over, so ${writer} ${is} still the writer`,
  patch: ({ phase }, { is }) =>
    ({
      waiting: `the patch ${is} waiting for transactions to end`,
      'given up': 'the patch timed out waiting for open transactions',
      restarting: `the writer ${is} restarting for its patch`,
      done: `the writer ${is} patched`,
    })[phase],
  'endpoint-unknown': (_, { cannot }) => `clients ${cannot} find the writer`,
  reconnecting: ({ writer }, { has }) => `the workload ${has} yet to reconnect to ${writer}`,
  'stale-nodes': ({ count }, { has }) =>
    `no reachable node${inGroups(count)} ${has} the latest writes`,
  'catching-up': ({ nodes }, verbs) => `${withVerb(nodes, verbs)} catching up`,
  'message-loss': ({ ppm }, { are }) => `${ppm / 10_000}% of messages ${are} lost`,
  'undo-limit': (_, { has }) => `undo ${has} reached its size limit`,
  'undo-held': (_, { has }) => `the writer ${has} no space for undo`,
  'row-lock': (_, { has }) => `an open transaction ${has} locked a row`,
  stalled: ({ awaited }, { is }) => `a request ${is} still waiting for ${AWAITED[awaited]}`,
  'record-waits': ({ lsn }, { has }) => `LSN ${lsn} ${has} too few acks`,
  'via-gossip': (_, { needs }) => `the write quorum ${needs} gossip`,
  'slow-writer': (_, { is }) => `the writer ${is} slow`,
  'slow-quorum': ({ nodes }, { needs }) =>
    `the quorum ${needs} ${nodes.length > 1 ? 'a slow node' : `the slow node ${nodes[0]}`}`,
  'injected-fault': ({ fault }) => `SQL injected ${INJECTED_FAULT_LABELS[fault]}`,
  'application-failing': (_, { is }) => `the application ${is} failing`,
  'workload-failing': (_, { is }) => `every write of the workload ${is} failing`,
  'nodes-restarting': ({ nodes }, verbs) => `${withVerb(nodes, verbs)} restarting`,
  degraded: ({ count }, verbs) => describeCopies(count, verbs),
  'control-plane-down': (_, { is }) => `the control plane ${is} down`,
  'replica-away': ({ replicas }, { is, are }) =>
    `${replicas.length > 1 ? `${spellCount(replicas.length, 'replica')} ${are}` : `replica ${replicas[0]} ${is}`} unavailable`,
};

export const describeCause = <Kind extends ConditionKind>(
  condition: Condition<Kind>,
  tense: Tense = 'present',
): string => CAUSES[condition.kind as Kind](condition, VERBS[tense]);

export const WRITE_EFFECTS: Readonly<Record<WriteOutlook, string>> = {
  wait: 'writes stop',
  'would-block': 'a write there would wait',
  delayed: 'some writes wait',
  commit: 'writes continue',
};
