/** Says what an action did to the cluster, apart from what writes experienced. */

import { groups, median, sum } from 'd3-array';
import type { ActOf, CommandOp, DropOp } from '../../../scenario/acts/act-families.ts';
import { isFault } from '../../../scenario/acts/acts.ts';
import { GROUPS_PER_PRESS, isCountedGrowth } from '../../../scenario/acts/spaced-growth.ts';
import { isBurst } from '../../../scenario/compare/burst.ts';
import { GROW_SPACING_US } from '../../../sim/aurora/control/control-growth.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { type Position, START_POSITION } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { capitalize, formatCount, formatList, plural, spellNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { shorten } from '../../../text/word.ts';
import { isPlainCount } from '../../wording/counts.ts';
import { describeFate } from '../../wording/fate.ts';
import { isLost, type WriteFate } from '../../writes/write-fate.ts';
import type { EntryClause } from '../account.ts';
import type { Duration } from '../clients/bucket.ts';
import type { ClusterHistory } from '../cluster/cluster-history.ts';
import {
  type ClusterState,
  countCopies,
  isBlocked,
  lacksInstance,
} from '../cluster/cluster-state.ts';
import type { SqlResult } from '../cluster/console-session.ts';
import type { Milestone, MilestoneKind } from '../cluster/milestones.ts';
import { listAdditions, type TimedAct } from '../cluster/progress.ts';
import { countClause, describeOpenRecovery } from './causes.ts';
import {
  type Clause,
  countGroups,
  type Facts,
  isBefore,
  NEVER,
  type PastAction,
  stating,
} from './facts.ts';
import { findShare, isSuccessorAt, nameReplicas } from './read-routes.ts';

export const spanBetween = (from: Position, to: Position): string =>
  formatSpan(to.timeUs - from.timeUs);

const REFUSED = 'Aurora did not carry it out';
const MAX_PROBLEM_LENGTH = 70;

function describeSqlResult(
  result: SqlResult | undefined,
  sent: Position,
  fate?: WriteFate,
): string {
  if (!result) return 'no answer yet';
  // The reply alone does not say what became of such a write.
  if (fate && (isLost(fate) || (fate.client === 'unknown' && result.outcome === 'unknown')))
    return `it ${describeFate(fate).predicate}`;
  const took = spanBetween(sent, result.at);
  return {
    committed: `committed, and answered in ${took}`,
    open: 'its transaction stayed open',
    rows: `returned ${formatCount(result.rows.length, 'row')} in ${took}`,
    done: `answered in ${took}`,
    unknown: 'no answer: its outcome is unknown',
    error: `error: “${shorten(result.problem?.replace(/\.$/, '') ?? '', MAX_PROBLEM_LENGTH)}”`,
  }[result.outcome];
}

/** After a burst, the point of a word is how soon the replicas had it. */
function describeSql({ acts, actIndex, at }: PastAction, { history, replicas }: Facts): string {
  const result = history.sqlResults.get(actIndex);
  const answer = describeSqlResult(result, at, history.fates.get(actIndex));
  if (!result || !acts.some(({ act }) => isBurst(act))) return answer;
  const isOwn = ({ timeUs, value }: Duration): boolean =>
    at.timeUs < timeUs - value && timeUs - value <= result.at.timeUs;
  const arrivals = replicas.flatMap(({ id, arrivals }) =>
    arrivals.filter(isOwn).map(({ value }) => ({ id, value })),
  );
  if (arrivals.length === 0) return answer;
  const lag = formatSpan(Math.max(...arrivals.map(({ value }) => value)));
  const delay = arrivals.length > 1 ? `within ${lag} of` : `${lag} after`;
  return `${answer}. ${capitalize(nameReplicas(arrivals.map(({ id }) => id)))} had it ${delay} the commit`;
}

/** Returns null if a replica is open. Once the next writer is chosen, only reads need another. */
export function describeNoReplica(state: ClusterState): Clause | null {
  if (!lacksInstance(state)) return null;
  const hasSuccessor = findCondition(state, 'no-writer')?.successor !== null;
  return stating(
    `no replica left to ${hasSuccessor ? 'answer reads' : 'promote'}`,
    'no-replica',
    hasSuccessor,
  );
}

export const NO_WAIT_FOR_REPLICA = stating('commits do not wait for a replica', 'replica');

/** Compares a replica's median lag before and after an action, up to its neighboring actions. */
function describeLag(
  { machine, from, at }: PastAction,
  { replicas, history }: Facts,
): string | null {
  const lags = replicas.find(({ id }) => id === machine)?.lags ?? [];
  const medianUs = (start: Position, end: Position) =>
    median(
      lags.flatMap(({ last, values }) =>
        isBefore(start, last) && isBefore(last, end) ? values : [],
      ),
    );
  const previous = history.acts.findLast(
    (each) => each.machine === machine && isBefore(each.at, from),
  );
  const beforeUs = medianUs(previous?.at ?? START_POSITION, from);
  const afterUs = medianUs(at, history.nextActOn(machine, at)?.at ?? NEVER);
  if (afterUs === undefined) return null;
  const [before, after] = [formatSpan(beforeUs ?? afterUs), formatSpan(afterUs)];
  if (before === after) return `its lag was ${after}`;
  return `its lag ${afterUs > (beforeUs ?? 0) ? 'rose' : 'fell'} from ${before} to ${after}`;
}

