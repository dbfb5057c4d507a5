import { useEffect, useMemo } from 'react';
import type { CrossCheck } from '../../../../../analysis/lab/checks/cross-check.ts';
import {
  AVAILABILITY_ESTIMATE_EXPERIMENT,
  crossCheckAvailability,
} from '../../../../../analysis/lab/rules/rules-check.ts';
import {
  MAX_RUNS,
  NUMERIC_SETTING_RANGES,
  runConditionsFor,
} from '../../../../../analysis/lab/rules/rules-settings.ts';
import {
  chooseDurationMetric,
  type DurationMetric,
} from '../../../../../graphics/scene/lab/duration-bars.ts';
import {
  buildRuleComparisonPicture,
  type DurationBarHitTarget,
} from '../../../../../graphics/scene/lab/rules-picture.ts';
import { formatCount } from '../../../../../text/format.ts';
import { formatShortDuration } from '../../../../../text/time.ts';
import { useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { ExperimentChart } from '../experiment-chart.tsx';
import type { ExperimentProps } from '../experiment-layout.tsx';
import { ExperimentLayout, experimentStatusProps } from '../experiment-layout.tsx';
import { SelectField } from '../select-field.tsx';
import { useExportProvider } from '../use-export.ts';
import { QuorumRulesTable, rulesExportRows } from './quorum-rules-table.tsx';
import { RulesSettingsForm } from './rules-form.tsx';
import { judgeRules } from './rules-verdict.ts';
import {
  RANDOM_FAILURES,
  type RulesExperimentState,
  useRulesExperiment,
} from './use-rules-experiment.ts';

const METRIC_HINTS: Readonly<Record<DurationMetric, string>> = {
  standstills: 'Each bar shows how long writes were unavailable in one run.',
  waits: 'Each bar is one percentile of commit latency.',
};
const CHART_METRICS = ['standstills', 'waits'] as const;
const METRIC_LABELS = { standstills: 'write downtime', waits: 'commit latency' } as const;

/** Random failures start on the chart of outages, so that the axes do not switch at the first one. */
const defaultMetric = ({ rows, columns, params }: RulesExperimentState): DurationMetric =>
  rows.length === 0 && !params.byHand ? 'standstills' : chooseDurationMetric(columns);

/** Returns the main button's label and action. More runs cannot break a tie, unless some lose commits. */
function nextStep(
  { params, state, rows, update, start }: RulesExperimentState,
  isStale: boolean,
  isTie = false,
) {
  if (isTie && !isStale && rows.every(({ stats }) => stats.lossyRuns === 0))
    return { startLabel: 'Use random failures', start: () => update(RANDOM_FAILURES) };
  // Once the requested runs have finished, offer at least three times as many for more confidence.
  const [, defaultRuns] = NUMERIC_SETTING_RANGES.runs;
  const runs =
    isStale || state.completedCount < params.runs
      ? params.runs
      : Math.min(MAX_RUNS, Math.max(defaultRuns, 3 * params.runs));
  const runMore = (): void => {
    update({ runs: String(runs) });
    start(runs);
  };
  return { startLabel: `Simulate ${formatCount(runs, 'run')}`, start: runMore };
}

export function QuorumRulesExperiment({ isTable }: ExperimentProps) {
  const experiment = useRulesExperiment();
  const { params, state, rows, run, settings, update, stop, open } = experiment;
  const { answer, isUndecidable, columns, caveats } = judgeRules(experiment);
  const metric =
    CHART_METRICS.find((each) => each === settings.get('show')) ??
    defaultMetric({ ...experiment, columns });
  useExportProvider('answer', () => {
    const table = rulesExportRows(rows, caveats);
    return table && { ...table, run: state.setup?.run ?? run };
  });
  const check = useRulesCrossCheck(experiment);
  const finishedRuns = state.completedCount;
  const isStale = state.setup !== null && state.setup.run !== run;
  // The first runs start automatically after mount, so a null setup also counts as pending.
  const isPending = rows.length === 0 && (state.isRunning || state.setup === null);
  return (
    <ExperimentLayout
      question="Would another quorum do better?"
      answer={answer}
      isPending={isPending}
      {...experimentStatusProps({ state, ...nextStep(experiment, isStale, isUndecidable), stop })}
      sampleText={
        isStale
          ? 'These results are from a different run. Simulate again to update them.'
          : describeSampleSize(state)
      }
      assumptions={`Every quorum rule faces the same failures.${params.byHand ? '' : ' Only storage nodes fail. Failures and repairs are accelerated so that even short runs include them.'}`}
      check={check}
      settings={
        <RulesSettingsForm {...experiment}>
          {isTable ? null : (
            <SelectField<DurationMetric>
              label="Chart"
              value={metric}
              options={CHART_METRICS}
              formatOption={(each) => METRIC_LABELS[each]}
              onChange={(show) => update({ show })}
            />
          )}
        </RulesSettingsForm>
      }
    >
      {isTable ? (
        <QuorumRulesTable rows={rows} />
      ) : (
        <ExperimentChart<DurationBarHitTarget>
          shrinks
          label="Compare rules: one column per quorum rule"
          hint={`${METRIC_HINTS[metric]} Arrow keys move between bars; Enter opens the run.`}
          isReady={rows.length > 0}
          draw={(cursor, viewport) =>
            buildRuleComparisonPicture(columns, { metric, cursor, finishedRuns }, viewport)
          }
          open={({ rule, example }) => open(rule, example)}
        />
      )}
    </ExperimentLayout>
  );
}

const describeSampleSize = ({ setup, completedCount }: RulesExperimentState['state']): string =>
  setup
    ? `Simulated: ${formatCount(completedCount, 'run')} of ${formatShortDuration(runConditionsFor(setup).untilUs)}.`
    : '';

/** The cross-check starts only after the first results arrive, so that it does not delay them. */
function useRulesCrossCheck({ rows, state }: RulesExperimentState): CrossCheck | null {
  const { setup, result } = state;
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
