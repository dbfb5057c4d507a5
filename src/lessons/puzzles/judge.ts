import { deepEqual } from '../../base/json-values.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { collectNotePatterns } from '../chapters/conditions/condition.ts';
import {
  advancePatternWatch,
  createPatternWatch,
  evaluateCondition,
} from '../chapters/conditions/watch.ts';
import { hasReachedPosition } from '../chapters/model/step-range.ts';
import { matchesFilter, type Operation, type OperationFilter, operationsOf } from './operations.ts';
import type { Puzzle, PuzzleRule } from './puzzle.ts';

/** The result of judging a run. An `invalid` run cannot be judged. */
export type PuzzleVerdict = { readonly explanation: string } & (
  | { readonly is: 'solved'; readonly at: Position }
  | { readonly is: 'broken'; readonly rule: string }
  | { readonly is: 'unsolved' | 'invalid' }
);

type Incremental<T> = Generator<void, T, void>;

/**
 * The simulated time between evaluations of the goal and rules. Every event's notes are matched,
 * but a full evaluation builds a cluster view, which is too slow to do for every event.
 */
const CHECK_INTERVAL_US = 5_000;

const EVENTS_PER_YIELD = 32;

/** The simulated time in which the solution of every puzzle takes effect. */
const LOOKAHEAD_US = 1_500_000;

/** Returns a position by which all the acts of a run have had time to solve a puzzle. */
export const lookaheadPosition = ({ interventions }: Run, playhead: Position): Position =>
  endOfInstant(Math.max(playhead.timeUs, interventions.at(-1)?.at.timeUs ?? 0) + LOOKAHEAD_US);

/**
 * Simulates `run` until `upTo` and returns a verdict for whichever comes first: reaching the goal
 * or breaking a rule. This can take seconds, so the generator yields every few events.
 */
export function* judgePuzzleRun(
  puzzle: Puzzle,
  run: Run,
  upTo: Position,
): Incremental<PuzzleVerdict> {
  if (!startsFromPuzzleSetup(puzzle, run))
    return cannotJudge('It does not start from the puzzle’s setup.');
  const forbidden = findFirstForbiddenAct(puzzle, run);
  const isReached = forbidden !== null && comparePositions(forbidden.at, upTo) < 0;
  try {
    const verdict = yield* simulateUntilVerdict(puzzle, run, isReached ? forbidden.at : upTo);
    return isReached && verdict.is === 'unsolved' ? forbidden.verdict : verdict;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return cannotJudge(`It stops with a simulator error: ${reason}`);
  }
}

const cannotJudge = (explanation: string): PuzzleVerdict => ({ is: 'invalid', explanation });

const brokenRule = ({ id, message }: PuzzleRule, cause: string): PuzzleVerdict => ({
  is: 'broken',
  rule: id,
  explanation: `${cause}. ${message}`,
});

function* simulateUntilVerdict(
  puzzle: Puzzle,
  run: Run,
  upTo: Position,
): Incremental<PuzzleVerdict> {
  const { opening, rules, solvedWhen } = puzzle;
  const neverRules = rules.filter((rule) => 'never' in rule);
  let watch = createPatternWatch(
    collectNotePatterns([solvedWhen, ...neverRules.map(({ never }) => never)]),
  );
  const world = createWorld(run);
  const notes: AuroraNote[] = [];
  const explain = (view: ClusterView, isSolved: boolean): string =>
    puzzle.explain({ acts: userActsBefore(puzzle, run, world.position), notes, view }, isSolved);
  const checkVerdict = (): PuzzleVerdict | null => {
    const view = buildClusterView(world);
    const rule = neverRules.find(({ never }) => evaluateCondition(never, watch, view));
    if (rule) return brokenRule(rule, rule.describe(view));
    return evaluateCondition(solvedWhen, watch, view)
      ? { is: 'solved', at: world.position, explanation: explain(view, true) }
      : null;
  };
  let eventCount = 0;
  let nextCheckUs = opening.at.timeUs;
  for (const event of simulate(world, opening.at, upTo)) {
    if (++eventCount % EVENTS_PER_YIELD === 0) yield;
    if (event === 'setup') continue;
    notes.push(...event.notes);
    watch = advancePatternWatch(watch, event);
    if (event.timeUs < nextCheckUs) continue;
    nextCheckUs = event.timeUs + CHECK_INTERVAL_US;
    const verdict = checkVerdict();
    if (verdict) return verdict;
  }
  return checkVerdict() ?? { is: 'unsolved', explanation: explain(buildClusterView(world), false) };
}

/** Steps `world` until it has reached both positions. Events before `start` belong to the setup. */
function* simulate(world: ReturnType<typeof createWorld>, start: Position, end: Position) {
  while (!hasReachedPosition(world, start) || !hasReachedPosition(world, end)) {
    const isSetup = !hasReachedPosition(world, start);
    const event = world.step();
    if (event === null) return;
    yield isSetup ? 'setup' : event;
  }
}

const userInterventions = ({ opening }: Puzzle, run: Run): Run['interventions'] =>
  run.interventions.slice(opening.run.interventions.length);

/** Returns the acts that the user has applied up to the instant of `position`. */
export const userActsBefore = (puzzle: Puzzle, run: Run, position: Position): readonly Act[] =>
  userInterventions(puzzle, run).flatMap(({ at, act }) =>
    at.timeUs <= position.timeUs ? act : [],
  );

/**
 * True if `run` has the puzzle's seed, cluster settings, and setup acts, and no other act precedes
 * the puzzle's start.
 */
function startsFromPuzzleSetup({ opening }: Puzzle, run: Run): boolean {
  const { length } = opening.run.interventions;
  const setupOf = ({ seed, scenario, interventions }: Run) => ({
    seed,
    settings: clusterSettingsOf(scenario.config),
    interventions: interventions.slice(0, length),
  });
  // Compare times rather than full positions, so that a user's act in the same microsecond as the
  // puzzle's start counts as coming after the setup.
  const isAfterSetup = run.interventions
    .slice(length)
    .every(({ at }) => opening.at.timeUs <= at.timeUs);
  return isAfterSetup && deepEqual(setupOf(opening.run), setupOf(run));
}

function findFirstForbiddenAct(
  puzzle: Puzzle,
  run: Run,
): { readonly at: Position; readonly verdict: PuzzleVerdict } | null {
  const soFar: Operation[] = [];
  for (const { at, act } of userInterventions(puzzle, run))
    for (const operation of operationsOf(act)) {
      soFar.push(operation);
      const rule = puzzle.rules.find((each) => isBrokenBy(each, soFar));
      if (rule) return { at, verdict: brokenRule(rule, operation.description) };
    }
  return null;
}

function isBrokenBy(rule: PuzzleRule, operations: readonly Operation[]): boolean {
  const count = (filters: readonly OperationFilter[]): number =>
    operations.filter((each) => filters.some((filter) => matchesFilter(each, filter))).length;
  if ('only' in rule) return count(rule.only) < operations.length;
  return 'of' in rule && count(rule.of) > rule.atMost;
}
