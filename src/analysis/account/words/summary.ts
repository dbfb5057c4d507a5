/** Sums up a run for a reader who sees nothing else: the outage, its cause, and the commits. */
import { greatest, groups, least, sum } from 'd3-array';
import { endOfInstant, type Position } from '../../../sim/engine/time.ts';
import type { Caption } from '../../../text/caption.ts';
import { formatList, plural, spellCount } from '../../../text/format.ts';
import type { Stretch, WriteOutcomes } from '../clients/experience.ts';
import type { ClusterState } from '../cluster/cluster-state.ts';
import { isBlocked, type Outage } from '../cluster/outages.ts';
import { BLOCKER_CLAUSES, describeDrag, explainCount } from './causes.ts';
import { formatSpan, formatTimes } from './duration.ts';
import { type Facts, lengthOf, NEVER, sentences, stretchesDuring } from './facts.ts';

/** More causes than this would not fit on a phone. */
const MAX_CAUSES = 3;

interface Gist {
  readonly id: string;
  readonly headline: string;
  readonly causes: readonly (string | null)[];
}

/** Returns one clause for each thing that blocked writes. A count is the lowest of the states. */
function explainBlocked(states: readonly ClusterState[]): readonly string[] {
  const all = [...new Set(states.flatMap(({ blockers }) => blockers))];
  // Recovery follows every loss of the writer, so it is a cause only if it stands alone.
  const blockers = all.some((each) => each.startsWith('writer'))
    ? all.filter((each) => each !== 'recovery')
    : all;
  const worst = least(
    states.filter(({ quorum }) => !quorum.isMet),
    ({ quorum }) => quorum.left,
  );
  return blockers.flatMap((each) => {
    if (each === 'quorum') return worst ? explainCount(worst.quorum) : [];
    return BLOCKER_CLAUSES[each];
  });
}

function explainOutage({ blocked, onset, toUs }: Outage, { history }: Facts): string {
  const [first] = blocked;
  if (!first)
    return (
      describeDrag(history.stateBefore(endOfInstant(onset.timeUs))) ??
      'writes waited, although the writer and enough storage nodes were up'
    );
  const { writer } = history.stateBefore(endOfInstant(toUs));
  const hasFailedOver = writer !== history.stateBefore(onset).writer;
  const lackedControl = blocked.some(
    ({ isControlPlaneUp, blockers }) => !isControlPlaneUp && blockers[0]?.startsWith('writer'),
  );
  const clauses = explainBlocked(blocked).map((clause) =>
    hasFailedOver && clause.startsWith('the only writer')
      ? `${clause}, and Aurora failed over to ${writer}`
      : clause,
  );
  return [
    ...clauses,
    ...(lackedControl ? ['the control plane, which runs failovers, was down'] : []),
  ].join('. Also, ');
}

function outageGist(last: Outage, facts: Facts): Gist {
  const { outages } = facts;
  const total = formatSpan(sum(outages, lengthOf));
  const byCause = groups(outages, (each) => explainOutage(each, facts));
  const lengthUs = ([, same]: (typeof byCause)[number]) => sum(same, lengthOf);
  const longest = byCause.toSorted((a, b) => lengthUs(b) - lengthUs(a)).slice(0, MAX_CAUSES);
  const causes = byCause
    .filter((each) => longest.includes(each) || (last.isOpen && each[1].includes(last)))
    .map((each) =>
      byCause.length > 1 ? `${each[0]} (a stop of ${formatSpan(lengthUs(each))})` : each[0],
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
      : `writes stopped for ${total}${last.isAbandoned ? '' : ', then resumed'}`;
  return { id: 'resumed', headline, causes };
}

function slowerGist(slowest: Stretch, { writes, history }: Facts, margin: string | null): Gist {
  const usualUs = writes.find(
    ({ kind, toUs }) => kind === 'normal' && toUs <= slowest.fromUs,
  )?.medianWaitUs;
  const from = usualUs ? `from ${formatSpan(usualUs)} ` : '';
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

function findGist(since: Position, facts: Facts): Gist {
  const { outages, history, writes } = facts;
  const [last, now] = [outages.at(-1), history.stateBefore(NEVER)];
  const isAboutToStop = isBlocked(now) && !last?.isOpen;
  if (last) {
    const gist = outageGist(last, facts);
    return isAboutToStop
      ? { ...gist, causes: [...gist.causes, `at the end, ${formatList(explainBlocked([now]))}`] }
      : gist;
  }
  if (isAboutToStop) {
    const isPartial = now.blockers.every((each) => each === 'quorum' && now.groupCount > 1);
    return {
      id: 'blocked',
      headline: `${isPartial ? 'some' : 'new'} writes cannot commit now`,
      causes: explainBlocked([now]),
    };
  }
  if (writes.at(-1)?.waitsForLock)
    return {
      id: 'locked',
      headline: 'a write is waiting for a row lock',
      causes: ['another transaction holds the lock until it ends'],
    };
  const blocked = explainBlocked(history.states.filter(isBlocked));
  const { quorum } = least(history.states, (each) => each.quorum.left) ?? now;
  const margin = quorum.left < quorum.copies ? explainCount(quorum) : null;
  const stretches = stretchesDuring(writes, since, NEVER);
  const slowest = greatest(
    stretches.filter(({ kind }) => kind === 'slower'),
    (each) => each.medianWaitUs,
  );
  if (slowest) return slowerGist(slowest, facts, margin);
  const causes =
    blocked.length > 0
      ? [`for a time, ${blocked.join('. Also, ')}`, 'no write was held up by that']
      : [margin ?? 'the cluster had a writer and a write quorum throughout', describeDrag(now)];
  const count = sum(stretches, (each) => each.count);
  if (count === 0)
    return { id: 'idle', headline: 'no write has finished since the first action', causes };
  const isFew = stretches.every(({ kind }) => kind !== 'normal');
  return {
    id: 'continued',
    headline: isFew
      ? `${spellCount(count, 'write')} committed, without an outage`
      : 'writes never stopped',
    causes,
  };
}

function describeCommits({ lost, keepsCommits, committed }: WriteOutcomes): string | null {
  if (lost > 0) return `${spellCount(lost, 'commit was', 'commits were')} lost`;
  if (committed === 0) return null;
  return keepsCommits ? 'no commit was lost' : 'commits may be lost';
}

/** `since` is the position of the first action. */
export function summarize(since: Position, facts: Facts): Caption {
  const { id, headline, causes } = findGist(since, facts);
  const { unknown, failed } = facts.outcomes;
  const readStops = facts.reads.filter(({ kind }) => kind === 'stopped');
  return {
    id: `summary.${id}`,
    headline: sentences(headline, describeCommits(facts.outcomes)),
    detail: sentences(
      ...causes,
      readStops.length > 0 &&
        `reads ${readStops.at(-1)?.isOpen ? 'have been ' : ''}stopped for ${formatSpan(sum(readStops, lengthOf))}`,
      unknown > 0 &&
        `${spellCount(unknown, 'write')} got no answer, so ${plural(unknown, 'its', 'their')} outcome is unknown`,
      failed > 0 && `${spellCount(failed, 'write')} failed`,
    ),
    claim: facts.outcomes.keepsCommits ? { keepsCommits: true } : {},
  };
}