function describeReplica(action: PastAction, facts: Facts): Clause | null {
  const { act, after } = action;
  if (act.op !== 'slow') return describeNoReplica(after) ?? NO_WAIT_FOR_REPLICA;
  const lag = describeLag(action, facts);
  if (!act.on) return lag;
  return lag ? `${lag}, but commits do not wait for it` : NO_WAIT_FOR_REPLICA;
}

/** Returns how many more copies the writer reaches after the action, over all groups. */
export const copiesGained = ({ before, after }: PastAction): number =>
  sum(after.groups, ({ left }) => left) - sum(before.groups, ({ left }) => left);

function describeMachine(action: PastAction, facts: Facts): Clause | null {
  const { act, machine, before, after } = action;
  if (before.spares.includes(machine)) return stating('a spare holds no data', 'spare');
  if ([after.writer, findCondition(before, 'recovering')?.instance].includes(machine)) return null;
  if (isSuccessorAt(machine, action.from, facts) && isFault(act) && act.op !== 'slow')
    return 'it was restarting as the writer';
  if (isInstanceId(machine)) return describeReplica(action, facts);
  if (act.op !== 'slow')
    return countClause(after, machine, copiesGained(action) > 0 ? 'up' : 'left');
  const count = countCopies(after, machine);
  if (!act.on || !count || isBlocked(after) || findCondition(after, 'slow-quorum')) return null;
  return stating(
    isPlainCount(count)
      ? `the ${spellNumber(count.writeQuorum)} fastest acks are enough`
      : 'the faster nodes make a quorum',
    'fast-quorum',
  );
}

interface NewInstance {
  readonly id: string;
  readonly at: Position;
  readonly end: Milestone | undefined;
  /** How far it has got as the next writer, if its start has not ended. */
  readonly recovery: string | null;
}

function describeShares(alike: readonly NewInstance[], facts: Facts): readonly string[] {
  const shares = alike.map(({ id, at }) => findShare(id, at, facts));
  if (shares.includes(null)) return [];
  return [shares.join() === 'all' ? 'took the reads' : 'took a share of the reads'];
}

/** Takes instances whose starts ended in the same way. */
function describeNewInstances(alike: readonly NewInstance[], facts: Facts): string {
  const names = nameReplicas(alike.map(({ id }) => id));
  const [kind, recovery] = [alike[0]?.end?.kind, alike[0]?.recovery];
  if (recovery) return `${names} was ${recovery}`;
  if (!kind) return `${names} ${plural(alike.length, 'is', 'are')} still starting`;
  if (kind === 'down') return `${names} went down before serving`;
  const waits = alike.map(({ at, end }) => (end?.at ?? at).timeUs - at.timeUs);
  const [shortest, longest] = [Math.min(...waits), Math.max(...waits)].map(formatSpan);
  const opened = `${plural(alike.length, 'opened', 'each opened')}${kind === 'opened' ? ' as the writer' : ''}`;
  return formatList([
    `${names} ${opened} ${shortest === longest ? 'after' : 'within'} ${longest}`,
    'copied no data',
    ...describeShares(alike, facts),
  ]);
}

function describeAdditions({ acts }: PastAction, facts: Facts): string {
  const { history } = facts;
  const additions = listAdditions(acts, history);
  const started = additions.flatMap(({ instance: id, at }) => {
    if (!id) return [];
    const end = history.endOfStart(id, at);
    const recovery = end ? null : describeOpenRecovery(id, history.stateBefore(NEVER));
    return { id, at, end, recovery };
  });
  const parts = groups(started, ({ end, recovery }) => end?.kind ?? recovery).map(([, alike]) =>
    describeNewInstances(alike, facts),
  );
  const refused = additions.filter(({ isRefused }) => isRefused).length;
  if (refused > 0)
    parts.push(started.length > 0 ? `Aurora refused ${spellNumber(refused)}` : REFUSED);
  return parts.map(capitalize).join('. ') || 'nothing has started yet';
}

/** Words how far a machine got that began to start at `at`. */
export function describeStart(machine: string, at: Position, history: ClusterHistory): EntryClause {
  const end = history.endOfStart(machine, at);
  const recovery = !end && describeOpenRecovery(machine, history.stateBefore(NEVER));
  if (recovery) return { text: `it was ${recovery}` };
  if (!end) return stating('still starting', 'starting');
  if (end.kind === 'down') return stating('down before it could serve', 'down-again');
  const [span, isInstance] = [spanBetween(at, end.at), isInstanceId(machine)];
  const role = end.kind === 'opened' ? ', as the writer' : ', as a replica';
  return stating(`up after ${span}${isInstance ? role : ''}`, end.kind, span, isInstance);
}

