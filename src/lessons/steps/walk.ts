import { createWorld } from '../../scenario/open.ts';
import type { PositionedRun } from '../../scenario/openings.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { hasReached } from '../conditions/has-reached.ts';
import {
  type Around,
  allPatterns,
  holds,
  type Watch,
  watched,
  watchFor,
} from '../conditions/watch.ts';
import { figurePatterns } from './figures.ts';
import type { Chapter, StoryStep } from './step.ts';
import { runWithStepActs, type StoryStepRange } from './way.ts';

/** More events than any step needs. */
const MAX_EVENTS_PER_STEP = 200_000;

/** A step as it goes when nobody does anything but what the step asks for. */
export interface Walked extends StoryStepRange {
  readonly step: StoryStep;
  readonly watch: Watch;
  readonly view: ClusterView;
  /** Invariants found broken by then. */
  readonly violated: readonly string[];
  /** False when the condition never came true. */
  readonly done: boolean;
}

/** Looks on at a run, event by event: what finds broken rules, for the steps that wait for one. */
export interface Onlooker {
  see(event: AuroraEvent, world: World): void;
  readonly violated: readonly string[];
}

/** Makes an onlooker for a run that begins. */
export type Onlooking = (world: World) => Onlooker;

const NOBODY: Onlooking = () => ({ see: () => undefined, violated: [] });

/** Walks a chapter as "Show me" does. */
export function walk(chapter: Chapter, onlooking: Onlooking = NOBODY): readonly Walked[] {
  const walked: Walked[] = [];
  let at = chapter.opening;
  for (const step of chapter.steps) {
    const one = walkStep(step, step.opening ?? at, onlooking);
    walked.push(one);
    at = one.end;
  }
  return walked;
}

/** All that has to be watched while somebody is at a step. */
export const watchStep = (step: StoryStep): Watch =>
  watchFor([...allPatterns([step.until, ...step.claims]), ...figurePatterns(step)]);

function walkStep(step: StoryStep, begin: PositionedRun, onlooking: Onlooking): Walked {
  const { action, until } = step;
  const run = runWithStepActs(begin, step);
  const world = createWorld(run);
  const onlooker = onlooking(world);
  const next = (): AuroraEvent | null => {
    const event = world.step();
    if (event) onlooker.see(event, world);
    return event;
  };
  while (!hasReached(world, begin.at)) next();
  let watch = watchStep(step);
  const isDone = (): boolean => {
    const { violated } = onlooker;
    const around: Around = { looked: action.looks ?? [], violated };
    return holds(until, watch, () => buildClusterView(world), around);
  };
  const acts = action.acts?.length ?? 0;
  const maxEvents = action.plays ? MAX_EVENTS_PER_STEP : acts;
  let done = acts === 0 && isDone();
  for (let events = 1; !done && events <= maxEvents; events++) {
    const event = next();
    if (event === null) break;
    watch = watched(watch, event);
    done = events >= acts && isDone();
  }
  const end: PositionedRun = { run, at: world.position };
  const { violated } = onlooker;
  return { step, begin, end, watch, view: buildClusterView(world), violated, done };
}
