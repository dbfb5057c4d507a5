import type { Counterexample } from '../../../../../analysis/lab/broken-rule/counterexample.ts';
import type {
  BrokenRuleSetup,
  ViolationSearchResult,
} from '../../../../../analysis/lab/broken-rule/find-violations.ts';
import { describeViolationImpact } from '../../../../../analysis/lab/broken-rule/impact.ts';
import type { ExperimentState } from '../../../../../analysis/lab/experiment-runner.ts';
import { formatCount, formatNumber } from '../../../../../text/format.ts';

/** Describes the counterexample's impact and the number of actions needed to cause it. */
export function describeCounterexample({ broken, violation }: Counterexample): string {
  const actionCount = broken.interventions.length;
  const causeText =
    actionCount === 0
      ? 'Normal load is enough to cause it.'
      : `It takes ${formatCount(actionCount, 'action')}.`;
  return `${describeViolationImpact(violation.invariant, violation.title)} ${causeText}`;
}

/** Describes how many runs and events were searched, and how quickly. */
export function describeSearchEffort({
  result,
  elapsedMs,
}: ExperimentState<BrokenRuleSetup, ViolationSearchResult>): string {
  if (result === null) return '';
  const { seeds, events } = result;
  const eventsPerSecond = Math.round((events * 1_000) / Math.max(1, elapsedMs) / 100) * 100;
  return `${formatCount(seeds, 'run')} searched in ${(elapsedMs / 1_000).toFixed(1)} s (${formatCount(events, 'event')}, ${formatNumber(eventsPerSecond)} per second).`;
}
