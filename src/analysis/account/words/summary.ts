/** Sums up a run for a reader who sees nothing else: the outage, its cause, and the commits. */
import { greatest, groups, least, sum } from 'd3-array';
import { endOfInstant, type Position } from '../../../sim/engine/time.ts';
import type { Caption } from '../../../text/caption.ts';
import { spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import type { Stretch } from '../clients/experience.ts';
import type { Blocker, ClusterState } from '../cluster/cluster-state.ts';
import {
  blocksAllWrites,
  isBlocked,
  isWriterBlocker,
  lacksWriter,
  type Outage,
} from '../cluster/outages.ts';
import {
  BLOCKER_CLAUSES,
  describeBlockers,
  describeDrag,
  describeStall,
  explainCount,
} from './causes.ts';
import { formatTimes } from './duration.ts';
import {
  because,
  type Clauses,
  type Facts,
  lengthOf,
  NEVER,
  sentences,
  stretchesDuring,
} from './facts.ts';
import { describeCommits, describeRule, explainLoss } from './losses.ts';
import { describeReadStops, explainReadStops } from './read-stops.ts';

/** More causes than this would not fit on a phone. */
const MAX_CAUSES = 3;
/** Fewer writes than this are counted, because they show little. */
const MIN_STEADY_WRITES = 5;

interface Gist {
  readonly id: string;
  readonly headline: string;
  readonly causes: Clauses;
}

/** The loss of a writer has several phases, of which the first is the cause. */
const causeOf = (blocker: Blocker): string => (isWriterBlocker(blocker) ? 'writer' : blocker);

function listBlockers(states: readonly ClusterState[]): readonly Blocker[] {
  const all = states.flatMap(({ blockers }) => blockers);
  return groups(all, causeOf).flatMap(([, [first]]) => first ?? []);
}

/** A count is the lowest of the states. */
function explainBlocker(blocker: Blocker, states: readonly ClusterState[], sequel = ''): string {
  if (blocker !== 'quorum')
    return `${BLOCKER_CLAUSES[blocker]}${blocker.startsWith('writer') ? sequel : ''}`;
  const worst = least(
    states.filter(({ quorum }) => !quorum.isMet),
    ({ quorum }) => quorum.left,
  );
  return worst ? explainCount(worst.quorum) : '';
}

const explainBlocked = (states: readonly ClusterState[]): string =>
  listBlockers(states)
    .map((each) => explainBlocker(each, states))
    .join('. Also, ');

/** Returns an outage's blockers, the longest first. A brief one is over, and lasted under half as long. */
function rankBlockers({ blocked, fromUs, toUs, isOpen }: Outage, { history }: Facts) {
  const states = history.statesDuring(endOfInstant(fromUs), endOfInstant(toUs));
  const timed = listBlockers(blocked).map((blocker) => {
    const holds = states.map(({ blockers }) => blockers.map(causeOf).includes(causeOf(blocker)));
    const us = sum(states, ({ at }, k) =>
      holds[k] ? (states[k + 1]?.at.timeUs ?? toUs) - Math.max(fromUs, at.timeUs) : 0,
    );
    return { blocker, us, isOver: !(isOpen && holds.at(-1)) };
  });
  return timed
    .sort((a, b) => b.us - a.us)
    .map((each) => ({ ...each, isBrief: each.isOver && 2 * each.us < (timed[0]?.us ?? 0) }));
}

/** Continues a clause about a missing writer with what came of it. */
function describeSequel({ blocked, onset, toUs }: Outage, { history }: Facts): string {
  const end = history.stateBefore(endOfInstant(toUs));
  if (blocked.some((state) => lacksWriter(state) && !state.isControlPlaneUp))
    return '. The control plane, which runs failovers, was down too';
  if (end.blockers.includes('writer-down') && !end.hasReplica)
    return ', and no replica was up to take over';
  const { writer } = history.stateBefore(onset);
  if (end.successor)
    return end.successor === writer
      ? ', and is recovering'
      : `, and ${end.successor} is taking over`;
  if (lacksWriter(end)) return ', with no successor yet';
  return end.writer === writer ? '' : `, and Aurora failed over to ${end.writer}`;
}

function explainOutage(outage: Outage, facts: Facts): string {
  const clauses = rankBlockers(outage, facts).map(({ blocker, us, isBrief }, k) => {
    const clause =
      isBrief && blocker === 'quorum'
        ? 'storage had no write quorum'
        : explainBlocker(blocker, outage.blocked, describeSequel(outage, facts));
    return k === 0 ? clause : `${isBrief ? `For ${formatSpan(us)}` : 'Also'}, ${clause}`;
  });
  return (
    clauses.join('. ') ||
    describeStall(outage) ||
    'writes waited, although the writer and enough storage nodes were up'
  );
}

/** A few words, for a summary that must list several causes. */
function nameCause(outage: Outage, facts: Facts): string {
  const main = rankBlockers(outage, facts).flatMap(({ blocker, isBrief }) =>
    isBrief ? [] : causeOf(blocker),
  );
  const states = outage.blocked.map((state) => ({
    ...state,
    blockers: state.blockers.filter((each) => main.includes(causeOf(each))),
  }));
  const worst = greatest(states, ({ blockers }) => blockers.length);
  return worst ? describeBlockers(worst) : (describeStall(outage) ?? 'writes waited');
}

/** Continues a headline about outages that have ended. */
function describeEnding(last: Outage, { history, outages }: Facts): string {
  const now = history.stateBefore(NEVER);
  if (blocksAllWrites(now)) return ', and now cannot commit';
  if (isBlocked(now)) return ', and may stop again';
  return last.isAbandoned || outages.length > 1 ? '' : ', then resumed';
}

function outageGist(last: Outage, facts: Facts): Gist {
  const { outages } = facts;
  const total = formatSpan(sum(outages, lengthOf));
  const byCause = groups(outages, (each) => nameCause(each, facts));
  const lengthUs = ([, same]: (typeof byCause)[number]) => sum(same, lengthOf);
  const longest = byCause.toSorted((a, b) => lengthUs(b) - lengthUs(a)).slice(0, MAX_CAUSES);
  const causes = byCause
    .filter((each) => longest.includes(each) || (last.isOpen && each[1].includes(last)))
    .map((each) =>
      byCause.length > 1
        ? `${each[0]} (${formatSpan(lengthUs(each))})`
        : explainOutage(last, facts),
    );
  const times = formatTimes(outages.length);
  if (last.isOpen) {
    const headline =
      outages.length > 1
        ? `writes stopped ${times}, and are still stopped`
        : `writes have been stopped for ${total}`;
    return { id: 'stopped', headline, causes };
  }
  const headline =
    outages.length > 1
      ? `writes stopped ${times}, for ${total} in all`
      : `writes stopped for ${total}`;
  return { id: 'resumed', headline: headline + describeEnding(last, facts), causes };
}

function slowerGist(slowest: Stretch, { writes, history }: Facts, margin: string | null): Gist {
  const usualUs = writes.find(
    ({ kind, toUs }) => kind === 'normal' && toUs <= slowest.fromUs,
  )?.medianWaitUs;
  // While the cache is cold, a round trip can take longer than it does with slow storage.
  const from =
    usualUs && usualUs < (slowest.medianWaitUs ?? 0) ? `from ${formatSpan(usualUs)} ` : '';
  const states = history.statesDuring(endOfInstant(slowest.fromUs), { timeUs: slowest.toUs, n: 0 });
  const hasRecovered =
    writes.findLast(({ kind }) => kind === 'normal' || kind === 'slower')?.kind === 'normal';
  return {
    id: 'slower',
    headline: `commits slowed ${from}to ${formatSpan(slowest.medianWaitUs ?? 0)}`,
    causes: [
      states.map(describeDrag).find(Boolean) ?? margin,
      `writes never stopped${hasRecovered ? ', and returned to normal' : ''}`,
    ],
  };
}

/** The gist of a run in which no write stopped. */
function flowGist(since: Position, facts: Facts): Gist {
  const { history, writes } = facts;
  const now = history.stateBefore(NEVER);
  const { quorum } = greatest(history.states, (each) => each.quorum.missing.length) ?? now;
  const margin = quorum.missing.length > 0 ? explainCount(quorum) : null;
  const stretches = stretchesDuring(writes, since, NEVER);
  const slowest = greatest(
    stretches.filter(({ kind }) => kind === 'slower'),
    (each) => each.medianWaitUs,
  );
  if (slowest) return slowerGist(slowest, facts, margin);
  const blocked = explainBlocked(history.states.filter(isBlocked));
  const causes = blocked
    ? [
        `for a time, ${blocked}`,
        now.writer !== history.states[0].writer && `${now.writer} is the writer now`,
      ]
    : [margin ?? 'the cluster had a writer and a write quorum throughout', describeDrag(now)];
  const count = sum(stretches, (each) => each.count);
  if (count === 0) {
    const verb = facts.isIdle(since, NEVER) ? 'been sent' : 'committed';
    return { id: 'idle', headline: `no write has ${verb} since the first action`, causes };
  }
  const headline =
    count < MIN_STEADY_WRITES ? `${spellCount(count, 'write')} committed` : 'writes continued';
  return { id: 'continued', headline, causes };
}

function findGist(since: Position, facts: Facts): Gist {
  const [last, now] = [facts.outages.at(-1), facts.history.stateBefore(NEVER)];
  const blocked = explainBlocked([now]);
  if (last) {
    const gist = outageGist(last, facts);
    const isMended = last.isOpen && last.blocked.length > 0 && !blocked;
    const ending = [
      isMended && 'the cause is gone, but no write has committed yet',
      !last.isOpen && blocked && `at the end, ${blocked}`,
    ];
    return { ...gist, causes: [...gist.causes, ...ending] };
  }
  if (blocked) {
    const headline = blocksAllWrites(now)
      ? 'new writes cannot commit'
      : 'new writes may have to wait';
    return { id: 'blocked', headline, causes: [blocked] };
  }
  if (!facts.writes.at(-1)?.waitsForLock) return flowGist(since, facts);
  const causes = ['another transaction holds the lock until it ends'];
  return { id: 'locked', headline: 'a write is waiting for a row lock', causes };
}

/** `since` is the position of the first action. */
export function summarize(since: Position, facts: Facts): Caption {
  const { id, headline, causes } = findGist(since, facts);
  const { unknown, failed, keepsCommits } = facts.outcomes;
  const [reads, readCause] = [describeReadStops(facts.readStops), explainReadStops(facts)];
  const leadsWithReads = id === 'continued' && reads !== null;
  return {
    id: `summary.${id}`,
    headline: sentences(
      leadsWithReads ? `${headline}, but ${reads}` : headline,
      describeCommits(facts.outcomes),
    ),
    detail: sentences(
      ...(leadsWithReads
        ? [readCause, ...causes]
        : [...causes, reads && because(readCause, reads)]),
      explainLoss(facts),
      describeRule(facts),
      unknown > 0 && `the outcome of ${spellCount(unknown, 'write')} is unknown`,
      failed > 0 && `${spellCount(failed, 'write')} failed`,
    ),
    claim: keepsCommits ? { keepsCommits } : {},
  };
}
