/**
 * Words what came of an action. A stop belongs to the action after which no write could commit, even
 * if later actions come before the next write. The line gives the count, and blames no single node.
 */

import { greatest, max, sum } from 'd3-array';
import { isFault } from '../../../scenario/acts/acts.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { spellCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { isRequest } from '../actions/list-actions.ts';
import type { Stretch } from '../clients/experience.ts';
import {
  blocksAllWrites,
  type ClusterState,
  dragOf,
  hasQuorum,
  isBlocked,
  lacksWriter,
} from '../cluster/cluster-state.ts';
import { causeKey, causesOf, haveSameDrag, holdsWrites } from '../cluster/outage-parts.ts';
import type { Outage } from '../cluster/outages.ts';
import { listStarts } from '../cluster/progress.ts';
import { describeStaleReads } from '../machines/stale-reads.ts';
import {
  copiesGained,
  describeEffect,
  describeIgnoredFailover,
  describeStart,
  NO_WAIT_FOR_REPLICA,
  spanBetween,
} from './action-effects.ts';
import {
  countClause,
  describeArrival,
  describeLockWaits,
  describeOutlook,
  describeResumption,
  isReady,
  nameCause,
} from './causes.ts';
import { failoverCaveat, LAUNCH_CAVEAT } from './caveats.ts';
import {
  because,
  type Clause,
  type Clauses,
  consequenceOf,
  type Facts,
  isBefore,
  type Line,
  leadOf,
  NEVER,
  outageAt,
  outagesArising,
  type PastAction,
  stating,
  stretchesDuring,
} from './facts.ts';
import {
  describeContinuityAfter,
  describeMove,
  describeReturn,
  READS_CONTINUED,
} from './read-routes.ts';
import {
  describeDetour,
  describeReadOutlook,
  describeReadStops,
  describeReadsReturn,
  nameDirectReplicas,
  READ_OUTLOOK,
  readStopsAfter,
} from './read-stops.ts';
import { describeStopsArising, describeZoneWriter } from './stop-clauses.ts';

const line = (tone: Line['tone'], ...clauses: Clauses): Line => ({
  tone,
  ...consequenceOf(...clauses),
});

/** Quick clicks leave no time for a write. The outlook is given only for the last, or if nothing else is. */
function outlookClause({ to }: PastAction, { history }: Facts, hasLead: boolean): Clause | null {
  const state = history.stateBefore(to);
  if (hasLead && to !== NEVER) return null;
  return stating(describeOutlook(state, to === NEVER), 'outlook', state.writes, to === NEVER);
}

/** `isExplained` is true if the line has already said why writes could go on. */
function describePace({ kind, count, medianWaitUs }: Stretch, isExplained: boolean): Clause {
  const pace = kind === 'few' ? `${spellCount(count, 'write')} committed` : 'writes continued';
  const wait = medianWaitUs !== null && !isExplained && formatSpan(medianWaitUs);
  const text = wait ? `${pace}, ${count > 1 ? 'each in about' : 'in'} ${wait}` : pace;
  return stating(text, 'pace', kind === 'few' && count, wait);
}

/** A slowdown belongs to the action that began its cause, even if it shows only after later ones. */
function slowerLine(action: PastAction, facts: Facts, effect: Clause | null): Line | null {
  const { from, to, before, after } = action;
  const drag = dragOf(after);
  const isNew = drag && !haveSameDrag(before, after);
  const end = isNew
    ? (facts.history.findState(after.at, (each) => !haveSameDrag(each, after))?.at ?? NEVER)
    : to;
  const stretches = stretchesDuring(facts.writes, from, end);
  const judged = stretches.find(
    ({ kind, toUs }) => kind === 'slower' || (kind === 'normal' && toUs >= to.timeUs),
  );
  if (judged?.kind !== 'slower') return null;
  const wait = formatSpan(judged.medianWaitUs ?? 0);
  if (isNew) return line('slower', because(nameCause(drag), `commits slowed to ${wait}`));
  return line(
    'slower',
    effect,
    drag ? stating(`commits were slow, at ${wait}`, 'slow', wait) : `commits slowed to ${wait}`,
  );
}

