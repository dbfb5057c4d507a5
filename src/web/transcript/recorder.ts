import type { ClusterSource } from '../../analysis/cluster/options.ts';
import { advancePageReadLifecycle } from '../../analysis/requests/read/page-read-lifecycle.ts';
import { advanceWriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { needsChecker } from '../../lessons/chapters/conditions/condition.ts';
import {
  type InvariantObserver,
  type SimulatedStep,
  simulateChapter,
} from '../../lessons/chapters/model/simulate-chapter.ts';
import type { Chapter, ChapterStep } from '../../lessons/chapters/model/step.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { createCheckerObserver } from './checker-observer.ts';

/** The cluster picture reads at most about this many recent events. */
const KEPT_EVENTS = 3_000;

/**
 * Observes a chapter's step from the start of its run and records the recent events that its
 * picture needs.
 */
class StepRecorder {
  readonly #checker: InvariantObserver | null;
  readonly #world: World;
  readonly #events: AuroraEvent[] = [];

  constructor(world: World, step: ChapterStep) {
    this.#world = world;
    this.#checker = stepNeedsChecker(step) ? createCheckerObserver(world) : null;
  }

  see(event: AuroraEvent, world: World): void {
    this.#checker?.see(event, world);
    if (this.#events.push(event) > 2 * KEPT_EVENTS) this.#events.splice(0, KEPT_EVENTS);
  }

  /** Returns the cluster picture's source at the end of the step, whose view is `view`. */
  clusterSource(view: ClusterView, groupId: number): ClusterSource {
    const group = view.groups[groupId];
    if (!group) throw new Error(`The volume has no protection group ${groupId}.`);
    return {
      view,
      group,
      write: this.#events.reduce(advanceWriteLifecycle, null),
      page: this.#events.reduce(advancePageReadLifecycle, null),
      eventsNewestFirst: () => this.#events.toReversed(),
      inspect: (read) => read(this.#world),
    };
  }

  get violated(): readonly string[] {
    return this.#checker?.violated ?? [];
  }
}

/** A simulated step with the history recorded during it. */
export interface RecordedStep extends SimulatedStep {
  readonly recorder: StepRecorder;
}

/** Simulates a chapter with a `StepRecorder` attached to each step. */
export function recordChapter(chapter: Chapter): readonly RecordedStep[] {
  const recorders: StepRecorder[] = [];
  const results = simulateChapter(chapter, (world) => {
    const step = chapter.steps[recorders.length] ?? chapter.steps[0];
    const recorder = new StepRecorder(world, step);
    recorders.push(recorder);
    return recorder;
  });
  return results.flatMap((result, k) => {
    const recorder = recorders[k];
    return recorder ? [{ ...result, recorder }] : [];
  });
}

/**
 * True if the step's conditions refer to an invariant violation. The checker is slow, so it runs
 * only for these few steps.
 */
const stepNeedsChecker = ({ until, claims }: ChapterStep): boolean =>
  [until ?? [], claims].flat().some(needsChecker);
