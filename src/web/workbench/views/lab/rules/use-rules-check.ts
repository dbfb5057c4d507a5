import { useEffect, useMemo } from 'react';
import type { CrossCheck } from '../../../../../analysis/experiments/checks/cross-check.ts';
import {
  AVAILABILITY_ESTIMATE_EXPERIMENT,
  crossCheckAvailability,
} from '../../../../../analysis/experiments/rules/rules-check.ts';
import { useStudy } from '../../../hooks/use-study.ts';
import type { UsedRules } from './use-rules.ts';

/** The check of the answer on screen. It begins when there is one, so as not to delay it. */
export function useRulesCheck({ rows, state: { setup, result } }: UsedRules): CrossCheck | null {
  const [count, study] = useStudy(AVAILABILITY_ESTIMATE_EXPERIMENT);
  const resultSetup = rows.length > 0 ? setup : null;
  useEffect(() => {
    if (resultSetup && count.setup !== resultSetup) study.start(resultSetup);
  }, [resultSetup, count.setup, study]);
  return useMemo(() => {
    if (!resultSetup || !result) return null;
    if (count.setup === resultSetup && count.result)
      return crossCheckAvailability(resultSetup, result, count.result);
    return { verdict: 'none', says: count.error ?? 'The cross-check is still running.' };
  }, [resultSetup, result, count]);
}
