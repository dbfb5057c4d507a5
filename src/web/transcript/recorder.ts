import { LogHistory } from '../../analysis/history/log-history.ts';
import { MessageHistory } from '../../analysis/history/messages/message-history.ts';
import { MetricsHistory } from '../../analysis/history/metrics/metrics-history.ts';
import type { EventConsumer } from '../../app/selectors/run-reader.ts';
import { needsChecker } from '../../lessons/conditions/condition.ts';
import {
  type InvariantObserver,
  type SimulatedStep,
  simulateChapter,
} from '../../lessons/steps/simulate-chapter.ts';
import type { Chapter, StoryStep } from '../../lessons/steps/step.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { createCheckerObserver } from './checker-observer.ts';

/**
 * Observes a story step from the start of its run and records the history that the step's view
 * needs: log entries, messages, or metrics.
 */
class StepRecorder {
  readonly log = new LogHistory();
  readonly messages = new MessageHistory();
  readonly metrics: MetricsHistory;
  readonly #checker: InvariantObserver | null;
  readonly #reader: EventConsumer | null;

  constructor(world: World, step: StoryStep) {
    this.metrics = new MetricsHistory(world.network.cluster.config);
    const { log, messages: spacetime, metrics } = this;
    const readers: Partial<Record<StoryStep['view'], EventConsumer>> = { log, spacetime, metrics };
    this.#reader = readers[step.view] ?? null;
    this.#checker = stepNeedsChecker(step) ? createCheckerObserver(world) : null;
  }

  see(event: AuroraEvent, world: World): void {
    this.#reader?.read(event);
    this.#checker?.see(event, world);
  }

  get violated(): readonly string[] {
    return this.#checker?.violated ?? [];
  }
}

/** A simulated story step with the history recorded during it. */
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
const stepNeedsChecker = ({ until, claims }: StoryStep): boolean =>
  [until, ...claims].some(needsChecker);
