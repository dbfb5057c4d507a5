/** Checks how a press moves the run: where it lands, and what it does to the instances' epochs. */
import { findPresetRun } from '../../../scenario/preset-run.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { type Fault, type Screen, SEARCH_PREFIX, SUGGESTED_ACTION } from './driver.testkit.ts';

/** More than twice the longest step, which waits for an instance to be created. */
const MAX_STEP_US = seconds(300);

/** The demonstrations whose descriptions are about the very moment at which they open. */
export const STILL_DEMONSTRATIONS = [
  'figure-3',
  'figure-3-counted',
  'complete-not-durable',
  'many-pages',
];

const epochOf = ({ recovery, epoch }: InstanceView): number => recovery?.epoch ?? epoch;

function* checkEpochs(before: Screen, after: Screen): Iterable<Fault> {
  for (const instance of after.view.instances) {
    const earlier = before.view.instances.find(({ id }) => id === instance.id);
    // A replica has no epoch of its own, and learns the writer's when it attaches.
    if (earlier && instance.status === null && epochOf(instance) < epochOf(earlier))
      yield {
        kind: 'an epoch goes back',
        message: `${instance.id}, from ${epochOf(earlier)} to ${epochOf(instance)}`,
      };
  }
}

function* checkUndo(before: Screen, after: Screen): Iterable<Fault> {
  const undone = before.run.interventions[after.run.interventions.length];
  // The stepper may go on to the next write, and a change of settings has no moment of its own.
  const isComparable = after.steps.length === 0 && before.run.scenario === after.run.scenario;
  if (undone && isComparable && after.position.timeUs > undone.at.timeUs)
    yield {
      kind: 'Undo does not return to the moment of the act',
      message: `${after.position.timeUs} µs instead of ${undone.at.timeUs} µs`,
    };
}

function* checkDemonstration({ run, position, isPlaying }: Screen): Iterable<Fault> {
  const { id } = run.scenario;
  const hasLeft = isPlaying || position.timeUs !== findPresetRun(id)!.at.timeUs;
  if (STILL_DEMONSTRATIONS.includes(id) && hasLeft)
    yield { kind: 'a demonstration plays past its point', message: id };
}

function* checkStepBar(before: Screen, after: Screen): Iterable<Fault> {
  // At a lesson's end, the caption's own action may start it again.
  if (!before.controls.includes('Next') && (after.stepIndex ?? Infinity) < (before.stepIndex ?? 0))
    yield { kind: 'the step bar moves backward', message: after.headline };
}

export function* checkPress(name: string, before: Screen, after: Screen): Iterable<Fault> {
  if (name.startsWith(SEARCH_PREFIX)) yield* checkDemonstration(after);
  if (name === SUGGESTED_ACTION || name.startsWith('Predict: ')) yield* checkStepBar(before, after);
  if (before.kind !== 'first screen' || after.kind !== 'first screen') return;
  if (name === 'Undo') yield* checkUndo(before, after);
  if (/^(Next step$|Kill |Restart )/.test(name)) yield* checkEpochs(before, after);
  if (name === 'Next step' && after.position.timeUs - before.position.timeUs > MAX_STEP_US)
    yield { kind: 'a step waits for what never happens', message: after.headline };
}
