/** Sums up a run for a reader who sees nothing else: the actions, the outage, its cause, and the commits. */

import { greatest, least, sum } from 'd3-array';
import { endOfInstant, type Position } from '../../../sim/engine/time.ts';
import { findCondition, findHoldUp } from '../../../status/cluster/condition.ts';
import type { Claim } from '../../../text/caption.ts';
import { formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import { describePhases } from '../../failover/phases.ts';
import { describeCause, nameGroups } from '../../wording/causes.ts';
import { explainCount } from '../../wording/counts.ts';
import type { Summary } from '../account.ts';
import type { Stretch } from '../clients/experience.ts';
import {
  blocksAllWrites,
  type ClusterState,
  dragOf,
  isBlocked,
  lacksWriter,
} from '../cluster/cluster-state.ts';
import { causeKey, causesOf, holdsWrites } from '../cluster/outage-parts.ts';
import type { Outage } from '../cluster/outages.ts';
import { describeStaleReads } from '../machines/stale-reads.ts';
import { spanBetween } from './action-effects.ts';
import { describeLockWaits, describeOutlook, explainCause, nameCause } from './causes.ts';
import { failoverCaveat, listCaveats, realFailover } from './caveats.ts';
import {
  type Clauses,
  countGroups,
  detailOf,
  type EntryWords,
  type Facts,
  formatTimes,
  NEVER,
  sentences,
  stretchesDuring,
} from './facts.ts';
import { describeCommits, describeRule, explainLoss } from './losses.ts';
import { explainOutageCauses } from './outage-causes.ts';
import { summarizeRoutes } from './read-routes.ts';
import {
  describeDetour,
  describeReadOutlook,
  describeReadStops,
  explainReadStops,
} from './read-stops.ts';
import { summarizeRepairs } from './repairs.ts';

/** Fewer writes than this are counted, because they show little. */
const MIN_STEADY_WRITES = 5;

interface Gist {
  readonly id:
    | 'all-down'
    | 'stopped'
    | 'resumed'
    | 'blocked'
    | 'would-block'
    | 'locked'
    | 'failing'
    | 'failover'
    | 'slower'
    | 'unanswered'
    | 'can-commit'
    | 'continued';
  readonly headline: string;
  readonly causes: Clauses;
  readonly claim?: Claim;
}

const explainBlocked = (state: ClusterState): string =>
  causesOf(state).map(explainCause).join('. Also, ');

/** Several failovers or causes already fill a phone's caption, and the list has the phases of each. */
function describeOnlyFailover({ history, outages }: Facts): string | null {
  const [failover, other] = history.failovers;
  const isOnlyCause = outages.every(({ parts }) =>
    parts.every(({ cause }) => causeKey(cause) === 'writer'),
  );
  if (!failover || other || !isOnlyCause) return null;
  // Below the length of a stop, the phases must be parts of that.
  const met = outages.length === 1 && outages[0]?.phases;
  const phases = met ? met.filter(({ kind }) => kind !== 'reconnecting') : failover.phases;
  if (phases.some(({ fromUs, toUs }) => fromUs < toUs)) return describePhases(phases);
  return phases[0]?.kind === 'noticing' ? 'Aurora has yet to notice the failure' : null;
}

/** Continues a headline about outages that have ended. */
function describeEnding(now: ClusterState, hasResumed: boolean): string {
  if (blocksAllWrites(now)) return ', and now cannot commit';
  if (isBlocked(now)) return ', and may stop again';
  if (findCondition(now, 'row-lock')) return ', and now wait for a lock';
  if (findCondition(now, 'workload-failing')) return ', and now fail';
  return hasResumed ? ', then resumed' : '';
}

/** Returns a headline, and the caveats of its figure. */
function describeOutages(
  last: Outage,
  now: ClusterState,
  facts: Facts,
): readonly [string, ...Clauses] {
  const { outages } = facts;
  const [total, times] = [formatSpan(sum(outages, lengthOf)), formatTimes(outages.length)];
  const isSingle = outages.length === 1;
  if (last.isOpen && !isSingle) return [`writes stopped ${times}, and are still stopped`];
  const parts = outages.flatMap((each) => each.parts);
  const caveats = listCaveats(parts, facts);
  const stops = isSingle
    ? `writes stopped for ${total}`
    : `writes stopped ${times}, for ${total} in all`;
  return [
    last.isOpen
      ? `writes have been stopped for ${total}`
      : stops + describeEnding(now, isSingle && !last.isAbandoned),
    ...caveats,
    caveats.some((each) => each === failoverCaveat(facts)) && realFailover(facts),
  ];
}

function outageGist(last: Outage, now: ClusterState, facts: Facts): Gist {
  const isOver =
    !holdsWrites(now) &&
    last.parts.some(({ isOpen, states }) => isOpen && states.every(holdsWrites));
  const [headline, ...caveats] = describeOutages(last, now, facts);
  return {
    id: last.isOpen ? 'stopped' : 'resumed',
    headline,
    causes: [
      ...explainOutageCauses(facts),
      ...caveats,
      isOver && 'the cause is gone, but no write has committed yet',
      !last.isOpen && isBlocked(now) && `at the end, ${explainBlocked(now)}`,
      describeLockWaits(facts.lockWaits),
    ],
  };
}

function slowerGist(slowest: Stretch, { writes, history }: Facts, margin: string | null): Gist {
  const usualUs = writes.find(
    ({ kind, toUs }) => kind === 'normal' && toUs <= slowest.fromUs,
  )?.medianWaitUs;
  // While the cache is cold, a round trip can take longer than it does with slow storage.
  const from =
    usualUs && usualUs < (slowest.medianWaitUs ?? 0) ? `from ${formatSpan(usualUs)} ` : '';
  const states = history.statesDuring(endOfInstant(slowest.fromUs), { timeUs: slowest.toUs, n: 0 });
  const drag = states.map(dragOf).find(Boolean);
  const hasRecovered =
    writes.findLast(({ kind }) => kind === 'normal' || kind === 'slower')?.kind === 'normal';
  return {
    id: 'slower',
    headline: `commits slowed ${from}to ${formatSpan(slowest.medianWaitUs ?? 0)}`,
    causes: [
      drag ? nameCause(drag) : margin,
      `writes never stopped${hasRecovered ? ', and returned to normal' : ''}`,
    ],
  };
}

/** A failover that no write noticed must not pass for one without an outage. */
function failoverGist(flow: Gist, facts: Facts): Gist | null {
  const { history } = facts;
  const { states } = history;
  const open = states.filter((state) => !lacksWriter(state));
  const index = open.findLastIndex(({ writer }, k) => k > 0 && writer !== open[k - 1]?.writer);
  const [before, end] = [open[index - 1], open[index]];
  const start = before && states[states.indexOf(before) + 1];
  if (!start || !end) return null;
  const { writer } = end;
  const from = history.actBefore(start.at)?.at ?? start.at;
  return {
    id: 'failover',
    headline: `the failover to ${writer} took ${spanBetween(from, end.at)}`,
    causes: [failoverCaveat(facts), realFailover(facts), flow.id !== 'continued' && flow.headline],
    claim: { writer },
  };
}

/** The gist of a run in which no write stopped. */
function flowGist(since: Position, now: ClusterState, facts: Facts): Gist {
  const { history, writes } = facts;
  const counts = history.states.flatMap((state) => findCondition(state, 'degraded')?.count ?? []);
  const lowest = least(counts, (a, b) => a.left - b.left || b.groups.length - a.groups.length);
  const margin = lowest ? explainCount(lowest) : null;
  if (findCondition(now, 'workload-failing'))
    return { id: 'failing', headline: describeOutlook(now, true), causes: [margin] };
  const stretches = stretchesDuring(writes, since, NEVER);
  const slowest = greatest(
    stretches.filter(({ kind }) => kind === 'slower'),
    (each) => each.medianWaitUs,
  );
  if (slowest) return slowerGist(slowest, facts, margin);
  const [blocked, holdUp] = [history.states.findLast(isBlocked), findHoldUp(now)];
  const isUneventful =
    !holdUp && facts.readStops.length === 0 && summarizeRoutes(facts).length === 0;
  const causes = [
    holdUp && nameCause(holdUp),
    blocked
      ? `for a time, ${explainBlocked(blocked)}`
      : (margin ?? (isUneventful && 'the cluster had a writer and a write quorum throughout')),
  ];
  const claim = { canWrite: true };
  // Earlier commits say nothing about the latest action.
  if (!writes.at(-1)?.count)
    return { id: 'can-commit', headline: describeOutlook(now, true), causes, claim };
  const count = sum(stretches, (each) => each.count);
  const headline =
    count < MIN_STEADY_WRITES
      ? `${spellCount(count, 'write')} committed after the first action`
      : `writes continued${holdUp ? ', with delays' : ''}`;
  return { id: 'continued', headline, causes, claim };
}

function lockGist({ lockWaits, writes }: Facts): Gist | null {
  const [headline, last] = [describeLockWaits(lockWaits), lockWaits.at(-1)];
  if (headline && last) {
    const ending = last.isOpen ? 'the lock lasts until that transaction ends' : 'the wait is over';
    return {
      id: 'locked',
      headline,
      causes: [describeCause(last.cause, last.isOpen ? 'present' : 'past'), ending],
    };
  }
  // The user's own statements can wait for each other, which is no condition of the cluster.
  if (!writes.at(-1)?.waitsForLock) return null;
  const causes = ['another transaction holds the lock until it ends'];
  return { id: 'locked', headline: 'a write is waiting for a row lock', causes };
}

function blockedGist(now: ClusterState): Gist {
  const holdUp = findHoldUp(now);
  // The new writer would commit, and only the clients have not found it.
  if (holdUp?.kind === 'reconnecting')
    return { id: 'blocked', headline: describeCause(holdUp), causes: [] };
  const lost = now.writes !== 'wait' && findCondition(now, 'no-quorum')?.count;
  return {
    id: now.writes === 'wait' ? 'blocked' : 'would-block',
    headline:
      lost && lost.groups.length === 1
        ? `a write to ${nameGroups(lost)} would wait`
        : describeOutlook(now, true),
    causes: [explainBlocked(now) || (holdUp && nameCause(holdUp)), describeReadOutlook(now, true)],
  };
}

/** The gravest fact leads. */
function findGist(since: Position, facts: Facts): Gist {
  const [last, now] = [facts.outages.at(-1), facts.history.stateBefore(NEVER)];
  const allDown = findCondition(now, 'all-down');
  if (allDown)
    return {
      id: 'all-down',
      headline: describeCause(allDown),
      causes: last ? describeOutages(last, now, facts) : [describeOutlook(now, true)],
      claim: { liveInstances: 0, canWrite: false },
    };
  if (last) return outageGist(last, now, facts);
  if (isBlocked(now)) return blockedGist(now);
  const lock = lockGist(facts);
  if (lock) return lock;
  const flow = now.writes === 'wait' ? blockedGist(now) : flowGist(since, now, facts);
  return failoverGist(flow, facts) ?? flow;
}

const isFlowing = ({ id }: Pick<Gist, 'id'>): boolean => id === 'continued' || id === 'can-commit';

/** A headline about other clients' commits would suggest that the unanswered SQL has committed. */
const withUnanswered = (gist: Gist): Gist =>
  isFlowing(gist)
    ? { ...gist, id: 'unanswered', headline: 'the SQL is waiting for its reply' }
    : gist;

/**
 * A repair, or else a growth, leads unless clients have suffered. Their trouble then fills the detail,
 * and the list has its phases.
 */
function withWork(id: Gist['id'], headline: string, facts: Facts, hasGrowAct: boolean) {
  const count = countGroups(facts);
  const growth =
    hasGrowAct && count > facts.config.groups
      ? { headline: `the volume grew to ${count} groups`, figures: [] }
      : null;
  const work = summarizeRepairs(facts) ?? growth;
  return work && isFlowing({ id })
    ? { lead: [work.headline, headline], figures: work.figures }
    : { lead: [headline, work?.headline], figures: [] };
}

const MAX_ACTIONS_LENGTH = 56;

const listTitles = (actions: readonly EntryWords[]): string =>
  formatList(actions.map(({ title }) => title.charAt(0).toLowerCase() + title.slice(1)));

/** Names what was done. Of a long list, it keeps the actions that clients noticed, or else the last. */
function describeActions(actions: readonly EntryWords[]): string | false {
  const noticed = ['stopped', 'slower'].flatMap((tone) =>
    actions.filter((each) => each.tone === tone),
  );
  const named =
    [actions, actions.filter((each) => noticed.includes(each))].find(
      (list) => list.length > 0 && listTitles(list).length <= MAX_ACTIONS_LENGTH,
    ) ?? (noticed.length > 0 ? noticed.slice(0, 1) : actions.slice(-1));
  const label =
    named.length < actions.length
      ? `${spellNumber(named.length)} of ${spellCount(actions.length, 'action')}`
      : plural(actions.length, 'action', 'actions');
  return named.length > 0 && `${label}: ${listTitles(named)}`;
}

/** `since` is the position of the first action, and `actions` are those that have been applied. */
export function summarize(
  since: Position,
  actions: readonly EntryWords[],
  facts: Facts,
  hasGrowAct: boolean,
): Summary {
  const isUnanswered = actions.at(-1)?.answer === null;
  const gist = findGist(since, facts);
  const { id, headline, causes, claim } = isUnanswered ? withUnanswered(gist) : gist;
  const { unknown, failed, keepsCommits } = facts.outcomes;
  const reads = describeReadStops(facts.readStops, facts);
  const stuck = findCondition(facts.history.stateBefore(NEVER), 'failover-stuck');
  const leadsWithReads = isFlowing({ id }) && reads !== null;
  const { lead, figures } = withWork(
    id,
    leadsWithReads ? `${headline}, but ${reads}` : headline,
    facts,
    hasGrowAct,
  );
  const commits = describeCommits(facts.outcomes);
  return {
    id: `summary.${id}`,
    headline: keepsCommits ? sentences(...lead, commits) : sentences(commits, ...lead),
    ...detailOf(
      describeActions(actions),
      ...(leadsWithReads
        ? [explainReadStops(facts), describeDetour(facts.readStops), ...causes]
        : causes),
      ...figures,
      stuck && describeCause(stuck),
      ['stopped', 'resumed', 'blocked', 'failover'].includes(id) && describeOnlyFailover(facts),
      !leadsWithReads && reads,
      ...summarizeRoutes(facts),
      describeStaleReads(facts),
      findCondition(facts.history.stateBefore(NEVER), 'workload-failing')?.problem.slice(0, -1),
      explainLoss(facts),
      describeRule(facts),
      unknown > 0 && `${spellCount(unknown, 'write')} got no answer`,
      failed > 0 && `${spellCount(failed, 'write')} failed`,
    ),
    claim: { ...claim, ...(keepsCommits && { keepsCommits }) },
  };
}
