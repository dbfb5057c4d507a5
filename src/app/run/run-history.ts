import { MAX_INTERVENTIONS, type Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import type { Branch } from './run-player.ts';

const MAX_BRANCHES = 8;

/** Why no further act can be done in a run that is full: one that nobody could open again is no run to share. */
export const runFullMessage = (): string =>
  `This run has reached the limit of ${formatCount(MAX_INTERVENTIONS, 'action')}. Undo some, or start a new run.`;

/** A run, and those that had been left by changing their past. */
interface Stand {
  readonly run: Run;
  readonly branches: readonly Branch[];
}

/** Where the run being played stands, and where undo and redo lead. */
export interface RunHistory extends Stand {
  readonly past: readonly Stand[];
  readonly future: readonly Stand[];
  readonly nextBranch: number;
  /** So many acts belong to the run itself: they are not taken back. */
  readonly lockedActs: number;
}

export const freshHistory = (run: Run, lockedActs: number): RunHistory => ({
  run,
  lockedActs,
  past: [],
  future: [],
  branches: [],
  nextBranch: 1,
});

/** Where a run is left. */
interface Leaving {
  /** The furthest position anyone has seen. */
  readonly edge: Position;
  /** An act in words. */
  readonly describe: (intervention: Intervention) => string;
}

/** The act by which `run` first departs from `other`, in words. */
function departure(run: Run, other: Run, describe: Leaving['describe']): string {
  const firstDifferent = run.interventions.find(
    (firstDifferent, i) => firstDifferent !== other.interventions[i],
  );
  if (firstDifferent) return describe(firstDifferent);
  const theirs = other.interventions[run.interventions.length];
  return theirs ? `Without “${describe(theirs)}”` : 'Same actions';
}

function withBranch(
  history: RunHistory,
  left: Run,
  instead: Run,
  { edge: leftAt, describe }: Leaving,
): RunHistory {
  const title = departure(left, instead, describe);
  const branch: Branch = { id: history.nextBranch, run: left, leftAt, title };
  return {
    ...history,
    branches: [branch, ...history.branches].slice(0, MAX_BRANCHES),
    nextBranch: history.nextBranch + 1,
  };
}

const standOf = ({ run, branches }: Stand): Stand => ({ run, branches });

/** Where an act is done. */
export interface Present extends Leaving {
  readonly at: Position;
  /** How many of the run's interventions lie behind. */
  readonly applied: number;
}

/**
 * Adds an act. Those planned after it go: they belong to the future that is being changed, which
 * is kept as a branch when anyone has seen it.
 */
export function acted(history: RunHistory, act: Act, present: Present): RunHistory {
  const { at, applied, edge } = present;
  const before = history.run.interventions.slice(0, applied);
  const run: Run = { ...history.run, interventions: [...before, { at, act }] };
  const forks = comparePositions(at, edge) < 0;
  const updated = forks ? withBranch(history, history.run, run, present) : history;
  return { ...updated, run, past: [...history.past, standOf(history)], future: [] };
}

/** Another run in place of this one, which undo leads back to. */
export function begunAnew(history: RunHistory, run: Run): RunHistory {
  const past = [...history.past, standOf(history)];
  return { ...history, run, past, future: [], branches: [] };
}

/** Whether one run is the other with other interventions. */
export const sameWorld = (a: Run, b: Run): boolean =>
  a.scenario === b.scenario && a.seed === b.seed;

/** Takes back the last act made here, or, in a run that came with acts, the last of them. */
export function undone(history: RunHistory): RunHistory | null {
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
    future: [...future, standOf(history)],
  };
}

export function redone(history: RunHistory): RunHistory | null {
  const { past, future } = history;
  const next = future.at(-1);
  if (!next) return null;
  return { ...history, ...next, past: [...past, standOf(history)], future: future.slice(0, -1) };
}

/** Goes that way as often as asked, or as it goes; null when it does not go at all. */
export function repeated(
  step: typeof undone,
  history: RunHistory,
  times: number,
): RunHistory | null {
  let reached: RunHistory | null = null;
  for (let done = 0; done < times; done++) {
    const next = step(reached ?? history);
    if (next === null) break;
    reached = next;
  }
  return reached;
}

/** More are not offered. */
const MAX_LISTED_STEPS = 20;

/** What undo would take back, one after the other, in words. */
export function undoable(history: RunHistory, describe: Leaving['describe']): readonly string[] {
  return along(undone, history, (from, to) => changed(from, to, describe));
}

/** What redo would bring back. */
export function redoable(history: RunHistory, describe: Leaving['describe']): readonly string[] {
  return along(redone, history, (from, to) => changed(to, from, describe));
}

function along(
  step: typeof undone,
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

const changed = (run: Run, before: Run, describe: Leaving['describe']): string =>
  sameWorld(run, before) ? departure(run, before, describe) : `Start “${run.scenario.title}”`;

/** Changes places with a branch. */
export function switched(history: RunHistory, id: number, leaving: Leaving): RunHistory | null {
  const branch = history.branches.find((b) => b.id === id);
  if (!branch) return null;
  const others = { ...history, branches: history.branches.filter((b) => b !== branch) };
  const updated = withBranch(others, history.run, branch.run, leaving);
  return { ...updated, run: branch.run, past: [], future: [] };
}

/**
 * The present moment of one run in another with other interventions: an act that was just done is left by
 * its own way in, and one that is due at this very place is entered.
 */
export function momentIn(
  before: Run,
  after: Run,
  { at, applied }: Pick<Present, 'at' | 'applied'>,
): Position {
  const last = before.interventions[applied - 1];
  if (last && !after.interventions.includes(last) && isSame(at, behind(last.at))) return last.at;
  const due = after.interventions.find(
    (i) => isSame(i.at, at) && !before.interventions.includes(i),
  );
  return due ? behind(due.at) : at;
}

const isSame = (a: Position, b: Position): boolean => comparePositions(a, b) === 0;
const behind = ({ timeUs, n }: Position): Position => ({ timeUs, n: n + 1 });
