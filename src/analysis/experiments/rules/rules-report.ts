import { encodeLink } from '../../../scenario/links/link.ts';
import { type Figures, ruleFigures } from './figures.ts';
import type { RuleId } from './rule.ts';
import { type Example, type RulesResult, runUnder } from './rules-experiment.ts';
import { conditionsOf, type RulesSetup } from './rules-settings.ts';

/** A commit, and the link to the moment at which it began to wait. */
interface Found extends Example {
  readonly link: string;
}

/** What was found out about one rule. */
interface RuleReport extends Figures {
  readonly rule: RuleId;
  readonly worst: Found | null;
}

/** The experiment in figures, for programs. */
export function rulesReport(setup: RulesSetup, result: RulesResult): readonly RuleReport[] {
  const conditions = conditionsOf(setup);
  return setup.asked.rules.flatMap((rule): RuleReport[] => {
    const ruleResult = result[rule];
    const figures = ruleResult && ruleFigures(ruleResult, conditions.untilUs);
    if (!ruleResult || !figures) return [];
    const found = (worst: Example): Found => {
      const run = runUnder(conditions, rule, worst.seed);
      const at = { timeUs: worst.queuedUs, n: 0 };
      return { ...worst, link: encodeLink({ run, at, play: false, title: '', ui: {} }) };
    };
    return [{ rule, ...figures, worst: ruleResult.worst && found(ruleResult.worst) }];
  });
}
