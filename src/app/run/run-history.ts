import { differsOnlyInLeftOut, withAllActions } from '../../scenario/acts/left-out.ts';
import { trailingGrowth } from '../../scenario/acts/spaced-growth.ts';
import { endComparison, MAX_INTERVENTIONS, type Run } from '../../scenario/run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';

const MAX_BRANCHES = 8;

/**
 * The error for a run that has `MAX_INTERVENTIONS` acts. A longer run could not be reopened, so it
 * could not be shared.
 */
export const interventionLimitMessage = (): string =>
  `This run has reached the limit of ${formatCount(MAX_INTERVENTIONS, 'action')}. Undo some, or start a new run.`;

/** A run that was saved when the user intervened in its past. The user can switch back to it. */
export interface RunBranch {
  readonly id: number;
  readonly run: Run;
  readonly leftAt: Position;
  /** A label for the first act in which the branch differs from the run that replaced it. */
  readonly title: string;
}

/** A run, with the branches that were saved when the user intervened in the past. */
export interface HistoryEntry {
  readonly run: Run;
  readonly branches: readonly RunBranch[];
}

/** The current run with its undo and redo stacks. */
export interface RunHistory extends HistoryEntry {
  readonly past: readonly HistoryEntry[];
  readonly future: readonly HistoryEntry[];
  readonly nextBranchId: number;
  /** The number of initial acts that are part of the run's setup and cannot be undone. */
  readonly lockedActs: number;
}

export const createRunHistory = (run: Run, lockedActs: number): RunHistory => ({
  run,
  lockedActs,
  past: [],
  future: [],
  branches: [],
  nextBranchId: 1,
});

/** True if the history holds more than its run, which is all that a link holds. */
export const hasEdits = ({ past, future, branches }: RunHistory): boolean =>
  past.length + future.length + branches.length > 0;

interface BranchContext {
  /** The furthest position computed in the run. */
  readonly edge: Position;
  readonly describe: (intervention: Intervention) => string;
}

/** The stepper reserves a word's row before the UPDATE, which is the user's action. */
const isUsersAct = ({ act }: Intervention): boolean => act.op !== 'reserve-row';

/** True if the run ends with a burst and the word that follows it, which are one action. */
export function endsWithBurstRace({ interventions }: Run): boolean {
  const burst = interventions.at(-3)?.act;
  return (
    burst?.op === 'write' && !!burst.perSecond && interventions.at(-2)?.act.op === 'reserve-row'
  );
}

/** Returns a label for the first act in which `run` differs from `other`. */
function describeDivergence(run: Run, other: Run, labelOf: BranchContext['describe']): string {
  const chosen = run.leftOut?.find(isUsersAct);
  if (chosen) return `Without “${labelOf(chosen)}”`;
  const firstDifferent = run.interventions.find(
    (intervention, i) => intervention !== other.interventions[i] && isUsersAct(intervention),
  );
  if (firstDifferent) return labelOf(firstDifferent);
  const omitted = other.interventions.slice(run.interventions.length).find(isUsersAct);
  return omitted ? `Without “${labelOf(omitted)}”` : 'Same actions';
}

function withBranch(
  history: RunHistory,
  previousRun: Run,
  nextRun: Run,
  { edge: leftAt, describe }: BranchContext,
): RunHistory {
  const title = describeDivergence(previousRun, nextRun, describe);
  const branch: RunBranch = { id: history.nextBranchId, run: previousRun, leftAt, title };
  return {
    ...history,
    branches: [branch, ...history.branches].slice(0, MAX_BRANCHES),
    nextBranchId: history.nextBranchId + 1,
  };
}

const toHistoryEntry = ({ run, branches }: HistoryEntry): HistoryEntry => ({ run, branches });

/** The point in the run at which an act is added. */
export interface ActContext extends BranchContext {
  readonly at: Position;
  /** The number of the run's interventions that have been applied at `at`. */
  readonly applied: number;
}

/**
 * Adds interventions as one undo step, and drops those that were scheduled after `context.at`. If
 * the run had already been computed past that position, the old run is saved as a branch.
 */
export function appendActs(
  history: RunHistory,
  added: readonly Intervention[],
  context: ActContext,
): RunHistory {
  const { at, applied, edge } = context;
  const before = history.run.interventions.slice(0, applied);
  // A scripted act at the end of this instant may already have been applied. The new acts must sort
  // after it, because opening a link or a file sorts them.
  const earliest = before.at(-1)?.at;
  const ordered = added.map((each) =>
    earliest && comparePositions(each.at, earliest) < 0 ? { ...each, at: earliest } : each,
  );
  const run: Run = { ...endComparison(history.run), interventions: [...before, ...ordered] };
  const forks = comparePositions(at, edge) < 0;
  const updated = forks ? withBranch(history, history.run, run, context) : history;
  return { ...updated, run, past: [...history.past, toHistoryEntry(history)], future: [] };
}

