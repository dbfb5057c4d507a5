import { assert } from '../../../sim/engine/assert.ts';
import { endOfInstant, type Position } from '../../../sim/engine/time.ts';
import type { OffscreenPlayer } from './offscreen-player.ts';

/** A step of the stepper. `selection` is its value of `StepSelection`. */
export interface VideoStep {
  readonly selection: string;
  readonly at: Position;
  readonly headline: string;
}

/** Steps lie microseconds or seconds apart, so no single speed suits them. Each gets the same time. */
export const STEP_DURATION_S = 3;
/** The end of a step's time, in which the picture moves on to the next step. */
const MOTION_S = 1;
/** A longer wait, such as a failover's, is cut instead of played. */
const MAX_MOTION_US = 20_000;
const MAX_STEPS = 40;

/** Lists the steps that led to a step, and those that remain of its request. The run is not changed. */
export async function listVideoSteps(
  { player, stepper, stepSelection, presenter }: OffscreenPlayer,
  { selection, at }: Omit<VideoStep, 'headline'>,
): Promise<readonly VideoStep[]> {
  stepper.stop();
  player.seek(at);
  await player.settled();
  stepSelection.setState(selection);
  for (let left = MAX_STEPS; left > 0 && presenter.screen().steps?.action === 'step'; left--) {
    await stepper.forward();
    // A second press finishes the animation.
    if (player.state() === 'stepping') await stepper.forward();
  }
  const steps: VideoStep[] = [];
  while (steps.length < MAX_STEPS) {
    const { caption, steps: controls } = presenter.screen();
    steps.unshift({
      selection: stepSelection.getState() ?? selection,
      at: player.position(),
      headline: caption.headline,
    });
    if (!controls?.canGoBack) break;
    await stepper.back();
  }
  return steps;
}

/** Returns what a video of steps shows after `timeS` seconds. As on screen, a caption changes on arrival. */
export function stepFrameAt(steps: readonly VideoStep[], timeS: number) {
  const index = Math.floor(timeS / STEP_DURATION_S);
  const [step, next] = [steps[index], steps[index + 1]];
  assert(step !== undefined, 'the frame lies within the video');
  const gapUs = next?.selection === step.selection ? next.at.timeUs - step.at.timeUs : 0;
  const progress = 1 - ((index + 1) * STEP_DURATION_S - timeS) / MOTION_S;
  if (progress <= 0 || gapUs === 0 || gapUs > MAX_MOTION_US)
    return { ...step, shownUs: step.at.timeUs, isPlaying: false };
  const shownUs = step.at.timeUs + progress * gapUs;
  return { ...step, at: endOfInstant(Math.floor(shownUs)), shownUs, isPlaying: true };
}
