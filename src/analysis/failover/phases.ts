/**
 * Divides the time without a writer into phases, for Aurora and for mirrored MySQL. A `PhaseLog` is
 * folded from a run's events, and every screen takes its phases and their words from here. A repair
 * has phases too, which share those words.
 */

import { rollups, sort, sum } from 'd3-array';
import { isInstanceId } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { comparePositions, type Micros, type Position } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/time.ts';
import type { Period } from '../events/period.ts';
import { lengthOf } from '../events/period.ts';
import { positionOf } from '../events/step.ts';

export type PhaseKind =
  /** The writer or its successor has failed, and no other instance has been told to take over. */
  | 'noticing'
  /** Nothing can fail over: no instance is available, or no monitor is running. */
  | 'waiting'
  /** There is no replica to promote, so an instance is being created. */
  | 'creating'
  | 'restarting'
  /** Aurora finds the end of the log. MySQL replays the log. */
  | 'recovery'
  /** MySQL's recovery cannot go on, because a disk that it needs is down. */
  | 'disk'
  /** The writer is open, and no client has committed yet. Only an outage has this phase. */
  | 'reconnecting'
  /** A storage node has failed, and the copying of its segments has yet to begin. */
  | 'suspecting'
  | 'copying'
  /** The copies have begun, and none of them can finish. */
  | 'stuck';

export interface Phase extends Period {
  readonly kind: PhaseKind;
  /** The machine that has failed, or that is on its way to becoming the writer. */
  readonly instance: ActorId;
  /** Just after the event that began it. */
  readonly at: Position;
  /** In a requested failover, the old writer can keep committing until its successor fences it. */
  readonly hasWriter?: boolean;
  /** Takes the place of its name and its length on a timeline. */
  readonly label?: string;
}

/** Lasts until a writer is open, which can be the same instance as before. */
export interface Failover extends Period {
  /** They follow each other without gaps. A kind repeats if a successor fails too. */
  readonly phases: readonly Phase[];
}

/** A null kind means that a writer is open. */
export interface PhaseChange extends Pick<Phase, 'instance' | 'at' | 'hasWriter'> {
  readonly kind: PhaseKind | null;
}

/** Immutable. `roles` is what the next event is read against. */
export interface PhaseLog<Roles = unknown> {
  readonly changes: readonly PhaseChange[];
  readonly roles: Roles;
}

export function withPhase<Roles>(
  { changes }: PhaseLog<Roles>,
  roles: Roles,
  change: PhaseChange,
): PhaseLog<Roles> {
  const last = changes.at(-1);
  const isSame = change.kind
    ? change.kind === last?.kind &&
      change.instance === last.instance &&
      change.hasWriter === last.hasWriter
    : !last?.kind;
  return {
    roles,
    changes: isSame ? changes : [...changes, { ...change, at: positionOf(change.at) }],
  };
}

/** The old writer gets its order to stop within this time of its successor's order to restart. */
const IN_FLIGHT_US = 10_000;

const continues = (last: Phase, kind: PhaseKind, hasWriter: boolean): boolean =>
  last.kind === kind && (last.hasWriter === hasWriter || last.toUs - last.fromUs < IN_FLIGHT_US);

/** Returns the failovers as they stood at `until`, even if the log has read further. */
export function failoversAt(
  { changes }: Pick<PhaseLog, 'changes'>,
  until: Position,
): readonly Failover[] {
  const past = changes.filter(({ at }) => comparePositions(at, until) <= 0);
  const failovers: Phase[][] = [];
  for (const [k, { kind, instance, at, hasWriter = false }] of past.entries()) {
    if (!kind) continue;
    if (!past[k - 1]?.kind) failovers.push([]);
    const [phases = [], next] = [failovers.at(-1), past[k + 1]];
    const toUs = (next?.at ?? until).timeUs;
    // A zone fails in many events of one microsecond, and only their result matters.
    if (next?.kind && toUs === at.timeUs) continue;
    const last = phases.at(-1);
    const from = (last && continues(last, kind, hasWriter) && phases.pop()?.at) || at;
    phases.push({ kind, instance, hasWriter, at: from, fromUs: from.timeUs, toUs, isOpen: !next });
  }
  return failovers.flatMap((phases) => {
    const [first, last] = [phases[0], phases.at(-1)];
    return first && last
      ? { fromUs: first.fromUs, toUs: last.toUs, isOpen: last.isOpen, phases }
      : [];
  });
}

/** Returns the phases in which no write could commit. */
export const blockingPhases = (failovers: readonly Failover[]): readonly Phase[] =>
  failovers.flatMap(({ phases }) => phases.filter(({ hasWriter }) => !hasWriter));

/** A figure has two digits, so it does not show a difference of this share. */
const ROUNDING_SHARE = 0.02;

/**
 * A stop begins with the first write that waits, which can be long after the fault. Unless rounding
 * hides that, the first phase loses the time before it. Otherwise it keeps the figure on its bar.
 */
