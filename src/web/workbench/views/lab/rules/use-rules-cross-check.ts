import { useEffect, useMemo } from 'react';
import type { CrossCheck } from '../../../../../analysis/lab/checks/cross-check.ts';
import {
  AVAILABILITY_ESTIMATE_EXPERIMENT,
  crossCheckAvailability,
} from '../../../../../analysis/lab/rules/rules-check.ts';
import { useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import type { RulesExperimentState } from './use-rules-experiment.ts';

/**
 * Returns the cross-check of the current results. It starts only after the first results arrive, so
 * that it does not delay them.
 */
export function useRulesCrossCheck({
  rows,
  state: { setup, result },
}: RulesExperimentState): CrossCheck | null {
  const [checkState, runner] = useExperimentRunner(AVAILABILITY_ESTIMATE_EXPERIMENT);
  const resultSetup = rows.length > 0 ? setup : null;
  useEffect(() => {
    if (resultSetup && checkState.setup !== resultSetup) runner.start(resultSetup);
  }, [resultSetup, checkState.setup, runner]);
  return useMemo(() => {
    if (!resultSetup || !result) return null;
    if (checkState.setup === resultSetup && checkState.result)
      return crossCheckAvailability(resultSetup, result, checkState.result);
    return { verdict: 'none', says: checkState.error ?? 'The cross-check is still running.' };
  }, [resultSetup, result, checkState]);
}