const isOneGroup = ({ act, acts }: PastAction): boolean =>
  acts.length === 1 && !(isCountedGrowth(act) && act.count > 1);

/** In a run with an act for each group, an action has canceled the acts that were still due. */
const isGrowthCutShort = ({ act, acts, at, to }: PastAction, facts: Facts): boolean =>
  !isCountedGrowth(act) &&
  to.timeUs - at.timeUs <= GROW_SPACING_US &&
  acts.length % GROUPS_PER_PRESS > 0 &&
  countGroups(facts) < facts.config.maxGroups;

/** Words the progress of a request that the cluster finishes later. */
function describeTask(action: PastAction, facts: Facts): string | null {
  const [{ act, acts, machine, at, to }, { history }] = [action, facts];
  const progress = (kind: MilestoneKind, subject: string, done: string, pending: string) => {
    const [end, refusal] = [history.next(kind, subject, at), history.next('refused', subject, at)];
    if (refusal && isBefore(refusal.at, end?.at ?? to)) return REFUSED;
    return end ? `${done} after ${spanBetween(at, end.at)}` : pending;
  };
  switch (act.op) {
    case 'corrupt': {
      const page = `${act.target} ${act.page}`;
      return progress('page-repaired', page, 'repaired from a peer', 'no repair so far');
    }
    case 'patch':
      return progress('patched', isInstanceId(machine) ? machine : '', 'done', 'not finished');
    case 'grow':
      if (isOneGroup(action)) return progress('grown', '', 'ready', 'not ready');
      return isGrowthCutShort(action, facts)
        ? `the next action stopped it after ${spellNumber(acts.length)} groups`
        : progress('grown', '', 'the last group was ready', 'still growing');
    case 'restore-volume':
      return progress('restored', '', 'a new volume was ready', 'the new volume is not ready');
    case 'extended-loss':
      return progress(
        act.on ? 'zone-excluded' : 'zone-included',
        act.az,
        `the quorum became ${act.on ? '3 of 4' : '4 of 6'}`,
        'the quorum has not changed',
      );
    default:
      return null;
  }
}

/** Says that a request for a failover changed nothing, and why. */
export function describeIgnoredFailover({ act, acts, at, before }: PastAction, { history }: Facts) {
  if (act.op !== 'promote') return null;
  const isIgnored = (each: TimedAct): boolean =>
    history.next('failover-ignored', act.target ?? '', each.at)?.at.timeUs === each.at.timeUs;
  if (!acts.every(isIgnored)) return null;
  const underWay = history.failovers
    .flatMap(({ phases }) => phases)
    .find((each) => isBefore(each.at, at) && at.timeUs <= each.toUs);
  const reason = findCondition(before, 'control-plane-down')
    ? 'the control plane was down'
    : underWay
      ? `a failover to ${underWay.instance} was under way`
      : act.target === before.writer && 'it already was the writer';
  return `the request was ignored${reason ? `, because ${reason}` : ''}`;
}

/** Words how the cluster responded before the next action. */
function describeResponse(action: PastAction, facts: Facts): string | null {
  const { history } = facts;
  const { act, machine, at, to } = action;
  const happened = (kind: MilestoneKind): boolean =>
    isBefore(history.next(kind, machine, at)?.at ?? to, to);
  switch (act.op) {
    case 'drop-next':
    case 'drop-redo':
      return happened('gossip') ? 'gossip filled the gap' : null;
    case 'replace':
      return happened('no-spare') ? 'its zone had no spare node' : null;
    case 'add-instance':
      return describeAdditions(action, facts);
    case 'remove-instance':
      return happened('refused') ? REFUSED : 'the data stays in storage';
    default:
      return null;
  }
}

/** Returns a clause, or null if the title says it all. */
export function describeEffect(action: PastAction, facts: Facts): Clause | null {
  const { act } = action;
  switch (act.op) {
    case 'crash':
    case 'lose':
    case 'isolate':
    case 'slow':
    case 'crash-zone':
    case 'isolate-zone':
      return describeMachine(action, facts);
    case 'partition':
      return copiesGained(action) === 0 ? null : describeMachine(action, facts);
    case 'control':
      return act.on ? null : 'no failover or repair without it';
    case 'duplicate':
      return act.ppm > 0 ? 'storage ignores duplicates' : null;
    case 'sql':
      return describeSql(action, facts);
    case 'read':
      return 'a read needs no quorum';
    default:
      act satisfies ActOf<CommandOp | DropOp | 'loss' | 'corrupt'>;
      return describeResponse(action, facts) ?? describeTask(action, facts);
  }
}
