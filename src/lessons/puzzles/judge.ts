import { deepEqual } from '../../scenario/json-values.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { hasReachedPosition } from '../conditions/has-reached.ts';
import {
  advancePatternWatch,
  collectNotePatterns,
  createPatternWatch,
  evaluateCondition,
} from '../conditions/watch.ts';
import { isClientAct, matchesActFilter, type Puzzle, type PuzzleRule } from './puzzle.ts';

/** A broken puzzle rule, and the position in the run at which it was broken. */
interface RuleViolation {
  readonly message: string;
  /** The rule's id, or null if the run does not start from the puzzle's setup. */
  readonly rule: string | null;
  readonly at: Position;
}

/**
 * The result of judging a run. At most one field is non-null; both are null while the puzzle is
 * undecided.
 */
export interface PuzzleVerdict {
  /** The position at which the goal was reached, or null if it was not reached. */
  readonly solvedAt: Position | null;
  readonly violation: RuleViolation | null;
}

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
  if (!startsFromPuzzleSetup(puzzle, run)) {
    const message = 'This run does not start from the puzzle’s setup.';
    return { solvedAt: null, violation: { message, rule: null, at: puzzle.opening.at } };
  }
  const forbidden = findFirstForbiddenAct(puzzle, run);
  const violation = forbidden && comparePositions(forbidden.at, upTo) < 0 ? forbidden : null;
  return (
    (yield* simulateUntilVerdict(puzzle, run, violation?.at ?? upTo)) ?? {
      solvedAt: null,
      violation,
    }
  );
}

/**
 * Simulates `run` until `upTo`, checking the goal and the `never` rules. Returns null if the goal
 * is not reached and none of those rules is broken.
 */
function* simulateUntilVerdict(
  puzzle: Puzzle,
  run: Run,
  upTo: Position,
): Incremental<PuzzleVerdict | null> {
  const { opening, rules, solvedWhen } = puzzle;
  const neverRules = rules.flatMap((rule) => ('never' in rule ? [rule] : []));
  let watch = createPatternWatch(
    collectNotePatterns([solvedWhen, ...neverRules.map(({ never }) => never)]),
  );
  const world = createWorld(run);
  const checkVerdict = (): PuzzleVerdict | null => {
    const view = buildClusterView(world);
    const rule = neverRules.find(({ never }) => evaluateCondition(never, watch, view));
    if (rule) return { solvedAt: null, violation: createViolation(rule, world.position) };
    return evaluateCondition(solvedWhen, watch, view)
      ? { solvedAt: world.position, violation: null }
      : null;
  };
  let nextCheckUs = opening.at.timeUs;
  for (
    let events = 1;
    !hasReachedPosition(world, opening.at) || !hasReachedPosition(world, upTo);
    events++
  ) {
    if (events % EVENTS_PER_YIELD === 0) yield;
    const isSetup = !hasReachedPosition(world, opening.at);
    const event = world.step();
    if (event === null) break;
    if (isSetup) continue;
    watch = advancePatternWatch(watch, event);
    if (event.timeUs < nextCheckUs) continue;
    nextCheckUs = event.timeUs + CHECK_INTERVAL_US;
    const verdict = checkVerdict();
    if (verdict) return verdict;
  }
  return checkVerdict();
}

const createViolation = ({ id, message }: PuzzleRule, at: Position): RuleViolation => ({
  rule: id,
  message,
  at,
});

/**
 * True if `run` has the puzzle's seed, cluster settings, and setup acts, and no other act precedes
 * the puzzle's start.
 */
export function startsFromPuzzleSetup({ opening }: Puzzle, run: Run): boolean {
  const { length } = opening.run.interventions;
  const setupOf = ({ seed, scenario, interventions }: Run) => ({
    seed,
    settings: clusterSettingsOf(scenario.config),
    interventions: interventions.slice(0, length),
  });
  const userActs = run.interventions.slice(length);
  // Compare times rather than full positions, so that a user's act in the same microsecond as the
  // puzzle's start counts as coming after the setup.
  const isAfterSetup = userActs.every(({ at }) => opening.at.timeUs <= at.timeUs);
  return isAfterSetup && deepEqual(setupOf(opening.run), setupOf(run));
}

/**
 * Returns the violation for the user's earliest act that breaks a rule, or null if there is none.
 */
function findFirstForbiddenAct(
  { opening, rules }: Puzzle,
  { interventions }: Run,
): RuleViolation | null {
  const userActs = interventions.slice(opening.run.interventions.length);
  const violations = rules.flatMap((rule) => {
    const act = userActs
      .filter(({ act }) => countsAgainstRule(rule, act))
      .at('atMost' in rule ? rule.atMost : 0);
    return act ? [createViolation(rule, act.at)] : [];
  });
  return violations.toSorted((a, b) => comparePositions(a.at, b.at))[0] ?? null;
}

function countsAgainstRule(rule: PuzzleRule, act: Run['interventions'][number]['act']): boolean {
  if ('only' in rule)
    return !isClientAct(act) && !rule.only.some((acts) => matchesActFilter(act, acts));
  return 'of' in rule && rule.of.some((acts) => matchesActFilter(act, acts));
}
