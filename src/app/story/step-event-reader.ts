import { advancePatternWatch, type PatternWatch } from '../../lessons/conditions/watch.ts';
import { createStepWatch } from '../../lessons/steps/simulate-chapter.ts';
import type { StoryStep } from '../../lessons/steps/step.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/** Reads a run and keeps what a step has to know of the events since it began. */
export class StepEventReader {
  readonly #start: Position;
  #progress: PatternWatch;

  constructor(step: StoryStep, start: Position) {
    this.#start = start;
    this.#progress = createStepWatch(step);
  }

  get progress(): PatternWatch {
    return this.#progress;
  }

  read(event: AuroraEvent): void {
    if (comparePositions(event, this.#start) > 0)
      this.#progress = advancePatternWatch(this.#progress, event);
  }
}
