import { createWorld } from '../../scenario/open.ts';
import { deepEqual } from '../../scenario/plain.ts';
import type { Run } from '../../scenario/run.ts';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { hasReached } from '../conditions/has-reached.ts';
import { type Around, allPatterns, holds, watched, watchFor } from '../conditions/watch.ts';
import { isOneOf, isUse, type Puzzle, type PuzzleRule } from './puzzle.ts';

/** A rule that did not hold, and when. */
interface Broken {
  readonly message: string;
  /** Null where the run is not one of the puzzle at all. */
  readonly rule: string | null;
  readonly at: Position;
}

/** What a run makes of a puzzle up to some moment: one of both at most is told. */
export interface Judgement {
  /** When the goal was reached; null while it is not. */
  readonly solved: Position | null;
  readonly broken: Broken | null;
}

type Judging<T> = Generator<void, T, void>;

/** A puzzle is judged by the run alone: nobody looks on, and nothing is selected. */
const ALONE: Around = { looked: [], violated: [] };

/** What happens is met event by event; the moment is looked at so often, because a look takes longer. */
const CHECK_INTERVAL_US = 5_000;

/** Events between two yields. */
const CHUNK = 32;

/**
 * What a run up to a moment makes of a puzzle: whatever comes first, the goal or a broken rule. Carries the run
 * out, which may take seconds, and yields after every few events.
 */
export function* judging(puzzle: Puzzle, run: Run, upTo: Position): Judging<Judgement> {
  if (!isFrom(puzzle, run)) {
    const message = 'This run does not start from the puzzle’s setup.';
    return { solved: null, broken: { message, rule: null, at: puzzle.opening.at } };
  }
  const forbidden = firstForbidden(puzzle, run);
  const broken = forbidden && comparePositions(forbidden.at, upTo) < 0 ? forbidden : null;
  return (yield* outcome(puzzle, run, broken?.at ?? upTo)) ?? { solved: null, broken };
}

/** What the run comes to by itself up to a moment; null while nothing is decided. */
function* outcome(puzzle: Puzzle, run: Run, upTo: Position): Judging<Judgement | null> {
  const { opening, rules, solved } = puzzle;
  const nevers = rules.flatMap((rule) => ('never' in rule ? [rule] : []));
  let watch = watchFor(allPatterns([solved, ...nevers.map(({ never }) => never)]));
  const world = createWorld(run);
  const checkVerdict = (): Judgement | null => {
    const view = buildClusterView(world);
    const rule = nevers.find(({ never }) => holds(never, watch, view, ALONE));
    if (rule) return { solved: null, broken: breach(rule, world.position) };
    return holds(solved, watch, view, ALONE) ? { solved: world.position, broken: null } : null;
  };
  let nextCheckUs = opening.at.timeUs;
  for (let events = 1; !hasReached(world, opening.at) || !hasReached(world, upTo); events++) {
    if (events % CHUNK === 0) yield;
    const isBefore = !hasReached(world, opening.at);
    const event = world.step();
    if (event === null) break;
    if (isBefore) continue;
    watch = watched(watch, event);
    if (event.timeUs < nextCheckUs) continue;
    nextCheckUs = event.timeUs + CHECK_INTERVAL_US;
    const found = checkVerdict();
    if (found) return found;
  }
  return checkVerdict();
}

const breach = ({ id, message }: PuzzleRule, at: Position): Broken => ({ rule: id, message, at });

/** Whether a run has the cluster of the puzzle, and what was done to it before it opens. */
export function isFrom({ opening }: Puzzle, run: Run): boolean {
  const { length } = opening.run.interventions;
  const before = ({ seed, scenario, interventions }: Run) => ({
    seed,
    settings: clusterSettingsOf(scenario.config),
    interventions: interventions.slice(0, length),
  });
  const userActs = run.interventions.slice(length);
  // A page that stands there with nothing on at that moment stands before all that could be.
  const isLater = userActs.every(({ at }) => opening.at.timeUs <= at.timeUs);
  return isLater && deepEqual(before(opening.run), before(run));
}

/** The first act that a rule does not allow. */
function firstForbidden({ opening, rules }: Puzzle, { interventions }: Run): Broken | null {
  const done = interventions.slice(opening.run.interventions.length);
  const breaches = rules.flatMap((rule) => {
    const act = done
      .filter(({ act }) => isAgainst(rule, act))
      .at('atMost' in rule ? rule.atMost : 0);
    return act ? [breach(rule, act.at)] : [];
  });
  return breaches.toSorted((a, b) => comparePositions(a.at, b.at))[0] ?? null;
}

function isAgainst(rule: PuzzleRule, act: Run['interventions'][number]['act']): boolean {
  if ('only' in rule) return !isUse(act) && !rule.only.some((acts) => isOneOf(act, acts));
  return 'of' in rule && rule.of.some((acts) => isOneOf(act, acts));
}
