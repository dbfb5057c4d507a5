/**
 * Words what the workload's driver did with its reads. A failure or a move belongs to the action that
 * took out its instance, even if later actions come before the next read.
 */

import { memoize } from '../../../base/memoize.ts';
import { INITIAL_WRITER_ID, isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { endOfInstant, type Position } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { formatList, spellCount, spellNumber } from '../../../text/format.ts';
import type { ClientExperience, ReadRoutes, Stretch } from '../clients/experience.ts';
import { countUntil, firstSentAfter, type Sample, valueAt } from '../clients/series.ts';
import { type ClusterState, isOut, lacksWriter } from '../cluster/cluster-state.ts';
import { type Facts, isBefore, NEVER, outagesArising, type PastAction } from './facts.ts';

const MAX_NAMES = 3;

export const READS_CONTINUED = 'reads continued';

export const nameReplicas = (ids: readonly string[]): string =>
  ids.length > MAX_NAMES ? spellCount(ids.length, 'replica') : formatList(ids);

export const nameTargets = (replicas: readonly string[]): string =>
  nameReplicas(replicas) || 'the writer';

export const describeFailed = (count: number): string => `${spellCount(count, 'read')} failed`;

const targetsAt = ({ targets }: ReadRoutes, at: Position): readonly string[] =>
  valueAt(targets, at) ?? [];

const overlaps = (stops: readonly Stretch[], fromUs: number, toUs: number): boolean =>
  stops.some((stop) => stop.fromUs <= toUs && fromUs <= stop.toUs);

/** Returns the failed reads that no stop of reads accounts for. */
export const listFailures = memoize(
  ({ readRoutes, reads }: ClientExperience): readonly Sample<string>[] => {
    const stops = reads.filter(({ kind }) => kind === 'stopped');
    return (
      readRoutes?.failed.slice(0).filter(({ timeUs }) => !overlaps(stops, timeUs, timeUs)) ?? []
    );
  },
);

/** Returns where the reads go at the end of a run, or null unless an answer has shown that. */
export function findFinalTargets(
  routes: ReadRoutes | null,
  end: ClusterState,
): readonly string[] | null {
  const last = routes?.targets.last;
  if (!routes || !last || !firstSentAfter(routes.answered, last)) return null;
  return (last.value.length > 0 ? last.value : [end.writer]).some((id) => isOut(end, id))
    ? null
    : last.value;
}

/** True if the instance was restarting to become the writer, just before `at`. */
export const isSuccessorAt = (id: string, at: Position, { history }: Facts): boolean =>
  history.failovers.some(({ phases }) =>
    phases.some(
      (each) =>
        each.kind === 'restarting' &&
        each.instance === id &&
        isBefore(each.at, at) &&
        at.timeUs <= each.toUs,
    ),
  );

/** True if the instance is the writer, or is recovering the volume to become the next. */
const isPromoted = (state: ClusterState, instance: string): boolean =>
  state.writer === instance || findCondition(state, 'recovering')?.instance === instance;

/**
 * Returns the act that had taken out an instance or all storage by a moment, or else that moment. A
 * replica that is being promoted is out because of what took the writer.
 */
function findCause(instance: string, at: Position, { history }: Facts): Position {
  const now = history.stateBefore(at);
  const isSuccessor = now.writer !== instance && isPromoted(now, instance);
  const onset = (
    history.findOnset(at, (state) => isSuccessor && lacksWriter(state)) ??
    history.findOnset(at, (state) => isOut(state, instance)) ??
    history.findOnset(at, ({ reads }) => reads === 'cached-only')
  )?.at;
  // Acts that are applied together share the state that they lead to.
  const act =
    onset &&
    history.acts.find((each) => each.machine === instance && each.at.timeUs === onset.timeUs);
  return act?.at ?? onset ?? at;
}

interface Departure {
  readonly replica: string;
  readonly at: Position;
  readonly cause: Position;
}

const causesOfFailures = memoize((facts: Facts): readonly Position[] =>
  listFailures(facts).map((failure) => findCause(failure.value, failure, facts)),
);

/** Returns each time that a replica left the driver's list. */
const listDepartures = memoize((facts: Facts): readonly Departure[] =>
  (facts.readRoutes?.targets.slice(0) ?? []).flatMap((at, k, all) =>
    (all[k - 1]?.value ?? [])
      .filter((replica) => !at.value.includes(replica))
      .map((replica) => ({ replica, at, cause: findCause(replica, at, facts) })),
  ),
);

/** Returns where the reads went after `at`, or null if they stopped, or none has been answered. */
function findDestination(at: Position, { readRoutes, readStops, history }: Facts) {
  const read = readRoutes && firstSentAfter(readRoutes.answered, at);
  if (!read || overlaps(readStops, at.timeUs, read.timeUs)) return null;
  // The driver has yet to notice a replica that was killed in the meantime.
  const state = history.stateBefore(read);
  return targetsAt(readRoutes, read).filter((id) => !isOut(state, id) && id !== state.writer);
}

/**
 * Names the replicas that were still starting at `at`, if they took the reads from the writer, which
 * had them from `movedAt` on.
 */
function nameRelief(at: Position, movedAt: Position, facts: Facts): string {
  const { readRoutes, history } = facts;
  const targets = readRoutes?.targets;
  const next = targets?.slice(countUntil(targets, movedAt)).find(({ value }) => value.length > 0);
  const opened = history
    .stateBefore(movedAt)
    .instances.flatMap(({ id }) => (findShare(id, at, facts) ? id : []));
  return next?.value.some((id) => opened.includes(id)) ? nameReplicas(opened) : '';
}

const isDuring = (at: Position, { from, to }: PastAction): boolean =>
  !isBefore(at, from) && isBefore(at, to);

/** Says how many reads an action made fail, and where the others went. A brief form omits the first. */
export function describeMove(
  action: PastAction,
  facts: Facts,
  isBrief: boolean,
): readonly string[] {
  const { readRoutes, history } = facts;
  if (!readRoutes) return [];
  const failed = causesOfFailures(facts).filter((cause) => isDuring(cause, action)).length;
  const end = history.stateBefore(action.to);
  // A replica that only answered late is soon back, and a promoted one has the failover's entry.
  const departure = listDepartures(facts).findLast(
    ({ replica, at, cause }) =>
      isDuring(cause, action) &&
      !isPromoted(history.stateBefore(at), replica) &&
      (isOut(history.stateBefore(at), replica) ||
        (replica !== end.writer && !targetsAt(readRoutes, action.to).includes(replica))),
  );
  const destination = departure && findDestination(departure.at, facts);
  const failures = failed > 0 ? [describeFailed(failed)] : [];
  if (!destination || destination.includes(departure.replica)) return failures;
  const relief = destination.length === 0 && nameRelief(action.from, departure.at, facts);
  const isCutOff =
    findCondition(history.stateBefore(departure.at), 'no-writer')?.state === 'partitioned';
  const name =
    destination.length === 0 && isCutOff ? 'the cut-off writer’s cache' : nameTargets(destination);
  const moved = `moved to ${name}${relief ? `, and then to ${relief}` : ''}`;
  return failed > 0 && !isBrief ? [...failures, `the rest ${moved}`] : [`reads ${moved}`];
}

/** Says where the reads went that a replica answered until it was promoted at `at`. */
export function describePromotion(
  writer: string,
  previous: string,
  at: Position,
  facts: Facts,
): readonly (string | null)[] {
  const since = facts.history.findOnset(at, (state) => isPromoted(state, writer))?.at ?? at;
  const until = facts.history.findState(at, (state) => state.writer !== writer)?.at ?? NEVER;
  const departure = listDepartures(facts).find(
    (each) => each.replica === writer && !isBefore(each.at, since) && isBefore(each.at, until),
  );
  const destination = departure && findDestination(departure.at, facts);
  if (!destination) return [];
  // After a planned failover, the old writer runs until storage fences it, and is soon back.
  const fenced = facts.history.findState(at, (state) => isOut(state, previous))?.at ?? at;
  const back = describeReturn([previous], endOfInstant(fenced.timeUs), facts);
  const returned = back && `${back}, once it had restarted as a replica`;
  if (destination.length > 0) return [`its reads moved to ${nameReplicas(destination)}`, returned];
  const relief = nameRelief(at, departure.at, facts);
  return [returned ?? `reads stayed at ${writer}${relief && `, until ${relief} took them`}`];
}

const isOpenIn = (state: ClusterState, instance: string): boolean =>
  !isOut(state, instance) && state.instances.some(({ id, isNew }) => id === instance && !isNew);

/** Returns when a replica that was out at `at` opened, unless that belongs to a later action. */
function findOpening(replica: string, at: Position, { history }: Facts): Position | null {
  if (isOpenIn(history.stateBefore(at), replica)) return null;
  const open = history.findState(at, (state) => isOpenIn(state, replica))?.at;
  const ends = [history.nextActOn(replica, at), history.next('down', replica, at)];
  return open && !ends.some((end) => end && isBefore(end.at, open)) ? open : null;
}

/**
 * Returns whether a replica that was started or reconnected at `at` then got all the reads or some.
 * It is null until the replica has answered one.
 */
export function findShare(replica: string, at: Position, facts: Facts): 'all' | 'some' | null {
  const { readRoutes, history } = facts;
  const open = findOpening(replica, at, facts);
  if (!readRoutes || !open) return null;
  const end = history.findState(open, (state) => isOut(state, replica) || state.writer === replica);
  const { answered } = readRoutes;
  for (let index = countUntil(answered, open); ; index++) {
    const read = answered.at(index);
    if (!read || !isBefore(read, end?.at ?? NEVER)) return null;
    if (read.instance === replica) return targetsAt(readRoutes, read).length > 1 ? 'some' : 'all';
  }
}

/** Says that the replicas that were restarted or reconnected at `at` answered reads again. */
export function describeReturn(
  machines: readonly string[],
  at: Position,
  facts: Facts,
): string | null {
  const shares = machines
    .filter(isInstanceId)
    .map((id) => ({ id, share: findShare(id, at, facts) }))
    .filter(({ share }) => share);
  const names = nameReplicas(shares.map(({ id }) => id));
  if (!names) return null;
  if (shares.some(({ share }) => share === 'some')) return `${names} took a share of the reads`;
  return `reads ${names === INITIAL_WRITER_ID ? 'moved' : 'returned'} to ${names}`;
}

const countOut = (state: ClusterState): number =>
  state.instances.filter(({ id }) => isOut(state, id)).length;

/**
 * Returns when the cluster became unable to serve a stop's reads. A cache can keep them going, so a
 * later fault that took out another instance counts instead.
 */
function findCauseOfStop({ fromUs, evidentUs = fromUs }: Stretch, { history }: Facts) {
  const end = endOfInstant(evidentUs);
  const onset = history.findOnset(end, ({ reads }) => reads !== 'served');
  if (!onset) return undefined;
  const worsened = history.statesDuring(onset.at, end).findLast((state, k, all) => {
    const act = history.actBefore(state.at);
    return (
      act?.isFault &&
      act.at.timeUs === state.at.timeUs &&
      countOut(state) > countOut(all[k - 1] ?? state)
    );
  });
  return (worsened ?? onset).at;
}

/** Returns the stops of reads that began because an action left the cluster unable to serve them. */
export const routedStopsAfter = (action: PastAction, facts: Facts): readonly Stretch[] =>
  facts.readStops.filter((stop) => isDuring(findCauseOfStop(stop, facts) ?? NEVER, action));

/** Says that reads were answered during these stops of writes, unless they stopped too. */
export function describeContinuity(outages: readonly Stretch[], facts: Facts): string | null {
  const { readRoutes, readStops } = facts;
  if (!readRoutes || outages.some(({ fromUs, toUs }) => overlaps(readStops, fromUs, toUs)))
    return null;
  // The next read may be yet to fail.
  const isStopping = facts.history.stateBefore(NEVER).reads === 'no-instance';
  if (isStopping && outages.some(({ isOpen }) => isOpen)) return null;
  const hasAnswer = outages.some(
    ({ fromUs, toUs }) =>
      (firstSentAfter(readRoutes.answered, endOfInstant(fromUs))?.timeUs ?? Infinity) <= toUs,
  );
  return hasAnswer ? READS_CONTINUED : null;
}

export const describeContinuityAfter = ({ from, to }: PastAction, facts: Facts): string | null =>
  describeContinuity(outagesArising(facts, from, to), facts);

/** Sums up the reads outside their stops: whether they went on, which failed, and where they go now. */
export function summarizeRoutes(facts: Facts): readonly string[] {
  const { readRoutes, readStops, history, outages } = facts;
  const failed = listFailures(facts).length;
  const hasStops = readStops.length > 0;
  const continuity = !hasStops && describeContinuity(outages, facts);
  const failures = continuity
    ? `${continuity}, except for ${spellNumber(failed)} that failed`
    : `${spellCount(failed, hasStops ? 'other read' : 'read')} failed`;
  const targets = findFinalTargets(readRoutes, history.stateBefore(NEVER));
  const hasMoved = targets && targets.join() !== readRoutes?.targets.at(0)?.value.join();
  // After a failover without another replica, it goes without saying that the writer has them.
  const isNews = hasMoved && (targets.length > 0 || failed > 0 || outages.length === 0);
  return [
    ...(failed > 0 ? [failures] : continuity ? [continuity] : []),
    ...(isNews ? [`reads now go to ${nameTargets(targets)}`] : []),
  ];
}
