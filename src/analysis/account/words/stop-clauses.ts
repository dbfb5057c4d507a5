/** Words the outages that an action began, and the causes that it added to an earlier one. */

import { sum } from 'd3-array';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import { isRequest } from '../actions/list-actions.ts';
import { dragOf, hasQuorum, lacksWriter } from '../cluster/cluster-state.ts';
import { causeKey, causesOf, haveSameDrag, type OutagePart } from '../cluster/outage-parts.ts';
import type { Outage } from '../cluster/outages.ts';
import { copiesGained, describeNoReplica } from './action-effects.ts';
import { describeArrival, describeBlockers, nameCause } from './causes.ts';
import { listCaveats } from './caveats.ts';
import {
  because,
  type Clause,
  type Clauses,
  type Facts,
  formatTimes,
  isBefore,
  NEVER,
  outageAt,
  outagesArising,
  type PastAction,
} from './facts.ts';
import { describeReadOutlook } from './read-stops.ts';

/** The title of a zone's fault does not say that it took the writer. */
export const describeZoneWriter = ({ act, before, after }: PastAction): string | null =>
  'az' in act && !lacksWriter(before) && lacksWriter(after) && hasQuorum(after)
    ? 'the writer was in that zone'
    : null;

/** Later actions can worsen a cause before any write meets it, so this names it as it began. */
function nameOnset({ cause, onset }: OutagePart, action: PastAction, { history }: Facts): string {
  const [key, drag] = [causeKey(cause), dragOf(action.before)];
  const state = onset.timeUs === action.at.timeUs ? action.after : history.stateAfter(onset);
  const name = nameCause(
    (state && causesOf(state).find((each) => causeKey(each) === key)) ?? cause,
  );
  const isOld = drag?.kind === key && haveSameDrag(action.before, action.after);
  return (
    describeZoneWriter(action) ?? (isOld && copiesGained(action) >= 0 ? `as before, ${name}` : name)
  );
}

/** `own` are the parts of the outages that the action caused. Only their time counts. */
function describeStops(
  outages: readonly Outage[],
  own: readonly OutagePart[],
  again: boolean,
  facts: Facts,
): readonly [string, ...Clauses] {
  const ownUs = sum(outages, ({ fromUs, parts }) =>
    Math.max(...parts.map((part) => (own.includes(part) ? part.toUs - fromUs : 0))),
  );
  const [length, caveats] = [formatSpan(ownUs), listCaveats(own, facts)];
  const stopped = `writes stopped${again ? ' again' : ''}`;
  if (outages.length > 1)
    return [`writes stopped ${formatTimes(outages.length)}, ${length} in all`, ...caveats];
  if (own.some(({ isOpen }) => isOpen)) return [stopped];
  const isShared = ownUs < sum(outages, lengthOf);
  return [
    isShared ? `${stopped}. They waited ${length} on this cause` : `${stopped} for ${length}`,
    ...caveats,
  ];
}

function describeAddedCause(part: OutagePart, action: PastAction, facts: Facts): Clauses {
  const cause = nameOnset(part, action, facts);
  const arrival = describeArrival(part);
  if (part.isOpen) return [cause, arrival ? `later, ${arrival}` : 'writes were already stopped'];
  const share = `${formatSpan(lengthOf(part))} of the outage`;
  return [because(cause, share), ...listCaveats([part], facts)];
}

/** Returns null if no cause of an outage arose between the action and the next one. */
export function describeStopsArising(
  action: PastAction,
  facts: Facts,
  effect: Clause | null,
): Clauses | null {
  const { act, from, to, after } = action;
  // Acts that are applied together share the state that they lead to.
  const end = isBefore(after.at, to) ? to : { ...after.at, n: after.at.n + 1 };
  const isOwn = ({ onset }: OutagePart): boolean => !isBefore(onset, from) && isBefore(onset, end);
  const [earlier, arising] = [outageAt(facts, from), outagesArising(facts, from, end)];
  const own = arising.flatMap(({ parts }) => parts.filter(isOwn));
  const [first] = own;
  if (!first) {
    const added = facts.outages
      .flatMap((each) => each.parts.filter(({ awaited }) => awaited || each === earlier))
      .find((part) => isOwn(part) && (act.op === 'promote' || !isBefore(after.at, part.onset)));
    return added ? describeAddedCause(added, action, facts) : null;
  }
  const [stops, ...caveats] = describeStops(arising, own, earlier !== undefined, facts);
  return [...explainStops(first, stops, action, facts, effect), ...caveats];
}

/** Commits can follow the action, until a request reaches the group that it broke. */
function withArrival(part: OutagePart, stops: string, { at }: PastAction): string | null {
  const [arrival, delayUs] = [describeArrival(part), part.fromUs - at.timeUs];
  return (
    arrival && because(delayUs > 0 ? `after ${formatSpan(delayUs)}, ${arrival}` : arrival, stops)
  );
}

function explainStops(
  first: OutagePart,
  stops: string,
  action: PastAction,
  facts: Facts,
  effect: Clause | null,
): Clauses {
  const { act, to, after } = action;
  const met = withArrival(first, stops, action);
  if (isRequest(act) && effect) return [effect, met ?? stops];
  if (met) return [nameOnset(first, action, facts), met];
  if (causesOf(after).length > 1) return [because(describeBlockers(after), stops)];
  const key = causeKey(first.cause);
  const main = because(nameOnset(first, action, facts), stops);
  if (key === 'no-quorum') return [main, first.isOpen && describeReadOutlook(after, to === NEVER)];
  const noReplica = first.isOpen && describeNoReplica(after);
  if (noReplica) return [main, noReplica];
  return key === 'message-loss' && copiesGained(action) < 0 ? [effect, main] : [main];
}