/** Replaces the current run. Undo restores the old one. */
export function replaceRun(history: RunHistory, run: Run): RunHistory {
  const past = [...history.past, toHistoryEntry(history)];
  const branches = differsOnlyInLeftOut(history.run, run) ? history.branches : [];
  return { ...history, run, past, future: [], branches };
}

export const hasSameScenarioAndSeed = (a: Run, b: Run): boolean =>
  a.scenario === b.scenario && a.seed === b.seed;

/**
 * Undoes the last change. If the undo stack is empty, puts a left-out action back, or else removes
 * the last unlocked act that the run was opened with. Returns null if there is nothing to undo.
 */
export function undoHistory(history: RunHistory): RunHistory | null {
  const { run, past, future, branches } = history;
  const { interventions } = run;
  if (!canUndoHistory(history)) return null;
  // A word's reservation goes with its UPDATE.
  const [burst, crash] = interventions.slice(-2).map(({ act }) => act);
  // A burst that sets the size of MySQL's log goes with its crash.
  const lastCount =
    burst?.op === 'write' && burst.logMb && crash?.op === 'crash'
      ? 2
      : trailingGrowth(interventions).length || 1;
  const kept =
    interventions.slice(0, endsWithBurstRace(run) ? -3 : -lastCount).findLastIndex(isUsersAct) + 1;
  const earlier = run.leftOut
    ? withAllActions(run)
    : { ...run, interventions: interventions.slice(0, Math.max(kept, history.lockedActs)) };
  // Restoring the previous entry also removes the branch that the undone act created. Redo brings
  // the branch back.
  const previous = past.at(-1) ?? { run: earlier, branches };
  return {
    ...history,
    ...previous,
    past: past.slice(0, -1),
    future: [...future, toHistoryEntry(history)],
  };
}

export const canUndoHistory = ({ run, past, lockedActs }: RunHistory): boolean =>
  past.length > 0 || run.leftOut !== undefined || run.interventions.length > lockedActs;

export function redoHistory(history: RunHistory): RunHistory | null {
  const { past, future } = history;
  const next = future.at(-1);
  if (!next) return null;
  return {
    ...history,
    ...next,
    past: [...past, toHistoryEntry(history)],
    future: future.slice(0, -1),
  };
}

/**
 * Applies an undo or redo step up to `times` times. Returns null if it could not be applied at all.
 */
export function repeatHistoryStep(
  step: typeof undoHistory,
  history: RunHistory,
  times: number,
): RunHistory | null {
  let reached: RunHistory | null = null;
  for (let i = 0; i < times; i++) {
    const next = step(reached ?? history);
    if (next === null) break;
    reached = next;
  }
  return reached;
}

/**
 * Makes the branch the current run, and saves the current run as a branch. Returns null if there is
 * no such branch.
 */
export function switchToBranch(
  history: RunHistory,
  id: number,
  context: BranchContext,
): RunHistory | null {
  const branch = history.branches.find((b) => b.id === id);
  if (!branch) return null;
  const others = { ...history, branches: history.branches.filter((b) => b !== branch) };
  const updated = withBranch(others, history.run, branch.run, context);
  return { ...updated, run: branch.run, past: [], future: [] };
}

/**
 * Maps the current position in `before` to the matching position in `after`, which has different
 * interventions. If the act just applied was removed, returns the position before it. If an act was
 * added at this position, returns the position after it.
 */
export function equivalentPosition(
  before: Run,
  after: Run,
  { at, applied }: Pick<ActContext, 'at' | 'applied'>,
): Position {
  // The two runs of a comparison number the events of an instant differently.
  if (differsOnlyInLeftOut(before, after)) return endOfInstant(at.timeUs);
  const last = before.interventions[applied - 1];
  if (last && !after.interventions.includes(last) && isSamePosition(at, positionAfter(last.at)))
    return last.at;
  const due = after.interventions.find(
    (i) => isSamePosition(i.at, at) && !before.interventions.includes(i),
  );
  return due ? positionAfter(due.at) : at;
}

const isSamePosition = (a: Position, b: Position): boolean => comparePositions(a, b) === 0;
const positionAfter = ({ timeUs, n }: Position): Position => ({ timeUs, n: n + 1 });

/** Returns the position of the first act in which two runs differ, or null if there is none. */
export function positionOfDivergence(a: Run, b: Run): Position | null {
  const firstOwn = (run: Run, other: Run) =>
    run.interventions.find((each, i) => each !== other.interventions[i])?.at ?? [];
  return [firstOwn(a, b), firstOwn(b, a)].flat().sort(comparePositions)[0] ?? null;
}
