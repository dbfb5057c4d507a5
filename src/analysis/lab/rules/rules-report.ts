import { encodeLink } from '../../../scenario/links/link.ts';
import type { QuorumRuleId } from './quorum-rule.ts';
import { computeRuleStatistics, type RuleStatistics } from './rule-statistics.ts';
import { createRunForRule, type ResultsByRule, type SampledCommit } from './rules-experiment.ts';
import { type RulesExperimentSetup, runConditionsFor } from './rules-settings.ts';

/** A commit with a link to the moment at which it was queued. */
interface LinkedCommit extends SampledCommit {
  readonly link: string | null;
}

/** The statistics of one rule, with its slowest commit. */
interface RuleReport extends RuleStatistics {
  readonly rule: QuorumRuleId;
  readonly worst: LinkedCommit | null;
}

/**
 * Returns the experiment's results in machine-readable form. Omits rules that have too few runs.
 */
export function buildRulesReport(
  setup: RulesExperimentSetup,
  result: ResultsByRule,
  hasLinks = true,
): readonly RuleReport[] {
  const conditions = runConditionsFor(setup);
  return setup.asked.rules.flatMap((rule): RuleReport[] => {
    const ruleResult = result[rule];
    const statistics = ruleResult && computeRuleStatistics(ruleResult, conditions.untilUs);
    if (!ruleResult || !statistics) return [];
    const withLink = (worst: SampledCommit): LinkedCommit => {
      if (!hasLinks) return { ...worst, link: null };
      const run = createRunForRule(conditions, rule, worst.seed);
      const at = { timeUs: worst.queuedUs, n: 0 };
      return { ...worst, link: encodeLink({ run, at, play: false, title: '', ui: {} }) };
    };
    return [{ rule, ...statistics, worst: ruleResult.worst && withLink(ruleResult.worst) }];
  });
}