/** The line of an action that stopped no write. */
function flowLine(action: PastAction, facts: Facts, effect: Clause | null): Line {
  const { act, from, to, before, after } = action;
  const stretches = stretchesDuring(facts.writes, from, to).filter(
    ({ kind }) => kind !== 'stopped',
  );
  const main = greatest(stretches, ({ count }) => count);
  const newDrag = act.op !== 'loss' && !haveSameDrag(before, after) && dragOf(after);
  const lead = newDrag ? nameCause(newDrag) : effect;
  const isLocked = facts.lockWaits.some(
    ({ fromUs, toUs }) => fromUs < to.timeUs && toUs >= from.timeUs,
  );
  if (isLocked || main?.waitsForLock)
    return line('normal', lead, stating('writes waited for a row lock', 'lock'));
  // An earlier action may have left a group without its quorum, which a write meets only now.
  const next = facts.outages.find(({ fromUs }) => fromUs >= from.timeUs && fromUs < to.timeUs)
    ?.parts[0];
  const arrival = next && isBefore(next.onset, from) && describeArrival(next);
  if (arrival) return line('normal', lead, `writes could commit until ${arrival}`);
  // That effect already says what the speed means.
  if (act.op === 'slow' && effect) return line('normal', effect);
  if (!main?.count) return line('normal', lead, outlookClause(action, facts, lead !== null));
  const count = sum(stretches, (each) => each.count);
  return line('normal', lead, describePace({ ...main, count }, effect !== null && !newDrag));
}

function describeWait(state: ClusterState): Clause {
  if (lacksWriter(state)) return stating('still no writer', 'no-writer');
  // A count that is enough for a quorum does not explain the wait.
  const [cause] = hasQuorum(state) ? causesOf(state) : [];
  return stating(
    because(cause ? nameCause(cause) : null, 'writes stayed stopped'),
    'stopped',
    cause?.kind,
  );
}

/** Gossip later than this after a restart fills some other gap. */
const CATCH_UP_US = seconds(2);

/** The line of a storage node's restart, which led to `state`. */
function nodeBackLine(
  node: string,
  { act, at }: PastAction,
  state: ClusterState,
  facts: Facts,
): Line {
  const isZone = 'az' in act;
  const { history } = facts;
  const back = describeStart(node, at, history);
  const count = countClause(state, isZone ? '' : node, 'up');
  if (state.spares.includes(node)) return line('normal', `${back.text}, as a spare`);
  const isEmpty = state.groups.some(({ destroyed }) => destroyed.includes(node));
  if (state.groups.some(({ missing }) => missing.includes(node)))
    return line('normal', `${back.text}, but ${isEmpty ? 'empty' : 'out of reach'}`, count);
  const outage = outageAt(facts, state.at);
  if (outage && holdsWrites(state)) return line('normal', count, describeWait(state));
  if (outage && holdsWrites(history.stateBefore(state.at)))
    return line('normal', count, describeResumption(outage, at));
  const gossip = history.next('gossip', node, at)?.at ?? NEVER;
  const hasCaughtUp = gossip.timeUs - state.at.timeUs < CATCH_UP_US;
  return line('normal', hasCaughtUp ? stating('caught up by gossip', 'gossip') : back, count);
}

/** A restart takes effect only when the machine is up, which can be after later actions. */
function restartLine(action: PastAction, facts: Facts): Line {
  const { act, at, before } = action;
  const { history } = facts;
  const candidates =
    'az' in act
      ? [...before.groups.flatMap(({ missing }) => missing), ...before.spares].filter((id) =>
          id.startsWith(act.az),
        )
      : [action.machine];
  const machine = candidates.find(
    (id) => history.next('restarting', id, at)?.at.timeUs === at.timeUs,
  );
  if (!machine) return laterLine(action, facts, describeReadsReturn(action, facts));
  const end = history.endOfStart(machine, at);
  const state = end?.kind === 'up' && !isInstanceId(machine) && history.stateAfter(end.at);
  return state
    ? nodeBackLine(machine, action, state, facts)
    : line('normal', describeStart(machine, at, history), describeReadsReturn(action, facts));
}

