import { createWorld } from '../../../scenario/open.ts';
import type { PositionedRun } from '../../../scenario/preset-run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { collectNotePatterns } from '../conditions/condition.ts';
import {
  advancePatternWatch,
  createPatternWatch,
  evaluateCondition,
  type PatternWatch,
} from '../conditions/watch.ts';
import { placeholderPatterns } from './placeholders.ts';
import type { Chapter, ChapterStep } from './step.ts';
import { hasReachedPosition, runWithStepActs, type StepRange } from './step-range.ts';

/** A safety limit, well above the number of events that any step needs. */
const MAX_EVENTS_PER_STEP = 200_000;

/** The result of a step when the user performs only the step's own action. */
export interface SimulatedStep extends StepRange {
  readonly step: ChapterStep;
  readonly watch: PatternWatch;
  readonly view: ClusterView;
  /** The IDs of the invariants violated by the end of the step. */
  readonly violated: readonly string[];
  /** False if the step's `until` condition never became true. */
  readonly done: boolean;
}

/** Checks invariants after each event, for steps that wait for a violation. */
export interface InvariantObserver {
  see(event: AuroraEvent, world: World): void;
  readonly violated: readonly string[];
}

export type InvariantObserverFactory = (world: World) => InvariantObserver;

const NO_OBSERVER: InvariantObserverFactory = () => ({ see: () => undefined, violated: [] });

/** Simulates every step of a chapter in order, as if the user pressed each one's button. */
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

export const createStepWatch = (step: ChapterStep): PatternWatch =>
  createPatternWatch([
    ...collectNotePatterns([step.until ?? [], step.claims].flat()),
    ...placeholderPatterns(step),
    ...(step.midpoint ? [step.midpoint.at] : []),
  ]);

function simulateStep(
  step: ChapterStep,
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
  const isDone = (): boolean =>
    !until || evaluateCondition(until, watch, () => buildClusterView(world), observer.violated);
  const actCount = action.acts?.length ?? 0;
  let done = actCount === 0 && isDone();
  for (let events = 1; !done && events <= MAX_EVENTS_PER_STEP; events++) {
    const event = next();
    if (event === null) break;
    watch = advancePatternWatch(watch, event);
    done = events >= actCount && isDone();
  }
  const end: PositionedRun = { run, at: world.position };
  const { violated } = observer;
  return { step, start, end, watch, view: buildClusterView(world), violated, done };
}
