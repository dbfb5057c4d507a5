import type { CrossCheck } from '../checks/cross-check.ts';
import type { QuorumRuleRisks } from './quorum-report.ts';

/**
 * Compares the Markov chain's loss rates with the simulated ones. A 95% interval misses one time in
 * twenty by chance, so the verdict allows twice the margin.
 */
export function crossCheckLossRates(rules: readonly Pick<QuorumRuleRisks, 'risks'>[]): CrossCheck {
  const estimates = rules.flatMap(({ risks }) => Object.values(risks));
  const bars = estimates.flatMap(({ perYear, simulated }) =>
    simulated
      ? { error: Math.abs(perYear - simulated.value), margin: simulated.high - simulated.value }
      : [],
  );
  if (bars.length === 0)
    return { verdict: 'none', says: 'The simulation has too few samples to compare.' };
  const countWithin = (margins: number): number =>
    bars.filter(({ error, margin }) => error <= margins * margin).length;
  return {
    verdict: countWithin(2) === bars.length ? 'agrees' : 'differs',
    says: `Of the ${bars.length} rates with enough simulated samples, a Markov chain puts ${countWithin(1)} within the error bars and ${countWithin(2)} within twice the error bars. Both methods use the same definition of a loss and the same scaling from one protection group to a fleet.`,
  };
}
