/**
 * The "Compare rules" experiment, which runs the same load and failures under several quorum rules
 * over many seeds. The failures are either random or taken from the current run.
 * `use-rules-experiment.ts` runs the experiment and builds one `QuorumRuleOutcomeRow` per rule for the
 * chart, the table and the export. `use-rules-cross-check.ts` checks the results against a separate
 * availability estimate.
 */
import { type ReactNode, useState } from 'react';
import type { ExperimentState } from '../../../../../analysis/experiments/experiment-runner.ts';
import { availabilityDiffersSignificantly } from '../../../../../analysis/experiments/rules/rule-statistics.ts';
import type { ResultsByRule } from '../../../../../analysis/experiments/rules/rules-experiment.ts';
import {
  MAX_RUNS,
  type RulesExperimentSetup,
  runConditionsFor,
} from '../../../../../analysis/experiments/rules/rules-settings.ts';
import { formatShortDuration } from '../../../../../graphics/scene/drawing/quantity-text.ts';
import {
  chooseDurationMetric,
  type DurationMetric,
} from '../../../../../graphics/scene/experiments/duration-bars.ts';
import {
  buildRuleComparisonPicture,
  type DurationBarHitTarget,
  type RuleComparisonPicture,
} from '../../../../../graphics/scene/experiments/rules-picture.ts';
import { summarizeRuleComparison } from '../../../../../graphics/scene/experiments/rules-text.ts';
import { formatCount } from '../../../../../text/format.ts';
import { ViewCanvas } from '../../frame/view-canvas.tsx';
import { ExperimentLayout, experimentStatusProps } from '../experiment-layout.tsx';
import { nextChartTargetForKey } from '../keyboard-navigation.ts';
import styles from '../lab.module.css';
import { SelectField } from '../select-field.tsx';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useExportableRows } from '../use-export.ts';
import { RulesSettingsForm } from './rules-form.tsx';
import { rulesExportRows } from './rules-rows.ts';
import { useRulesCrossCheck } from './use-rules-cross-check.ts';
import {
  type RulesExperimentState,
  useAutoStartExperiment,
  useRulesExperiment,
} from './use-rules-experiment.ts';

const METRIC_HINTS: Readonly<Record<DurationMetric, string>> = {
  standstills: 'Each spike shows how long writes were unavailable in one run.',
  waits: 'Each spike is one percentile of commit latency.',
};
const CHART_METRICS = ['standstills', 'waits'] as const;
const METRIC_LABELS = { standstills: 'write downtime', waits: 'commit latency' } as const;

/** Plots write downtime or commit latency, with one column per quorum rule. */
export function QuorumRulesChart() {
  const experiment = useRulesExperiment();
  const { rows, open, state } = experiment;
  const { settings, update } = useExperimentSettings('rules');
  const metric =
    CHART_METRICS.find((each) => each === settings.get('show')) ?? chooseDurationMetric(rows);
  const [selection, setSelection] = useState<{
    readonly owner: unknown;
    readonly hitTarget: DurationBarHitTarget;
  } | null>(null);
  // A selection is valid only for the experiment setup in which it was made.
  const cursor = selection && selection.owner === state.setup ? selection.hitTarget : null;
  const onKey = (key: string, { hitTargets }: RuleComparisonPicture): boolean => {
    if (key === 'Enter' && cursor) open(cursor.rule, cursor.example);
    const next = nextChartTargetForKey(key, cursor?.id ?? null, hitTargets);
    if (next) setSelection({ owner: state.setup, hitTarget: next });
    return next !== undefined || key === 'Enter';
  };
  return (
    <RulesExperimentLayout
      experiment={experiment}
      chartSettings={
        <SelectField<DurationMetric>
          label="Chart"
          value={metric}
          options={CHART_METRICS}
          formatOption={(each) => METRIC_LABELS[each]}
          onChange={(show) => update({ show })}
        />
      }
    >
      <div className={styles['chart']}>
        <ViewCanvas<RuleComparisonPicture>
          label="Compare rules: one column per quorum rule"
          hint={`${METRIC_HINTS[metric]} Arrow keys move between spikes; Enter opens the run.`}
          readout={cursor?.name ?? null}
          isReady={() => rows.length > 0}
          onKey={({ key }, picture) => onKey(key, picture)}
          onClick={(hitTarget) => {
            const { rule, example } = hitTarget as DurationBarHitTarget;
            open(rule, example);
            return true;
          }}
          draw={(viewport) =>
            buildRuleComparisonPicture(rows, { metric, cursor: cursor?.id ?? null }, viewport)
          }
        />
      </div>
    </RulesExperimentLayout>
  );
}

interface RulesExperimentLayoutProps {
  readonly experiment: RulesExperimentState;
  /** Settings that apply only to the chart. */
  readonly chartSettings?: ReactNode;
  readonly children: ReactNode;
}

/**
 * The layout shared by the chart and the table: the question, the answer so far and the settings.
 */
export function RulesExperimentLayout({
  experiment,
  chartSettings,
  children,
}: RulesExperimentLayoutProps) {
  const { params, state, rows, run, update, start, stop } = experiment;
  useAutoStartExperiment(experiment);
  useExportableRows(() => {
    const answer = rulesExportRows(rows);
    return answer && { ...answer, run: state.setup?.run ?? run };
  });
  const check = useRulesCrossCheck(experiment);
  const isStale = state.setup !== null && state.setup.run !== run;
  // Once the requested runs have finished, offer three times as many for more confidence.
  const runs =
    isStale || state.completedCount < params.runs
      ? params.runs
      : Math.min(MAX_RUNS, 3 * params.runs);
  const runMore = (): void => {
    if (runs !== params.runs) update({ runs: String(runs) });
    start(runs);
  };
  // The first runs start automatically after mount, so a null setup also counts as pending.
  const isPending = rows.length === 0 && (state.isRunning || state.setup === null);
  const placeholderText = isPending
    ? 'Running the experiment…'
    : 'The experiment was stopped before it had a result.';
  return (
    <ExperimentLayout
      question="Would another quorum do better?"
      answer={
        rows.length > 0
          ? summarizeRuleComparison(rows, availabilityDiffersSignificantly)
          : placeholderText
      }
      isPending={isPending}
      {...experimentStatusProps({
        state,
        startLabel: `Simulate ${formatCount(runs, 'run')}`,
        start: runMore,
        stop,
      })}
      sampleText={
        isStale
          ? 'These results are from a different run. Simulate again to update them.'
          : describeSampleSize(state)
      }
      assumptions={`Every quorum rule faces the same failures.${params.byHand ? '' : ' Only storage nodes fail. Failures and repairs are accelerated so that even short runs include them.'}`}
      check={check}
      settings={<RulesSettingsForm {...experiment}>{chartSettings}</RulesSettingsForm>}
    >
      {children}
    </ExperimentLayout>
  );
}

const describeSampleSize = ({
  setup,
  completedCount,
}: ExperimentState<RulesExperimentSetup, ResultsByRule>): string =>
  setup
    ? `Simulated: ${formatCount(completedCount, 'run')} of ${formatShortDuration(runConditionsFor(setup).untilUs)}.`
    : '';
