import { bisector } from 'd3-array';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import type { Account, AccountEntry, EntryClause } from '../account.ts';
import type { ClientExperience, Stretch, WriteOutcomes } from '../clients/experience.ts';
import type { ClusterHistory } from '../cluster/cluster-history.ts';
import type { ClusterState } from '../cluster/cluster-state.ts';
import type { LockWait, Outage } from '../cluster/outages.ts';
import type { TimedAct } from '../cluster/progress.ts';

/** Everything that the sentences of an account may draw on. */
export interface Facts
  extends ClientExperience,
    Pick<Account, 'machines' | 'replicas' | 'untilUs'> {
  readonly history: ClusterHistory;
  /** How far the player has gone or is going, if the account ends before that. */
  readonly playedTo: Position | undefined;
  readonly outages: readonly Outage[];
  readonly lockWaits: readonly LockWait[];
  readonly readStops: readonly Stretch[];
  readonly config: ClusterConfig;
  commitsAt(at: Position): Pick<WriteOutcomes, 'lost' | 'keepsCommits'>;
}

/** An entry whose span is not known yet. */
export interface EntryWords extends Omit<AccountEntry, 'span'> {
  /** When a repair began. It equals `at` while the repair lasts. */
  readonly since?: Position;
}

export type Line = Pick<AccountEntry, 'consequence' | 'clauses' | 'tone'>;

/** An action that the run has reached. Of a folded action, `act` is the latest of `acts`. */
export interface PastAction {
  readonly acts: readonly TimedAct[];
  readonly act: Act;
  readonly actIndex: number;
  readonly machine: string;
  /** The positions of its first act, of `act`, and of the next action. */
  readonly from: Position;
  readonly at: Position;
  readonly to: Position;
  readonly before: ClusterState;
  readonly after: ClusterState;
}

export const NEVER: Position = { timeUs: Number.POSITIVE_INFINITY, n: 0 };

export const isBefore = (a: Position, b: Position): boolean => comparePositions(a, b) < 0;

export const countGroups = ({ config, history }: Facts): number =>
  config.groups + history.milestones.filter(({ kind }) => kind === 'grown').length;

export type Clause = string | EntryClause;
export type Clauses = readonly (Clause | null | undefined | false)[];

/** Marks a clause with the fact that it states, so that a burst of actions can state it once. */
export const stating = (text: string, ...fact: readonly unknown[]): EntryClause => ({
  text,
  fact: fact.join(),
});

const present = (clauses: Clauses): readonly EntryClause[] =>
  clauses
    .flatMap((each) => each || [])
    .map((each) => (typeof each === 'string' ? { text: each } : each));

/** Makes a sentence of each clause that is present. */
export const sentences = (...clauses: Clauses): string =>
  present(clauses)
    .map(({ text }) => `${capitalize(text)}.`)
    .join(' ');

export const consequenceOf = (...clauses: Clauses): Omit<Line, 'tone'> => ({
  clauses: present(clauses),
  consequence: sentences(...clauses),
});

export const asCaveat = (text: string): EntryClause => ({ text, isCaveat: true });

/** Returns the text of a caption's second line, and the caveats that it contains. */
export const detailOf = (...clauses: Clauses) => ({
  detail: sentences(...clauses),
  caveat: sentences(...present(clauses).filter(({ isCaveat }) => isCaveat)),
});

/** Returns a line's first clause, with its caveats. */
export const leadOf = ({ clauses }: Pick<Line, 'clauses'>): readonly EntryClause[] =>
  clauses.filter((_, k) => clauses.slice(1, k + 1).every(({ isCaveat }) => isCaveat));

export const because = (cause: string | null, result: string): string =>
  cause ? `${cause}: ${result}` : result;

const byEnd = bisector((each: Stretch) => (each.isOpen ? Number.MAX_VALUE : each.toUs));
const byStart = bisector((each: Stretch) => each.fromUs);

/** Actions of one microsecond share the stretch that follows them. */
export const stretchesDuring = (
  all: readonly Stretch[],
  from: Position,
  to: Position,
): readonly Stretch[] =>
  all.slice(byEnd.right(all, from.timeUs), byStart.left(all, Math.max(to.timeUs, from.timeUs + 1)));

/** Returns the outages whose cause arose from `from` until just before `to`. */
export const outagesArising = (
  { outages }: Facts,
  from: Position,
  to: Position,
): readonly Outage[] =>
  outages.filter(({ onset }) => !isBefore(onset, from) && isBefore(onset, to));

/**
 * Returns the outage whose cause arose before `at`, and that had not ended by then. There is none yet
 * while writes still commit in the groups that have a quorum.
 */
export function outageAt({ outages, history }: Facts, at: Position): Outage | undefined {
  const outage = outages[byEnd.left(outages, at.timeUs)];
  if (!outage || !isBefore(outage.onset, at)) return undefined;
  const isAhead = at.timeUs <= outage.fromUs && history.stateBefore(at).writes === 'would-block';
  return isAhead ? undefined : outage;
}

/** Formats a number of repeats above one. */
export const formatTimes = (count: number): string =>
  count === 2 ? 'twice' : spellCount(count, 'time');
