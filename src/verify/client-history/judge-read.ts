import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type Commits, confirm } from './commits.ts';
import { type Observation, rowText } from './observations.ts';
import type { RowHistory, Tick } from './rows.ts';
import type { Anomaly, HistoryRuleId } from './rules.ts';
import { type Bounds, type Clue, clueOf, unexplained } from './snapshot-search.ts';

/** What a client knows about the snapshot of one read, or of all reads of a transaction. */
export interface Snapshot {
  readonly instance: ActorId;
  readonly requestedAt: Tick;
  /** The commits that the instance owes every reader. */
  readonly floor: Lsn;
  /** The commits that the session's consistency level demands. */
  readonly levelFloor: Lsn;
  /** The first reply from the snapshot; Infinity until then. */
  takenAt: Tick;
  /** What earlier reads returned; null unless reads are repeatable. */
  readonly earlier: Map<RowHistory, Observation> | null;
}

/** Checks the rows of a read, and records which transactions in doubt they prove to be committed. */
export function judgeRead(
  commits: Commits,
  snapshot: Snapshot,
  observations: readonly Observation[],
  now: Tick,
): Anomaly | null {
  const { instance, requestedAt, earlier } = snapshot;
  const toClue = (observation: Observation): Clue => clueOf(observation, commits.inDoubt);
  const current = observations.map(toClue);
  const clues = earlier ? [...current, ...[...earlier.values()].map(toClue)] : current;
  const rivals = new Set(clues.flatMap((clue) => clue.rivals.map(({ doubt }) => doubt)));
  const owed = [...rivals].filter(
    ({ visibleAt }) => (visibleAt.get(instance) ?? now) < requestedAt,
  );
  const floor = Math.max(snapshot.floor, snapshot.levelFloor);
  const bounds: Bounds = { floor, takenAt: earlier ? snapshot.takenAt : now, included: owed };
  const wrong = unexplained(clues, bounds);
  if (wrong) return diagnose(current, snapshot, bounds) ?? anomaly('H6', wrong, NOT_REPEATED);
  for (const each of observations) earlier?.set(each.history, each);

  const proven = [...rivals].filter((excluded) => unexplained(clues, { ...bounds, excluded }));
  if (proven.length === 0) return null;
  const torn = unexplained(clues, { ...bounds, included: [...owed, ...proven] });
  for (const doubt of proven) confirm(doubt, instance, now);
  if (torn === null) return null;
  return anomaly('H5', torn, 'which shows only part of a transaction whose outcome was unknown');
}

const NOT_REPEATED = 'which does not match the snapshot that its transaction had already taken';

const anomaly = (rule: HistoryRuleId, clue: Clue, why: string): Anomaly => ({
  rule,
  says: `read ${rowText(clue)}, ${why}.`,
});

/** Adds one promise at a time to find the weakest that a read breaks by itself; null if it breaks none. */
function diagnose(clues: readonly Clue[], snapshot: Snapshot, bounds: Bounds): Anomaly | null {
  const any: Bounds = { floor: 0, takenAt: Infinity, included: [] };
  const dirty = clues.find((clue) => unexplained([clue], any));
  if (dirty) return anomaly('H3', dirty, 'a result that no committed transaction produced');
  const acknowledged = bounds.included.filter((doubt) => doubt.isAcknowledged);
  const fresh = { ...any, floor: snapshot.floor, included: acknowledged };
  const steps: readonly (readonly [HistoryRuleId, Bounds, string])[] = [
    ['H4', any, 'and other rows from a different point in the commit order'],
    ['H2', fresh, 'which misses a transaction that was acknowledged earlier'],
    ['H8', { ...fresh, floor: bounds.floor }, 'which is older than its consistency level allows'],
    ['H5', { ...bounds, takenAt: Infinity }, 'which misses a transaction that was visible earlier'],
  ];
  for (const [rule, within, why] of steps) {
    const clue = unexplained(clues, within);
    if (clue) return anomaly(rule, clue, why);
  }
  return null;
}
