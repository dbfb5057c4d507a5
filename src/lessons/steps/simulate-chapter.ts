import { createWorld } from '../../scenario/open.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { hasReachedPosition } from '../conditions/has-reached.ts';
import {
  advancePatternWatch,
  type ConditionContext,
  collectNotePatterns,
  createPatternWatch,
  evaluateCondition,
  type PatternWatch,
} from '../conditions/watch.ts';
import { placeholderPatterns } from './placeholders.ts';
import type { Chapter, StoryStep } from './step.ts';
import { runWithStepActs, type StoryStepRange } from './step-range.ts';

/** More events than any step needs. */
const MAX_EVENTS_PER_STEP = 200_000;

/** A step as it goes when nobody does anything but what the step asks for. */
export interface SimulatedStep extends StoryStepRange {
  readonly step: StoryStep;
  readonly watch: PatternWatch;
  readonly view: ClusterView;
  /** Invariants found broken by then. */
  readonly violated: readonly string[];
  /** False when the condition never came true. */
  readonly done: boolean;
}

/** Looks on at a run, event by event: what finds broken rules, for the steps that wait for one. */
export interface InvariantObserver {
  see(event: AuroraEvent, world: World): void;
  readonly violated: readonly string[];
}

/** Makes an onlooker for a run that begins. */
export type InvariantObserverFactory = (world: World) => InvariantObserver;

const NO_OBSERVER: InvariantObserverFactory = () => ({ see: () => undefined, violated: [] });

/** Walks a chapter as "Show me" does. */
export function simulateChapter(
  chapter: Chapter,
  createObserver: InvariantObserverFactory = NO_OBSERVER,
): readonly SimulatedStep[] {
  const results: SimulatedStep[] = [];
  let opening = chapter.opening;
  for (const step of chapter.steps) {
    const result = simulateStep(step, step.opening ?? opening, createObserver);
    results.push(result);
    opening = result.end;
  }
  return results;
}

/** All that has to be watched while somebody is at a step. */
export const createStepWatch = (step: StoryStep): PatternWatch =>
  createPatternWatch([
    ...collectNotePatterns([step.until, ...step.claims]),
    ...placeholderPatterns(step),
  ]);

function simulateStep(
  step: StoryStep,
  start: PositionedRun,
  createObserver: InvariantObserverFactory,
): SimulatedStep {
  const { action, until } = step;
  const run = runWithStepActs(start, step);
  const world = createWorld(run);
  const observer = createObserver(world);
  const next = (): AuroraEvent | null => {
    const event = world.step();
    if (event) observer.see(event, world);
    return event;
  };
  while (!hasReachedPosition(world, start.at)) next();
  let watch = createStepWatch(step);
  const isDone = (): boolean => {
    const { violated } = observer;
    const context: ConditionContext = { selected: action.selects ?? [], violated };
    return evaluateCondition(until, watch, () => buildClusterView(world), context);
  };
  const actCount = action.acts?.length ?? 0;
  const maxEvents = action.autoplay ? MAX_EVENTS_PER_STEP : actCount;
  let done = actCount === 0 && isDone();
  for (let events = 1; !done && events <= maxEvents; events++) {
    const event = next();
    if (event === null) break;
    watch = advancePatternWatch(watch, event);
    done = events >= actCount && isDone();
  }
  const end: PositionedRun = { run, at: world.position };
  const { violated } = observer;
  return { step, start, end, watch, view: buildClusterView(world), violated, done };
}
