import { deepEqual } from '../../scenario/json-values.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { hasReachedPosition } from '../conditions/has-reached.ts';
import {
  advancePatternWatch,
  type ConditionContext,
  collectNotePatterns,
  createPatternWatch,
  evaluateCondition,
} from '../conditions/watch.ts';
import { isClientAct, matchesActFilter, type Puzzle, type PuzzleRule } from './puzzle.ts';

/** A rule that did not hold, and when. */
interface RuleViolation {
  readonly message: string;
  /** Null where the run is not one of the puzzle at all. */
  readonly rule: string | null;
  readonly at: Position;
}

/** What a run makes of a puzzle up to some moment: one of both at most is told. */
export interface PuzzleVerdict {
  /** When the goal was reached; null while it is not. */
  readonly solvedAt: Position | null;
  readonly violation: RuleViolation | null;
}

type Incremental<T> = Generator<void, T, void>;

/** A puzzle is judged by the run alone: nobody looks on, and nothing is selected. */
const EMPTY_CONTEXT: ConditionContext = { selected: [], violated: [] };

/** What happens is met event by event; the moment is looked at so often, because a look takes longer. */
const CHECK_INTERVAL_US = 5_000;

/** Events between two yields. */
const EVENTS_PER_YIELD = 32;

/**
 * What a run up to a moment makes of a puzzle: whatever comes first, the goal or a broken rule. Carries the run
 * out, which may take seconds, and yields after every few events.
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

/** What the run comes to by itself up to a moment; null while nothing is decided. */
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
    const rule = neverRules.find(({ never }) =>
      evaluateCondition(never, watch, view, EMPTY_CONTEXT),
    );
    if (rule) return { solvedAt: null, violation: createViolation(rule, world.position) };
    return evaluateCondition(solvedWhen, watch, view, EMPTY_CONTEXT)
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

/** Whether a run has the cluster of the puzzle, and what was done to it before it opens. */
export function startsFromPuzzleSetup({ opening }: Puzzle, run: Run): boolean {
  const { length } = opening.run.interventions;
  const setupOf = ({ seed, scenario, interventions }: Run) => ({
    seed,
    settings: clusterSettingsOf(scenario.config),
    interventions: interventions.slice(0, length),
  });
  const userActs = run.interventions.slice(length);
  // A page that stands there with nothing on at that moment stands before all that could be.
  const isAfterSetup = userActs.every(({ at }) => opening.at.timeUs <= at.timeUs);
  return isAfterSetup && deepEqual(setupOf(opening.run), setupOf(run));
}

/** The first act that a rule does not allow. */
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
