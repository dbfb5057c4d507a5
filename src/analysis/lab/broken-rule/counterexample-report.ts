import type { CrossCheck } from '../checks/cross-check.ts';
import type { Counterexample } from './counterexample.ts';
import { describeViolationImpact } from './impact.ts';

export const BROKEN_RULE_CROSS_CHECK: CrossCheck = {
  verdict: 'none',
  says: 'This experiment produces a run, not a number, so there is no calculation to compare it with. The invariant checker verifies the same actions twice: with the rule broken, and with it in place.',
};

/** Converts a counterexample to plain data for export to files and other programs. */
export const buildCounterexampleReport = ({ broken, violation, lines, link }: Counterexample) => ({
  harm: describeViolationImpact(violation.invariant, violation.title),
  invariant: violation.invariant,
  acts: broken.interventions.length,
  story: lines.map(({ at, side, says }) => ({ atUs: at.timeUs, run: side, says })),
  link,
});