/** A stop lasts until a client has a commit, which is some time after its cause has gone. */
function describeReadiness({ parts }: Outage, state: ClusterState): Clause | null {
  if (!isReady(state) || parts.some(({ cause }) => typeof cause === 'string')) return null;
  const when = findCondition(state, 'reconnecting') ? 'as soon as clients reconnected' : 'again';
  return stating(`writes could commit ${when}`, 'ready');
}

function duringOutageLine(
  outage: Outage,
  action: PastAction,
  { history }: Facts,
  effect: Clause | null,
): Line {
  const { act, acts, at, to, before, after } = action;
  // The effect of an addition runs on to the end of its start, and the wait must be true of that time.
  const startedUs =
    act.op === 'add-instance' && max(listStarts(acts, history), (each) => each.endUs);
  if (startedUs && startedUs > at.timeUs) {
    const state = history.stateBefore(endOfInstant(startedUs));
    const waits = (outage.isOpen || startedUs < outage.toUs) && holdsWrites(state);
    return line('normal', effect, waits && describeWait(state));
  }
  const endsIt = holdsWrites(before) ? !holdsWrites(after) : outage.toUs <= to.timeUs;
  if (endsIt && !isFault(act)) return line('normal', effect, describeResumption(outage, at));
  // A count below the quorum already says that writes wait.
  const isEvident = !hasQuorum(after) && copiesGained(action) < 0 && after.groups.length === 1;
  const wait = !isEvident && (describeReadiness(outage, after) ?? describeWait(after));
  return line('normal', effect, wait);
}

/** A planned failover can be so quick here that no write notices it. */
function quickFailoverLine(action: PastAction, facts: Facts): Line | null {
  const { act, at, to, before } = action;
  if (act.op !== 'promote' || facts.config.deployment) return null;
  const end = facts.history.findState(
    at,
    (each) => each.writer !== before.writer && !lacksWriter(each),
  );
  if (!end || !isBefore(end.at, to)) return null;
  const subject = describeStuckFailover(action, facts) ? `the failover to ${end.writer}` : 'it';
  return line('normal', `${subject} took ${spanBetween(at, end.at)}`, failoverCaveat(facts));
}

/** The line of an action that began no stop. */
function laterLine(action: PastAction, facts: Facts, effect: Clause | null): Line {
  const { at, to, before, after } = action;
  const outage = outageAt(facts, at);
  if (outage) return duringOutageLine(outage, action, facts, effect);
  const known = causesOf(before).map(causeKey);
  const added = causesOf(after).find((each) => !known.includes(causeKey(each)));
  if (!added)
    return (
      quickFailoverLine(action, facts) ??
      slowerLine(action, facts, effect) ??
      flowLine(action, facts, effect)
    );
  // A stop needs a write that waits, and the next one may be yet to come.
  const end = facts.history.findState(
    at,
    (state) => !causesOf(state).map(causeKey).includes(causeKey(added)),
  );
  const cause = nameCause(added);
  // A lost quorum that no write met can still prolong an outage that something else began.
  const joinsOutage =
    end && after.writes === 'would-block' && outagesArising(facts, at, end.at).length > 0;
  if (end && !joinsOutage) {
    const isFailover = causeKey(added) === 'writer' && end.writer !== before.writer;
    const figure = `${cause}, for ${spanBetween(at, end.at)}`;
    const isOver = !blocksAllWrites(end);
    const caveat = isFailover && failoverCaveat(facts);
    return line('normal', figure, caveat, isOver && 'no write was held up');
  }
  return line(
    blocksAllWrites(after) ? 'stopped' : 'normal',
    because(describeZoneWriter(action) ?? cause, describeOutlook(after, true)),
    added.kind === 'no-quorum' && describeReadOutlook(after, to === NEVER),
  );
}

/** The line of an action that reconnected a replica, or took out one at which reads then stopped. */
function readsLine(action: PastAction, facts: Facts, effect: Clause | null): Line | null {
  const returned = describeReadsReturn(action, facts);
  if (returned) return laterLine(action, facts, returned);
  const stops = readStopsAfter(action, facts);
  const reads = describeReadStops(stops, facts);
  if (!reads) return null;
  const isZone = 'az' in action.act;
  if (!isZone && !isBlocked(action.after) && nameDirectReplicas(stops, facts))
    return line('stopped', reads, describeDetour(stops));
  const lead = isZone || lacksWriter(action.after) ? effect : null;
  return line('stopped', ...laterLine(action, facts, lead).clauses, reads);
}

