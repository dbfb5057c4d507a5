/**
 * Words what came of an action. A stop belongs to the action after which no write could commit, even
 * if later actions come before the next write. The line gives the count, and blames no single node.
 */
import { greatest, sum } from 'd3-array';
import { isFault } from '../../../scenario/acts/acts.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { millis, type Position, seconds } from '../../../sim/engine/time.ts';
import { spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { isRequest } from '../actions/list-actions.ts';
import type { Stretch } from '../clients/experience.ts';
import type { ClusterState } from '../cluster/cluster-state.ts';
import { blocksAllWrites, isBlocked, lacksWriter, type Outage } from '../cluster/outages.ts';
import { describeEffect, describeStart, type PastAction, spanBetween } from './action-effects.ts';
import {
  describeBlockers,
  describeCount,
  describeDrag,
  describeResumption,
  describeStall,
} from './causes.ts';
import { formatTimes } from './duration.ts';
import {
  because,
  type Clauses,
  consequenceOf,
  type Facts,
  isBefore,
  type Line,
  lengthOf,
  NEVER,
  outageAt,
  outagesArising,
  stretchesDuring,
} from './facts.ts';
import { describeReadStops, readStopsAfter } from './read-stops.ts';

const line = (tone: Line['tone'], ...clauses: Clauses): Line => ({
  tone,
  ...consequenceOf(...clauses),
});

function describeStops(outages: readonly Outage[], followsStop: boolean): string {
  const length = formatSpan(sum(outages, lengthOf));
  if (outages.length > 1) return `writes stopped ${formatTimes(outages.length)}, ${length} in all`;
  return `writes stopped${followsStop ? ' again' : ''}${outages[0]?.isOpen ? '' : ` for ${length}`}`;
}

/** The title of a zone's fault does not say that it took the writer. */
const describeZoneWriter = ({ act, before, after }: PastAction): string | null =>
  'az' in act && !lacksWriter(before) && lacksWriter(after) && after.quorum.isMet
    ? 'the writer was in that zone'
    : null;

function describeCause(outage: Outage, action: PastAction, facts: Facts): string | null {
  const { before } = action;
  const blockers =
    describeZoneWriter(action) ??
    describeBlockers(facts.history.stateAfter(outage.onset) ?? outage.state);
  const stall = describeStall(outage);
  return blockers || (stall && stall === describeDrag(before) ? `as before, ${stall}` : stall);
}

/** Quick clicks leave no time for a write. That is said only of the last, or if nothing else is. */
function describeSilence({ from, to }: PastAction, facts: Facts, hasLead: boolean): string | null {
  if (hasLead && to !== NEVER) return null;
  if (to.timeUs - from.timeUs < millis(1)) return 'the next action followed at once';
  if (!facts.isIdle(from, to)) return `a write ${to === NEVER ? 'is' : 'was'} under way`;
  return to === NEVER ? 'no write sent since' : 'no write was sent';
}

/** `isExplained` is true if the line has already said why writes could go on. */
function describePace({ kind, count, medianWaitUs }: Stretch, isExplained: boolean): string {
  const pace = kind === 'few' ? `${spellCount(count, 'write')} committed` : 'writes continued';
  if (medianWaitUs === null || isExplained) return pace;
  return `${pace}, ${count > 1 ? 'each in about' : 'in'} ${formatSpan(medianWaitUs)}`;
}

/** A slowdown belongs to the action that began its cause, even if it shows only after later ones. */
function slowerLine(action: PastAction, facts: Facts, effect: string | null): Line | null {
  const { from, to, before, after } = action;
  const drag = describeDrag(after);
  const isNew = drag !== null && drag !== describeDrag(before);
  const end = isNew
    ? (facts.history.findState(after.at, (each) => describeDrag(each) !== drag)?.at ?? NEVER)
    : to;
  const stretches = stretchesDuring(facts.writes, from, end);
  const judged = stretches.find(
    ({ kind, toUs }) => kind === 'slower' || (kind === 'normal' && toUs >= to.timeUs),
  );
  if (judged?.kind !== 'slower') return null;
  const wait = formatSpan(judged.medianWaitUs ?? 0);
  if (isNew) return line('slower', because(drag, `commits slowed to ${wait}`));
  return line(
    'slower',
    effect,
    drag ? `commits were slow, at ${wait}` : `commits slowed to ${wait}`,
  );
}

/** The line of an action after which no write stopped. */
function flowLine(action: PastAction, facts: Facts, effect: string | null): Line {
  const { act, from, to, before, after } = action;
  const stretches = stretchesDuring(facts.writes, from, to).filter(
    ({ kind }) => kind !== 'stopped',
  );
  const main = greatest(stretches, ({ count }) => count);
  const isNewDrag = act.op !== 'loss' && describeDrag(after) !== describeDrag(before);
  const lead = (isNewDrag && describeDrag(after)) || effect;
  if (main?.waitsForLock) return line('normal', lead, 'writes waited for a row lock');
  // That effect already says that commits do not wait.
  if (act.op === 'slow' && effect) return line('normal', effect);
  if (!main?.count) return line('normal', lead, describeSilence(action, facts, lead !== null));
  const count = sum(stretches, (each) => each.count);
  return line('normal', lead, describePace({ ...main, count }, effect !== null && !isNewDrag));
}

const describeWait = (state: ClusterState): string =>
  lacksWriter(state) ? 'still no writer' : 'writes stayed stopped';

/** Gossip later than this after a restart fills some other gap. */
const CATCH_UP_US = seconds(2);

/** The line of a storage node's restart, which led to `state`. */
function nodeBackLine(node: string, at: Position, state: ClusterState, facts: Facts): Line {
  const { history } = facts;
  const [back, count] = [describeStart(node, at, history), describeCount(state.quorum, 'up')];
  if (state.spares.includes(node)) return line('normal', `${back}, as a spare`);
  if (state.quorum.missing.includes(node))
    return line(
      'normal',
      `${back}, but ${state.empty.includes(node) ? 'empty' : 'out of reach'}`,
      count,
    );
  const outage = outageAt(facts, state.at);
  if (outage && isBlocked(state)) return line('normal', count, describeWait(state));
  if (outage && isBlocked(history.stateBefore(state.at)))
    return line('normal', count, describeResumption(outage, at));
  const gossip = history.next('gossip', node, at)?.at ?? NEVER;
  const hasCaughtUp = gossip.timeUs - state.at.timeUs < CATCH_UP_US;
  return line('normal', hasCaughtUp ? 'caught up by gossip' : back, count);
}

/** A restart takes effect only when the machine is up, which can be after later actions. */
function restartLine(action: PastAction, facts: Facts): Line {
  const { act, at, before } = action;
  const { history } = facts;
  const candidates =
    'az' in act
      ? [...before.quorum.missing, ...before.spares].filter((id) => id.startsWith(act.az))
      : [action.machine];
  const machine = candidates.find(
    (id) => history.next('restarting', id, at)?.at.timeUs === at.timeUs,
  );
  if (!machine) return laterLine(action, facts, null);
  const end = history.endOfStart(machine, at);
  const state = end?.kind === 'up' && !isInstanceId(machine) && history.stateAfter(end.at);
  return state
    ? nodeBackLine(machine, at, state, facts)
    : line('normal', describeStart(machine, at, history));
}

function duringOutageLine(outage: Outage, action: PastAction, effect: string | null): Line {
  const { act, at, to, before, after } = action;
  const endsIt = isBlocked(before) ? !isBlocked(after) : outage.toUs <= to.timeUs;
  if (endsIt && !isFault(act)) return line('normal', effect, describeResumption(outage, at));
  const addsBlocker = after.blockers.length > before.blockers.length;
  if (addsBlocker) return line('stopped', describeBlockers(after), 'writes were already stopped');
  // A count below the quorum already says that writes wait.
  return line('normal', effect, effect !== describeBlockers(after) && describeWait(after));
}

/** The line of an action that began no stop. */
function laterLine(action: PastAction, facts: Facts, effect: string | null): Line {
  const { at, before, after } = action;
  const outage = outageAt(facts, at);
  if (outage) return duringOutageLine(outage, action, effect);
  const cause = describeBlockers(after);
  if (!cause || cause === describeBlockers(before))
    return slowerLine(action, facts, effect) ?? flowLine(action, facts, effect);
  // A stop needs a write that waits, and the next one may be yet to come.
  const end = facts.history.findState(at, (state) => !isBlocked(state));
  if (end)
    return line('normal', `${cause}, for ${spanBetween(at, end.at)}`, 'no write was held up');
  return blocksAllWrites(after)
    ? line('stopped', because(describeZoneWriter(action) ?? cause, 'new writes cannot commit'))
    : line('normal', cause, 'no write is held up yet');
}

export function describeAction(action: PastAction, facts: Facts): Line {
  const { act, from, to, after } = action;
  // Acts that are applied together share the state that they lead to.
  const end = isBefore(after.at, to) ? to : { ...after.at, n: after.at.n + 1 };
  const arising = outagesArising(facts, from, end);
  const effect = describeEffect(action, facts.history);
  const answer = isRequest(act) ? effect : null;
  if (arising[0]) {
    const stops = describeStops(arising, outageAt(facts, from) !== undefined);
    return line(
      'stopped',
      answer,
      answer ? stops : because(describeCause(arising[0], action, facts), stops),
    );
  }
  if (answer) return line('normal', answer);
  if (act.op === 'restore' || act.op === 'restore-zone') return restartLine(action, facts);
  const reads = describeReadStops(readStopsAfter(action, facts));
  if (!reads) return laterLine(action, facts, effect);
  const lead =
    effect && ('az' in act || lacksWriter(after))
      ? `${effect}. It took out a replica: ${reads}`
      : reads;
  return { ...laterLine(action, facts, lead), tone: 'stopped' };
}
