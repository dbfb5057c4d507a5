/** Reads from the account what an entry's excerpt is about, and replays parts of the run for it. */
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { SqlAct } from '../../../sim/aurora/intervention.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { endOfInstant, type Micros } from '../../../sim/engine/time.ts';
import type { Account, AccountEntry } from '../../account/account.ts';
import type { Stretch } from '../../account/clients/experience.ts';

export interface RunSource {
  run(): Run;
  /** Returns a copy of the run at some point before an act, or at the start for -1. */
  forkBeforeAct(index: number): World;
}

export interface Scope {
  readonly source: RunSource;
  readonly account: Account;
  readonly entry: AccountEntry;
  readonly toUs: Micros;
}

/** Long work, which yields the time that it has simulated up to. */
export type Replay<T> = Generator<Micros, T, void>;

const EVENTS_PER_YIELD = 128;

/** Passes on the events from `fromUs` to the scope's end, until `read` returns true. */
export function* replay(
  { source, toUs }: Scope,
  fromUs: Micros,
  read: (event: AuroraEvent, world: World) => boolean,
): Replay<World> {
  const { interventions } = source.run();
  const next = interventions.findIndex(({ at }) => at.timeUs >= fromUs);
  let index = next < 0 ? interventions.length : next;
  let world = source.forkBeforeAct(index);
  while (index >= 0 && world.position.timeUs >= fromUs) world = source.forkBeforeAct(--index);
  for (const end = endOfInstant(toUs); world.hasEventBy(end);) {
    const event = world.step();
    if (!event || (event.timeUs >= fromUs && read(event, world))) break;
    if (event.count % EVENTS_PER_YIELD === 0) yield event.timeUs;
  }
  return world;
}

/** False for an action that is left out or still ahead. */
export const hasExcerpt = ({ action, isAhead }: AccountEntry): boolean =>
  !isAhead && (action?.status ?? 'applied') === 'applied';

export function sqlOf(entry: AccountEntry | undefined): SqlAct | undefined {
  const act = entry?.action?.interventions.at(-1)?.act;
  return act?.op === 'sql' ? act : undefined;
}

export const latestWordEntry = ({ account, entry, toUs }: Scope): AccountEntry | undefined =>
  entry.action?.word
    ? entry
    : account.entries.findLast(
        (each) => each.action?.word && hasExcerpt(each) && each.at.timeUs < toUs,
      );

export const stopsSince = ({ account, toUs }: Scope, fromUs: Micros): readonly Stretch[] =>
  account.writes.filter(
    (each) => each.kind === 'stopped' && each.toUs > fromUs && each.fromUs < toUs,
  );

export const ownStop = (scope: Scope) =>
  stopsSince(scope, 0).find(({ fromUs }) => fromUs >= scope.entry.span.fromUs);

/** Returns the machines, copies and zones that an entry names. */
export const targetsOf = ({ machines, action }: AccountEntry): readonly string[] =>
  machines ??
  (action?.interventions ?? []).flatMap(({ act }) => {
    if (act.op === 'partition') return [...act.from, ...act.to];
    return ('target' in act && act.target) || ('az' in act && act.az) || [];
  });
