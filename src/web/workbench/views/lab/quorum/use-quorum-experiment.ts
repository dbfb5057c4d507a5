import { useEffect, useMemo } from 'react';
import { minNodeFailuresForLoss } from '../../../../../analysis/lab/quorum/group-model.ts';
import { QUORUM_EXPERIMENT } from '../../../../../analysis/lab/quorum/quorum-experiment.ts';
import { buildQuorumReport } from '../../../../../analysis/lab/quorum/quorum-report.ts';
import {
  failureTimesFromParams,
  parseQuorumParams,
} from '../../../../../analysis/lab/quorum/quorum-settings.ts';
import { findQuorumRule, slotsForRule } from '../../../../../analysis/lab/rules/quorum-rule.ts';
import { deepEqual } from '../../../../../base/json-values.ts';
import type { RuleRiskRow } from '../../../../../graphics/scene/lab/quorum-text.ts';
import { useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { useExperimentSettings } from '../use-experiment-settings.ts';

/** How long the sliders must be idle before the simulation starts. */
const DEBOUNCE_MS = 400;

export type QuorumExperimentState = ReturnType<typeof useQuorumExperiment>;

/** Each rule's calculated loss rates are available at once, and the simulated rates follow. */
export function useQuorumExperiment() {
  const { settings, update } = useExperimentSettings('quorum');
  const [state, runner] = useExperimentRunner(QUORUM_EXPERIMENT);
  const params = parseQuorumParams(settings);
  const { node, zone, down, repair } = params;
  const groups = Number(params.groups);
  const failures = useMemo(
    () => failureTimesFromParams({ node, zone, down, repair }),
    [node, zone, down, repair],
  );
  const isCurrent = deepEqual(state.setup, failures);
  useEffect(() => {
    if (isCurrent) return;
    const timer = setTimeout(() => runner.start(failures), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [isCurrent, runner, failures]);
  const samples = isCurrent ? state.result : null;
  const rows = useMemo(
    () =>
      buildQuorumReport(failures, groups, samples ?? []).map(
        ({ rule, risks }): RuleRiskRow => ({
          id: rule,
          name: findQuorumRule(rule)?.name ?? rule,
          slots: slotsForRule(rule),
          risks,
          nodesBeyondZone: minNodeFailuresForLoss(rule, 'reads', 1),
        }),
      ),
    [samples, failures, groups],
  );
  return { params, rows, state, settings, update };
}
