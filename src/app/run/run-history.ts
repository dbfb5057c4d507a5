import { MAX_INTERVENTIONS, type Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import type { RunBranch } from './run-player.ts';

const MAX_BRANCHES = 8;

/** Why no further act can be done in a run that is full: one that nobody could open again is no run to share. */
export const interventionLimitMessage = (): string =>
  `This run has reached the limit of ${formatCount(MAX_INTERVENTIONS, 'action')}. Undo some, or start a new run.`;

/** A run, and those that had been left by changing their past. */
interface HistoryEntry {
  readonly run: Run;
  readonly branches: readonly RunBranch[];
}

/** Where the run being played stands, and where undo and redo lead. */
export interface RunHistory extends HistoryEntry {
  readonly past: readonly HistoryEntry[];
  readonly future: readonly HistoryEntry[];
  readonly nextBranchId: number;
  /** So many acts belong to the run itself: they are not taken back. */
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

/** Where a run is left. */
interface BranchContext {
  /** The furthest position anyone has seen. */
  readonly edge: Position;
  /** An act in words. */
  readonly describe: (intervention: Intervention) => string;
}

/** The act by which `run` first departs from `other`, in words. */
function describeDivergence(run: Run, other: Run, describe: BranchContext['describe']): string {
  const firstDifferent = run.interventions.find(
    (intervention, i) => intervention !== other.interventions[i],
  );
  if (firstDifferent) return describe(firstDifferent);
  const omitted = other.interventions[run.interventions.length];
  return omitted ? `Without “${describe(omitted)}”` : 'Same actions';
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

/** Where an act is done. */
export interface ActContext extends BranchContext {
  readonly at: Position;
  /** How many of the run's interventions lie behind. */
  readonly applied: number;
}

/**
 * Adds an act. Those planned after it go: they belong to the future that is being changed, which
 * is kept as a branch when anyone has seen it.
 */
export function appendAct(history: RunHistory, act: Act, context: ActContext): RunHistory {
  const { at, applied, edge } = context;
  const before = history.run.interventions.slice(0, applied);
  const run: Run = { ...history.run, interventions: [...before, { at, act }] };
  const forks = comparePositions(at, edge) < 0;
  const updated = forks ? withBranch(history, history.run, run, context) : history;
  return { ...updated, run, past: [...history.past, toHistoryEntry(history)], future: [] };
}

/** Another run in place of this one, which undo leads back to. */
export function replaceRun(history: RunHistory, run: Run): RunHistory {
  const past = [...history.past, toHistoryEntry(history)];
  return { ...history, run, past, future: [], branches: [] };
}

/** Whether one run is the other with other interventions. */
export const hasSameScenarioAndSeed = (a: Run, b: Run): boolean =>
  a.scenario === b.scenario && a.seed === b.seed;

/** Takes back the last act made here, or, in a run that came with acts, the last of them. */
export function undoHistory(history: RunHistory): RunHistory | null {
  const { run, past, future, branches, lockedActs } = history;
  const { interventions } = run;
  if (past.length === 0 && interventions.length <= lockedActs) return null;
  const shorter = { ...run, interventions: interventions.slice(0, -1) };
  // A branch that becomes the run again is no longer elsewhere; redo makes it one again.
  const previous = past.at(-1) ?? { run: shorter, branches };
  return {
    ...history,
    ...previous,
    past: past.slice(0, -1),
    future: [...future, toHistoryEntry(history)],
  };
}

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

/** Goes that way as often as asked, or as it goes; null when it does not go at all. */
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

/** More are not offered. */
const MAX_LISTED_STEPS = 20;

/** What undo would take back, one after the other, in words. */
export function undoLabels(
  history: RunHistory,
  describe: BranchContext['describe'],
): readonly string[] {
  return collectLabels(undoHistory, history, (from, to) => describeChange(from, to, describe));
}

/** What redo would bring back. */
export function redoLabels(
  history: RunHistory,
  describe: BranchContext['describe'],
): readonly string[] {
  return collectLabels(redoHistory, history, (from, to) => describeChange(to, from, describe));
}

function collectLabels(
  step: typeof undoHistory,
  history: RunHistory,
  labelOf: (from: Run, to: Run) => string,
): readonly string[] {
  const labels: string[] = [];
  let from = history;
  for (let to = step(from); to !== null && labels.length < MAX_LISTED_STEPS; to = step(from)) {
    labels.push(labelOf(from.run, to.run));
    from = to;
  }
  return labels;
}

const describeChange = (run: Run, before: Run, describe: BranchContext['describe']): string =>
  hasSameScenarioAndSeed(run, before)
    ? describeDivergence(run, before, describe)
    : `Start “${run.scenario.title}”`;

/** Changes places with a branch. */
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
 * The present moment of one run in another with other interventions: an act that was just done is left by
 * its own way in, and one that is due at this very place is entered.
 */
export function equivalentPosition(
  before: Run,
  after: Run,
  { at, applied }: Pick<ActContext, 'at' | 'applied'>,
): Position {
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
