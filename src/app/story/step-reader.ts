import { advancePatternWatch, type PatternWatch } from '../../lessons/conditions/watch.ts';
import type { StoryStep } from '../../lessons/steps/step.ts';
import { createStepWatch } from '../../lessons/steps/walk.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/** Reads a run and keeps what a step has to know of the events since it began. */
export class StepReader {
  readonly #since: Position;
  #watch: PatternWatch;

  constructor(step: StoryStep, since: Position) {
    this.#since = since;
    this.#watch = createStepWatch(step);
  }

  get watch(): PatternWatch {
    return this.#watch;
  }

  read(event: AuroraEvent): void {
    if (comparePositions(event, this.#since) > 0)
      this.#watch = advancePatternWatch(this.#watch, event);
  }
}
