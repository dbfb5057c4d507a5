import { QUORUM_RULES, type QuorumRuleId } from '../rules/quorum-rule.ts';
import { type ConfidenceInterval, lossRateConfidenceIntervals } from './confidence-interval.ts';
import { calculateLossRisks, type LossRisk } from './exact.ts';
import type { MeanFailureTimes } from './failure-rates.ts';
import { type LossKind, mapLossKinds } from './group-model.ts';
import type { QuorumSamples } from './quorum-experiment.ts';

/** The calculated values, with the simulated estimates that are available so far. */
export interface QuorumRuleRisks {
  readonly rule: QuorumRuleId;
  readonly risks: Readonly<
    Record<LossKind, LossRisk & { readonly simulated: ConfidenceInterval | null }>
  >;
}

export function buildQuorumReport(
  failures: MeanFailureTimes,
  groups: number,
  samples: QuorumSamples,
): readonly QuorumRuleRisks[] {
  return QUORUM_RULES.map(({ id }) => {
    const calculated = calculateLossRisks(id, failures, groups);
    const simulated = lossRateConfidenceIntervals(id, samples, failures, groups);
    return {
      rule: id,
      risks: mapLossKinds((loss) => ({ ...calculated[loss], simulated: simulated[loss] })),
    };
  });
}
