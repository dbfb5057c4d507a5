import type { Counterexample } from '../../../../../analysis/experiments/broken/broken-story.ts';
import type {
  BrokenRuleSetup,
  ViolationSearchResult,
} from '../../../../../analysis/experiments/broken/find-broken.ts';
import { describeViolationImpact } from '../../../../../analysis/experiments/broken/harm.ts';
import type { ExperimentState } from '../../../../../analysis/experiments/study.ts';
import { formatCount, formatNumber } from '../../../../../text/format.ts';

/** What went wrong, and what it takes. */
export function describeCounterexample({
  broken,
  violation: { invariant, title },
}: Counterexample): string {
  const acts = broken.interventions.length;
  const takes =
    acts === 0 ? 'Normal load is enough to cause it.' : `It takes ${formatCount(acts, 'action')}.`;
  return `${describeViolationImpact(invariant, title)} ${takes}`;
}

/** How much was tried, and how fast. */
export function triedText({
  result,
  elapsedMs,
}: ExperimentState<BrokenRuleSetup, ViolationSearchResult>): string {
  if (result === null) return '';
  const { seeds, events } = result;
  const pace = Math.round((events * 1_000) / Math.max(1, elapsedMs) / 100) * 100;
  return `${formatCount(seeds, 'run')} searched in ${(elapsedMs / 1_000).toFixed(1)} s (${formatCount(events, 'event')}, ${formatNumber(pace)} per second).`;
}
