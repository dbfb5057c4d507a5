import { COMPARED_RULES, type RuleId } from '../rules/rule.ts';
import { type Outlook, outlookUnder } from './exact.ts';
import type { Failures } from './failures.ts';
import { byLoss, type Loss } from './group.ts';
import { type Interval, intervalsUnder } from './interval.ts';
import type { Samples } from './quorum-experiment.ts';

/** What a rule risks, computed, and simulated as far as that has come. */
export interface RuleRisks {
  readonly rule: RuleId;
  readonly risks: Readonly<Record<Loss, Outlook & { readonly simulated: Interval | null }>>;
}

/** What every rule risks in a fleet of so many groups. */
export function quorumReport(
  failures: Failures,
  groups: number,
  samples: Samples,
): readonly RuleRisks[] {
  return COMPARED_RULES.map(({ id }) => {
    const outlook = outlookUnder(id, failures, groups);
    const simulated = intervalsUnder(id, samples, failures, groups);
    return {
      rule: id,
      risks: byLoss((loss) => ({ ...outlook[loss], simulated: simulated[loss] })),
    };
  });
}