function cutToStop(phases: readonly Phase[], stop: Period): readonly Phase[] {
  const [first = stop] = phases;
  const isRounded = stop.fromUs - first.fromUs <= ROUNDING_SHARE * (stop.toUs - first.toUs);
  return phases
    .filter(({ toUs }) => stop.fromUs <= toUs)
    .map((each) => ({
      ...each,
      fromUs: isRounded ? each.fromUs : Math.max(each.fromUs, stop.fromUs),
      toUs: Math.min(each.toUs, stop.toUs),
      isOpen: each.isOpen && stop.isOpen,
    }));
}

/**
 * Adds to a stop of writes its share of the phases that it met from `sinceUs` on. The
 * clients' wait after a failover is no part of its recovery. It is a phase of its own, unless another
 * cause held writes up then, until `blockedUs`.
 */
export function withPhases<Stop extends Period>(
  stop: Stop,
  failovers: readonly Failover[],
  blockedUs: Micros,
  sinceUs = stop.fromUs,
): Stop & { readonly phases?: readonly Phase[] } {
  const { toUs, isOpen } = stop;
  const phases = blockingPhases(failovers).filter(
    (each) => each.fromUs <= toUs && sinceUs <= each.toUs,
  );
  const last = phases.at(-1);
  if (!last) return stop;
  const { instance, toUs: fromUs } = last;
  if (!last.isOpen && blockedUs <= fromUs && (isOpen || fromUs < toUs)) {
    const at = { timeUs: fromUs, n: 0 };
    phases.push({ kind: 'reconnecting', instance, at, fromUs, toUs, isOpen });
  }
  const parts = cutToStop(phases, stop);
  return parts.length > 0 ? { ...stop, phases: parts } : stop;
}

/** Returns the phases that a timeline draws, including those that no write met. */
export function phasesOf(account: {
  readonly failovers: readonly Failover[];
  readonly writes: readonly { readonly phases?: readonly Phase[] }[];
}): readonly Phase[] {
  const ofStops = account.writes.flatMap(({ phases = [] }) => phases);
  return sort(
    [
      ...blockingPhases(account.failovers),
      ...ofStops.filter(({ kind }) => kind === 'reconnecting'),
    ],
    ({ fromUs }) => fromUs,
  );
}

export const PHASE_NAMES: Readonly<Record<PhaseKind, string>> = {
  noticing: 'noticing',
  waiting: 'failover blocked',
  creating: 'creating an instance',
  restarting: 'restarting',
  recovery: 'recovery',
  disk: 'waiting for a disk',
  reconnecting: 'reconnecting',
  suspecting: 'waiting',
  copying: 'copying',
  stuck: 'blocked',
};

export const isOfRepair = ({ kind }: Phase): boolean =>
  ['suspecting', 'copying', 'stuck'].includes(kind);

/** Such as "noticing 6.6 s", or "restarting, 6.7 s so far". */
export function describePhase(phase: Period & Pick<Phase, 'kind' | 'label'>): string {
  const { kind, fromUs, toUs, isOpen, label } = phase;
  if (label) return label;
  if (fromUs === toUs) return PHASE_NAMES[kind];
  const length = formatSpan(toUs - fromUs);
  return isOpen ? `${PHASE_NAMES[kind]}, ${length} so far` : `${PHASE_NAMES[kind]} ${length}`;
}

export const NO_REPLAY = 'nothing to replay';

/**
 * True of Aurora's recovery, unless a fault has held it up. Only MySQL's is scaled up to a real
 * database's, so these milliseconds must not stand beside its seconds.
 */
const isUnscaled = ({ kind, instance, fromUs, toUs, isOpen }: Phase): boolean =>
  kind === 'recovery' && isInstanceId(instance) && !isOpen && toUs - fromUs < 1e6;

export const withoutUnscaledTime = (phase: Phase): Phase =>
  isUnscaled(phase) ? { ...phase, label: NO_REPLAY } : phase;

/** A failover whose successors keep failing has more phases than a sentence can hold. */
const MAX_LISTED = 6;

/** Such as "noticing 6.6 s, restarting 11 s, nothing to replay". */
export function describePhases(phases: readonly Phase[]): string {
  const last = phases.at(-1);
  if (last?.isOpen && last.fromUs === last.toUs)
    return [describePhases(phases.slice(0, -1)), describePhase(last)]
      .filter(Boolean)
      .join(', then ');
  const totals = rollups(
    phases,
    (same) => sum(same, lengthOf),
    ({ kind }) => kind,
  );
  const list =
    phases.length > MAX_LISTED
      ? totals.map(([kind, us]) => `${PHASE_NAMES[kind]} ${formatSpan(us)} in all`).join(', ')
      : phases
          .map((each) => describePhase({ ...withoutUnscaledTime(each), isOpen: false }))
          .join(', ');
  return last?.isOpen ? `${list} so far` : list;
}
