import { useEffect, useMemo } from 'react';
import type { Failures } from '../../../../../analysis/experiments/quorum/failures.ts';
import { enoughNodes } from '../../../../../analysis/experiments/quorum/group.ts';
import {
  QUORUM_EXPERIMENT,
  type Samples,
} from '../../../../../analysis/experiments/quorum/quorum-experiment.ts';
import { quorumReport } from '../../../../../analysis/experiments/quorum/quorum-report.ts';
import {
  failureTimesFromParams,
  type QuorumExperimentParams,
  readQuorum,
} from '../../../../../analysis/experiments/quorum/quorum-settings.ts';
import { comparedRule, slotsForRule } from '../../../../../analysis/experiments/rules/rule.ts';
import type { StudyState } from '../../../../../analysis/experiments/study.ts';
import type { RiskRow } from '../../../../../graphics/scene/experiments/quorum-words.ts';
import { useStudy } from '../../../hooks/use-study.ts';
import { useExperimentSettings } from '../use-asked.ts';

/** The simulation begins when a slider has rested for so long. */
const REST_MS = 400;

export interface UsedQuorum {
  readonly params: QuorumExperimentParams;
  readonly rows: readonly RiskRow[];
  readonly state: StudyState<Failures, Samples>;
  change(changes: Readonly<Record<string, string | null>>): void;
}

/** What every rule risks: computed at once, and simulated soon after. Picture and table show the same. */
export function useQuorum(): UsedQuorum {
  const { settings, change } = useExperimentSettings('quorum');
  const [state, study] = useStudy(QUORUM_EXPERIMENT);
  const params = readQuorum(settings);
  const { node, zone, down, repair } = params;
  const groups = Number(params.groups);
  const failures = useMemo(
    () => failureTimesFromParams({ node, zone, down, repair }),
    [node, zone, down, repair],
  );
  const isCurrent = state.setup !== null && isSame(state.setup, failures);
  useEffect(() => {
    if (isCurrent) return;
    const timer = setTimeout(() => study.begin(failures), REST_MS);
    return () => clearTimeout(timer);
  }, [isCurrent, study, failures]);
  const samples = isCurrent ? state.result : null;
  const rows = useMemo(
    () =>
      quorumReport(failures, groups, samples ?? []).map(
        ({ rule, risks }): RiskRow => ({
          id: rule,
          name: comparedRule(rule)?.name ?? rule,
          slots: slotsForRule(rule),
          risks,
          nodesBesideZone: enoughNodes(rule, 'reads', 1),
        }),
      ),
    [samples, failures, groups],
  );
  return { params, rows, state, change };
}

const isSame = (a: Failures, b: Failures): boolean => JSON.stringify(a) === JSON.stringify(b);
