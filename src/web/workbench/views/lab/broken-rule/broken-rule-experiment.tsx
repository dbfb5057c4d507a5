/**
 * The "Break a rule" experiment, which shows why a protocol rule is needed. It enables one
 * `ProtocolMutation` (a deliberate bug), searches seeds for a run that violates an invariant, and
 * shrinks that run to the fewest actions. The resulting `Counterexample` pairs the failing run with
 * the same actions under the correct protocol. `use-broken-rule-experiment.ts` drives the search,
 * and the chart, table and step list present its result.
 */
import { useEffect } from 'react';
import { BROKEN_RULE_CROSS_CHECK } from '../../../../../analysis/lab/broken-rule/counterexample-report.ts';
import { MUTATIONS_BY_IMPACT } from '../../../../../analysis/lab/broken-rule/impact.ts';
import type { ViewAction } from '../../../../../app/store/ui-state.ts';
import {
  buildCounterexamplePicture,
  type StepHitTarget,
} from '../../../../../graphics/scene/lab/counterexample-picture.ts';
import { PROTOCOL_MUTATIONS } from '../../../../../sim/aurora/settings/mutation-list.ts';
import { Button } from '../../../../kit/button.tsx';
import { usePage } from '../../../../kit/hooks/page.ts';
import { ButtonGroup, CollapsibleSection, SettingRow } from '../../frame/panel.tsx';
import { ExperimentChart } from '../experiment-chart.tsx';
import type { ExperimentProps } from '../experiment-layout.tsx';
import { ExperimentLayout } from '../experiment-layout.tsx';
import { describeCounterexample, describeSearchEffort } from './broken-rule-text.ts';
import { CounterexampleSteps, CounterexampleTable } from './counterexample-steps.tsx';
import type { BrokenRuleState } from './use-broken-rule-experiment.ts';
import { useBrokenRuleExperiment } from './use-broken-rule-experiment.ts';

/** Shows the minimized failing run next to a run of the same actions with the rule in place. */
export function BrokenRuleExperiment({ isTable }: ExperimentProps) {
  const { links } = usePage();
  const experiment = useBrokenRuleExperiment();
  const { rule, isCurrentRule, search, minimization, counterexample } = experiment;
  const Results = isTable ? CounterexampleTable : CounterexampleChart;
  const { completedCount, totalCount } = minimization;
  const stall = isCurrentRule ? search.result?.stall : undefined;
  // Start the search automatically, like the other experiments.
  useEffect(() => {
    if (!isCurrentRule) experiment.start(rule);
  });
  return (
    <ExperimentLayout
      question={`${rule.title}. ${rule.says}`}
      answer={
        counterexample ? describeCounterexample(counterexample) : searchStatusText(experiment)
      }
      action={primaryAction(experiment)}
      progress={
        isCurrentRule && minimization.isRunning ? (
          <progress
            aria-label="Minimizing the failing run"
            value={completedCount}
            max={totalCount}
          />
        ) : null
      }
      problem={
        search.error ?? minimization.error ?? (stall ? `A run was skipped: ${stall.message}` : null)
      }
      stall={stall}
      sampleText={isCurrentRule ? describeSearchEffort(search) : ''}
      check={counterexample && BROKEN_RULE_CROSS_CHECK}
      settings={
        <>
          <BrokenRuleSelect {...experiment} />
          {counterexample ? (
            <>
              <ButtonGroup name="Failing run">
                <Button onClick={() => void links.copyFragment(counterexample.link)}>
                  Copy link
                </Button>
              </ButtonGroup>
              <CollapsibleSection name="Step by step">
                <CounterexampleSteps {...experiment} />
              </CollapsibleSection>
            </>
          ) : null}
        </>
      }
    >
      <Results {...experiment} />
    </ExperimentLayout>
  );
}

const CounterexampleChart = ({ counterexample, open }: BrokenRuleState) =>
  counterexample && (
    <ExperimentChart<StepHitTarget>
      label="The same actions with the rule broken and in place"
      hint="Arrow keys move between steps; Enter opens the run at that step."
      draw={(cursor, viewport) => buildCounterexamplePicture(counterexample, cursor, viewport)}
      open={({ run, step }) => open(run, step.at)}
    />
  );

function searchStatusText({ isCurrentRule, search, minimization }: BrokenRuleState): string {
  if (!isCurrentRule || search.isRunning)
    return 'Searching for a run that fails without this rule.';
  if (minimization.isRunning) return 'Found a failing run. Reducing it to the fewest actions.';
  if (search.result === null) return 'What would go wrong without this rule?';
  if (search.result.failed.length > 0)
    return 'A run failed, but the search was stopped before it was minimized.';
  return 'No run has failed so far.';
}

function primaryAction(experiment: BrokenRuleState): ViewAction {
  const { rule, isCurrentRule, search, minimization, counterexample, start, stop } = experiment;
  if (isCurrentRule && (search.isRunning || minimization.isRunning))
    return { label: 'Stop', run: stop };
  if (counterexample) return { label: 'Play the failure', run: experiment.play };
  return { label: 'Break the rule', run: () => start(rule) };
}

/** Selecting a rule starts the search for it. */
function BrokenRuleSelect({ rule, start }: BrokenRuleState) {
  const choose = (id: string): void => {
    const selected = PROTOCOL_MUTATIONS.find((each) => each.id === id);
    if (selected) start(selected);
  };
  return (
    <SettingRow name="Rule">
      <select value={rule.id} onChange={({ target }) => choose(target.value)}>
        {MUTATIONS_BY_IMPACT.map(({ title, rules }) => (
          <optgroup key={title} label={title}>
            {rules.map(({ id, title: name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </SettingRow>
  );
}
