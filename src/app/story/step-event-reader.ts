import { advancePatternWatch, type PatternWatch } from '../../lessons/conditions/watch.ts';
import { createStepWatch } from '../../lessons/steps/simulate-chapter.ts';
import type { StoryStep } from '../../lessons/steps/step.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/** Matches the events after a step's start against the patterns that the step waits for. */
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