/** What reads experienced replaces what the cluster could have done for them. */
const withReads = ({ tone, clauses }: Line, reads: string | null): Line =>
  line(tone, ...clauses.filter(({ fact }) => !reads || fact !== READ_OUTLOOK), reads);

/** Adds to the line of an action that stopped writes whether reads stopped too. */
const withReadStops = (stopped: Line, action: PastAction, facts: Facts): Line =>
  withReads(
    stopped,
    describeReadStops(readStopsAfter(action, facts), facts) ??
      describeContinuityAfter(action, facts),
  );

function listRevived({ act, machine, before }: PastAction): readonly string[] {
  const isCut = 'on' in act && act.on;
  if (isCut || !['restore', 'restore-zone', 'isolate', 'isolate-zone'].includes(act.op)) return [];
  return 'az' in act
    ? before.instances.flatMap(({ id, az }) => (az === act.az ? id : []))
    : [machine];
}

/** The run has no state between faults that are applied together, so the last one has their result. */
function joinsNextFault({ act, actIndex, after }: PastAction, { history }: Facts): boolean {
  const next = history.acts[actIndex + 1];
  return isFault(act) && !!next?.isFault && !isBefore(after.at, next.at) && isBlocked(after);
}

function describeConsequence(action: PastAction, facts: Facts): Line {
  const { act, from, to, before, after } = action;
  if (joinsNextFault(action, facts))
    return line('normal', stating('it took effect together with the next action', 'joint'));
  const effect = describeEffect(action, facts);
  const stops = describeStopsArising(action, facts, effect);
  const allDown = !findCondition(before, 'all-down') && findCondition(after, 'all-down');
  if (allDown)
    return line('stopped', nameCause(allDown), ...leadOf(consequenceOf(...(stops ?? []))));
  if (stops) return withReadStops(line('stopped', ...stops), action, facts);
  if (isRequest(act) && effect) {
    const locks = facts.lockWaits.filter(
      ({ fromUs }) => fromUs >= from.timeUs && fromUs < to.timeUs,
    );
    return line(locks.length > 0 ? 'slower' : 'normal', effect, describeLockWaits(locks));
  }
  if (act.op === 'restore' || act.op === 'restore-zone') return restartLine(action, facts);
  return readsLine(action, facts, effect) ?? laterLine(action, facts, effect);
}

/** True if the line gives the time of a launch that its act has shortened. */
const showsQuickLaunch = ({ act, acts }: PastAction, { history }: Facts): boolean =>
  act.op === 'add-instance' &&
  act.launchUs !== undefined &&
  listStarts(acts, history).some(({ endUs }) => endUs !== null);

/** Names a failover that got stuck before the next action, while the old writer stayed in use. */
function describeStuckFailover({ at, to, before }: PastAction, { history }: Facts): string | null {
  if (findCondition(before, 'failover-stuck')) return null;
  const [stuck] = history
    .statesDuring(at, to)
    .flatMap((state) => findCondition(state, 'failover-stuck') ?? []);
  return stuck ? nameCause(stuck) : null;
}

/** The reads lead the line of a replica's fault, and follow the writes in any other. */
export function describeAction(action: PastAction, facts: Facts): Line {
  const ignored = describeIgnoredFailover(action, facts);
  const main = ignored ? line('normal', ignored) : describeConsequence(action, facts);
  const { tone, clauses } = line(
    main.tone,
    describeStuckFailover(action, facts),
    ...main.clauses,
    describeStaleReads(facts, action.from.timeUs, action.to.timeUs),
  );
  // A line about stopped writes is long already.
  const move = describeMove(action, facts, tone === 'stopped');
  const returned = describeReturn(listRevived(action), action.at, facts);
  const others = clauses.filter((each) => each !== NO_WAIT_FOR_REPLICA);
  if (others.length < clauses.length && (move.length > 0 || returned))
    return line(tone, ...move, returned, ...others);
  const kept = clauses.filter(({ text }) => move.length === 0 || text !== READS_CONTINUED);
  return line(tone, ...kept, ...move, returned, showsQuickLaunch(action, facts) && LAUNCH_CAVEAT);
}
