/** Chooses the moments at which a replay stops. */
import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import { blockingPhases, isOfRepair, type Phase } from '../../../analysis/failover/phases.ts';
import type { Run } from '../../../scenario/run.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  type Position,
  START_POSITION,
} from '../../../sim/engine/time.ts';

/** An action's own stop shows the writes that follow it this closely. */
export const EFFECT_US = 250_000;

/** The span of a run that shows an action's effect. */
export interface Effect {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

export interface Stop {
  readonly kind:
    | 'start'
    | 'action'
    | 'aurora'
    | 'phase'
    | 'writes stop'
    | 'writes resume'
    | 'MySQL resumes'
    | 'later';
  /** Actions at one position share a stop. A change in the writes has no entry. */
  readonly entries: readonly AccountEntry[];
  /** For an action, this is its own moment, and `findEffect` leads on from it. */
  readonly at: Position;
  /** An outage that closely follows the action, from its start until it is evident. */
  readonly outage?: Effect;
  /** The phases of a failover, or else of a repair, that play on the way to this stop. */
  readonly phases?: readonly Phase[];
}

const earlier = (a: Position, b: Position): Position => (comparePositions(a, b) < 0 ? a : b);
const before = ({ timeUs }: Position): Position =>
  timeUs > 0 ? endOfInstant(timeUs - 1) : START_POSITION;

function actionStops(entries: readonly AccountEntry[], end: Position): Stop[] {
  const taken = entries.flatMap((entry) => {
    // The title of folded repeats is true only after the last of them.
    const last = entry.action?.status === 'applied' && entry.action.interventions.at(-1);
    return last && !entry.isAhead ? { entry, at: last.at } : [];
  });
  const stops: Stop[] = [];
  let group: AccountEntry[] = [];
  for (const [k, { entry, at }] of taken.entries()) {
    const next = taken[k + 1]?.at ?? end;
    const instant = endOfInstant(at.timeUs);
    group.push(entry);
    // Clicks on a paused run share their time, but each has taken effect before the next.
    const isTogether = [at, instant].some((each) => comparePositions(each, next) === 0);
    if (isTogether && next !== end) continue;
    stops.push({ kind: 'action', entries: group, at: earlier(instant, next) });
    group = [];
  }
  return stops;
}

/** A phase's stop comes this long after its start, when the reads that it stops have stopped. */
const INTO_PHASE_US = 1_000_000;

/** The first phase has its action's stop, and a creation, a brief recovery and an unfinished copy have their entries'. */
const needsStop = ({ kind, fromUs, toUs, isOpen }: Phase): boolean =>
  (kind === 'restarting' || kind === 'recovery' || (kind === 'copying' && !isOpen)) &&
  toUs - fromUs > INTO_PHASE_US;

/** Copies stop halfway, where they are clear of both their nodes. */
const phaseStop = ({ kind, fromUs, toUs }: Phase): Stop => ({
  kind: 'phase',
  entries: [],
  at: endOfInstant(kind === 'copying' ? Math.round((fromUs + toUs) / 2) : fromUs + INTO_PHASE_US),
});

/** The clients' brief reconnection gives up its stop to an earlier phase, which keeps the replay short. */
const showsResumption = ({
  isOpen,
  isAbandoned,
  phases = [],
}: Account['writes'][number]): boolean =>
  !isOpen && !isAbandoned && !(phases.some(needsStop) && phases.at(-1)?.kind === 'reconnecting');

function withPhases(stops: readonly Stop[], all: readonly Phase[]): readonly Stop[] {
  return stops.map((stop, k) => {
    const sinceUs = stops[k - 1]?.at.timeUs ?? 0;
    const met = all.filter(({ fromUs, toUs }) => sinceUs < toUs && fromUs < stop.at.timeUs);
    const ofFailovers = met.filter((each) => !isOfRepair(each));
    // A repair goes on beside everything else, so it names only a long way.
    const isLong = stop.at.timeUs - sinceUs > INTO_PHASE_US / 2;
    const phases = ofFailovers.length === 0 && isLong ? met : ofFailovers;
    return phases.length > 0 ? { ...stop, phases } : stop;
  });
}

export const canReplay = (run: Run): boolean =>
  listActions(run).some(({ status }) => status === 'applied');

/** Returns the stops up to `end`, in order. There are none without an action. Compare adds `mysqlUs`. */
export function listStops(
  account: Account,
  end: Position,
  mysqlUs: readonly Micros[] = [],
): readonly Stop[] {
  const { entries, writes, isHealing, repairPhases = [] } = account;
  const phases = [...blockingPhases(account.failovers), ...repairPhases];
  const actions = actionStops(entries, end);
  const first = actions[0]?.entries[0]?.action?.interventions[0];
  if (!first) return [];
  const start = before(first.at);
  const others: Stop[] = entries.flatMap((entry) =>
    entry.action ? [] : { kind: 'aurora', entries: [entry], at: endOfInstant(entry.at.timeUs) },
  );
  others.push(...phases.filter(needsStop).map(phaseStop));
  for (const us of mysqlUs)
    others.push({ kind: 'MySQL resumes', entries: [], at: endOfInstant(us) });
  // Heavy packet loss causes outage after outage, so only the longest get stops.
  const outages = writes
    .filter(({ kind }) => kind === 'stopped')
    .sort((a, b) => b.toUs - b.fromUs - (a.toUs - a.fromUs))
    .slice(0, actions.length + 1);
  for (const outage of outages) {
    const { fromUs, toUs, evidentUs = fromUs } = outage;
    const index = actions.findLastIndex(({ at }) => at.timeUs <= evidentUs);
    const action = actions[index];
    if (action && !action.outage && evidentUs - action.at.timeUs <= EFFECT_US)
      actions[index] = { ...action, outage: { fromUs, toUs: evidentUs } };
    else others.push({ kind: 'writes stop', entries: [], at: endOfInstant(evidentUs) });
    if (showsResumption(outage))
      others.push({ kind: 'writes resume', entries: [], at: endOfInstant(toUs) });
  }
  const isWithin = ({ at }: Stop) => at.timeUs > first.at.timeUs && at.timeUs <= end.timeUs;
  const stops = [...actions, ...others.filter(isWithin)].sort((a, b) =>
    comparePositions(a.at, b.at),
  );
  if (isHealing && stops.every(({ at }) => end.timeUs - at.timeUs > EFFECT_US))
    stops.push({ kind: 'later', entries: [], at: end });
  return [{ kind: 'start', entries: [], at: start }, ...withPhases(stops, phases)];
}

export const startsOf = ({ entries }: Pick<Stop, 'entries'>) =>
  entries.flatMap(({ starts }) => starts ?? []);
