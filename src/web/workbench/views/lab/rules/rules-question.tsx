import { type ReactNode, useState } from 'react';
import { availabilityDiffersSignificantly } from '../../../../../analysis/experiments/rules/figures.ts';
import type { ResultsByRule } from '../../../../../analysis/experiments/rules/rules-experiment.ts';
import {
  MAX_RUNS,
  type RulesExperimentSetup,
  runConditionsFor,
} from '../../../../../analysis/experiments/rules/rules-settings.ts';
import type { ExperimentState } from '../../../../../analysis/experiments/study.ts';
import { formatShortDuration } from '../../../../../graphics/scene/drawing/amount-words.ts';
import {
  chooseDurationMetric,
  type DurationMetric,
} from '../../../../../graphics/scene/experiments/icicles.ts';
import {
  buildRuleComparisonPicture,
  type DurationBarHitTarget,
  type RuleComparisonPicture,
} from '../../../../../graphics/scene/experiments/rules-picture.ts';
import { summarizeRuleComparison } from '../../../../../graphics/scene/experiments/rules-words.ts';
import { formatCount } from '../../../../../text/format.ts';
import { ViewPicture } from '../../frame/view-picture.tsx';
import { ChoiceField } from '../choice.tsx';
import styles from '../lab.module.css';
import { nextChartTargetForKey } from '../next-spot.ts';
import { ExperimentLayout, studied } from '../question.tsx';
import { useExportableRows } from '../use-answer.ts';
import { useExperimentSettings } from '../use-asked.ts';
import { RulesForm } from './rules-form.tsx';
import { rulesRows } from './rules-rows.ts';
import { type UsedRules, useAutoStartExperiment, useRules } from './use-rules.ts';
import { useRulesCheck } from './use-rules-check.ts';

const KEYS: Readonly<Record<DurationMetric, string>> = {
  standstills: 'Each spike shows how long writes were unavailable in one run.',
  waits: 'Each spike is one percentile of commit latency.',
};
const HANGINGS = ['standstills', 'waits'] as const;
const SHOWN = { standstills: 'write downtime', waits: 'commit latency' } as const;

/** The same load and the same failures under several rules, on many seeds. */
export function RulesQuestion() {
  const used = useRules();
  const { rows, open, state } = used;
  const { settings, change } = useExperimentSettings('rules');
  const metric =
    HANGINGS.find((each) => each === settings.get('show')) ?? chooseDurationMetric(rows);
  const [selection, choose] = useState<{
    readonly of: unknown;
    readonly hitTarget: DurationBarHitTarget;
  } | null>(null);
  // Another question has other icicles.
  const cursor = selection && selection.of === state.setup ? selection.hitTarget : null;
  const onKey = (key: string, { hitTargets }: RuleComparisonPicture): boolean => {
    if (key === 'Enter' && cursor) open(cursor.rule, cursor.example);
    const next = nextChartTargetForKey(key, cursor?.id ?? null, hitTargets);
    if (next) choose({ of: state.setup, hitTarget: next });
    return next !== undefined || key === 'Enter';
  };
  return (
    <RulesFrame
      used={used}
      shown={
        <ChoiceField<DurationMetric>
          label="Chart"
          value={metric}
          options={HANGINGS}
          formatOption={(each) => SHOWN[each]}
          onChoose={(show) => change({ show })}
        />
      }
    >
      <div className={styles['room']}>
        <ViewPicture<RuleComparisonPicture>
          label="Compare rules: one column per quorum rule"
          hint={`${KEYS[metric]} Arrow keys move between spikes; Enter opens the run.`}
          reading={cursor?.name ?? null}
          isReady={() => rows.length > 0}
          onKey={({ key }, picture) => onKey(key, picture)}
          onPress={(hitTarget) => {
            const { rule, example } = hitTarget as DurationBarHitTarget;
            open(rule, example);
            return true;
          }}
          draw={(viewport) =>
            buildRuleComparisonPicture(rows, { metric, cursor: cursor?.id ?? null }, viewport)
          }
        />
      </div>
    </RulesFrame>
  );
}

interface RulesFrameProps {
  readonly used: UsedRules;
  /** What only the picture can be asked. */
  readonly shown?: ReactNode;
  readonly children: ReactNode;
}

/** The question, its answer so far, and what it is asked about, around a picture or a table. */
export function RulesFrame({ used, shown, children }: RulesFrameProps) {
  const { params, state, rows, run, change, begin, stop } = used;
  useAutoStartExperiment(used);
  useExportableRows(() => {
    const answer = rulesRows(rows);
    return answer && { ...answer, run: state.setup?.run ?? run };
  });
  const check = useRulesCheck(used);
  const isOfOther = state.setup !== null && state.setup.run !== run;
  // Whoever has seen as many as asked for may want to be surer.
  const runs =
    isOfOther || state.done < params.runs ? params.runs : Math.min(MAX_RUNS, 3 * params.runs);
  const more = (): void => {
    if (runs !== params.runs) change({ runs: String(runs) });
    begin(runs);
  };
  // The first runs begin by themselves, once this is on screen.
  const isAwaited = rows.length === 0 && (state.isRunning || state.setup === null);
  const unknown = isAwaited
    ? 'Running the experiment…'
    : 'The experiment was stopped before it had a result.';
  return (
    <ExperimentLayout
      question="Would another quorum do better?"
      answer={
        rows.length > 0 ? summarizeRuleComparison(rows, availabilityDiffersSignificantly) : unknown
      }
      isAwaited={isAwaited}
      {...studied({ state, startLabel: `Simulate ${formatCount(runs, 'run')}`, begin: more, stop })}
      tried={
        isOfOther
          ? 'These results are from a different run. Simulate again to update them.'
          : triedOf(state)
      }
      assumes={`Every quorum rule faces the same failures.${params.byHand ? '' : ' Only storage nodes fail. Failures and repairs are accelerated so that even short runs include them.'}`}
      check={check}
      settings={<RulesForm {...used}>{shown}</RulesForm>}
    >
      {children}
    </ExperimentLayout>
  );
}

const triedOf = ({ setup, done }: ExperimentState<RulesExperimentSetup, ResultsByRule>): string =>
  setup
    ? `Simulated: ${formatCount(done, 'run')} of ${formatShortDuration(runConditionsFor(setup).untilUs)}.`
    : '';
