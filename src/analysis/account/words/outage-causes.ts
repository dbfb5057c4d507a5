/** Explains a run's outages for its summary. Each cause gets its own share of the time. */

import { groups, sort, sum } from 'd3-array';
import { type Condition, findCondition } from '../../../status/cluster/condition.ts';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import { nameGroups } from '../../wording/causes.ts';
import { QUORUM_WAS_LOST } from '../../wording/counts.ts';
import { type ClusterState, lacksInstance } from '../cluster/cluster-state.ts';
import { causeKey, causesOf, type OutagePart } from '../cluster/outage-parts.ts';
import { describeOpenRecovery, explainCause, isRecoveryStuck } from './causes.ts';
import { describeCaveat, findNewWriter } from './caveats.ts';
import { type Clauses, type Facts, NEVER } from './facts.ts';
import { describeContinuity } from './read-routes.ts';
import { describeReadOutlook, nameDirectReplicas } from './read-stops.ts';

/** More causes than this would not fit on a phone. */
const MAX_CAUSES = 3;

/** Returns the state in which the most groups had no quorum, and then that with the fewest copies. */
const findWorst = (states: readonly ClusterState[]): ClusterState | undefined =>
  sort(
    states,
    (state) => -(findCondition(state, 'no-quorum')?.count.groups.length ?? 0),
    (state) => findCondition(state, 'no-quorum')?.count.left,
  )[0];

/** Continues a clause about a missing writer with what came of it. */
function describeSequel(part: OutagePart, facts: Facts): string {
  const { cause, states, isOpen } = part;
  if (typeof cause === 'string' || cause.kind !== 'no-writer') return '';
  if (states.some((state) => findCondition(state, 'control-plane-down')))
    return '. The control plane, which runs failovers, was down too';
  const successor = findNewWriter(part, facts);
  if (successor) return `, and Aurora failed over to ${successor}`;
  return isOpen ? describeProspect(cause, facts) : '';
}

function describeProspect(cause: Condition<'no-writer'>, { history }: Facts): string {
  const now = history.stateBefore(NEVER);
  const last = findCondition(now, 'no-writer', 'recovering');
  if (!last) return '';
  if (last.kind === 'recovering' && isRecoveryStuck(last, now))
    return `. ${last.instance} was ${describeOpenRecovery(last.instance, now)}`;
  if (last.kind === 'recovering')
    return last.isRestart ? ', and is recovering' : `, and ${last.instance} is taking over`;
  if (last.failover === 'restart') return cause.state === 'restarting' ? '' : ', and is restarting';
  const phase = history.failovers.at(-1)?.phases.at(-1);
  if (phase?.kind === 'restarting') return `, and ${phase.instance} is restarting as the writer`;
  return lacksInstance(now) ? ', and no replica was up to take over' : ', with no successor yet';
}

/** Merges the parts that have one cause and one outcome. Those that still hold lead, the gravest first. */
function rankCauses(facts: Facts) {
  const holding = causesOf(facts.history.stateBefore(NEVER)).map(causeKey);
  const merged = groups(
    facts.outages.flatMap(({ parts }) => parts),
    (part) => [causeKey(part.cause), findNewWriter(part, facts)].join(),
  ).flatMap(([, same]) =>
    same.slice(-1).map((last) => {
      const isQuorum = causeKey(last.cause) === 'no-quorum';
      const worst = isQuorum ? findWorst(same.flatMap(({ states }) => states)) : undefined;
      const cause = (worst && findCondition(worst, 'no-quorum')) ?? last.cause;
      return { last, worst, cause, parts: same, us: sum(same, lengthOf) };
    }),
  );
  return sort(
    merged,
    ({ last }) => (last.isOpen ? holding.indexOf(causeKey(last.cause)) : holding.length),
    ({ us }) => -us,
  );
}

type Share = ReturnType<typeof rankCauses>[number];

/** Of the groups without a quorum, only those that a request reached have stopped anything. */
function describeAwaited({ cause, parts }: Share): string | null {
  const ids = sort(new Set(parts.flatMap(({ awaited }) => awaited?.id ?? [])));
  return typeof cause !== 'string' && 'count' in cause && parts.every(({ awaited }) => awaited)
    ? `writes waited for ${nameGroups({ ...cause.count, groups: ids })}`
    : null;
}

/** Words one of several causes. The lowest count may not have held for the whole of its time. */
function describeShare(share: Share, all: readonly Share[], facts: Facts): string {
  const { last, cause, worst, us, parts } = share;
  const isMain = share === all[0];
  const name =
    worst && !(isMain && last.isOpen)
      ? (describeAwaited(share) ?? QUORUM_WAS_LOST)
      : explainCause(cause);
  const sequel = isMain || all.length < MAX_CAUSES ? describeSequel(last, facts) : '';
  if (last.isOpen) return `${isMain ? '' : 'also, '}${name}${sequel}`;
  // The headline of several outages, of which one still lasts, has no figure and so no caveat.
  if (all[0]?.last.isOpen && facts.outages.length > 1 && describeCaveat(parts, facts))
    return `earlier, ${name}${sequel}`;
  return sequel ? `${name} for ${formatSpan(us)}${sequel}` : `for ${formatSpan(us)}, ${name}`;
}

export function explainOutageCauses(facts: Facts): Clauses {
  const causes = rankCauses(facts).slice(0, MAX_CAUSES);
  const [main] = causes;
  if (!main) return [];
  if (causes.length > 1)
    return causes.flatMap((each) => [
      describeShare(each, causes, facts),
      each === main && main.last.isOpen && describeAwaited(main),
    ]);
  const { last, cause, worst } = main;
  const state = last.isOpen ? facts.history.stateBefore(NEVER) : worst;
  const isUntried =
    facts.readStops.length === 0
      ? state?.reads !== 'served' || !describeContinuity(facts.outages, facts)
      : nameDirectReplicas(facts.readStops, facts);
  return [
    explainCause(cause) + describeSequel(last, facts),
    describeAwaited(main),
    state && isUntried && describeReadOutlook(state, last.isOpen),
  ];
}
