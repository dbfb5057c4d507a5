import type { CrossCheck } from '../checks/cross-check.ts';
import type { RuleRisks } from './quorum-report.ts';

/** An error bar misses one time in twenty by chance, and one of twice its length hardly ever. */
export function quorumCheck(rules: readonly Pick<RuleRisks, 'risks'>[]): CrossCheck {
  const figures = rules.flatMap(({ risks }) => Object.values(risks));
  const bars = figures.flatMap(({ perYear, simulated }) =>
    simulated
      ? { off: Math.abs(perYear - simulated.value), half: simulated.high - simulated.value }
      : [],
  );
  if (bars.length === 0)
    return { verdict: 'none', says: 'The simulation has too few samples to compare.' };
  const within = (lengths: number): number =>
    bars.filter(({ off, half }) => off <= lengths * half).length;
  return {
    verdict: within(2) === bars.length ? 'agrees' : 'differs',
    says: `Of the ${bars.length} rates with enough simulated samples, a Markov chain puts ${within(1)} within the error bars and ${within(2)} within twice the error bars. Both methods use the same definition of a loss and the same scaling from one protection group to a fleet.`,
  };
}
