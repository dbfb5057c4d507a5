import type {
  Counterexample,
  CounterexampleStep,
} from '../../../../../analysis/lab/broken-rule/counterexample.ts';
import {
  type BrokenRuleSetup,
  FIND_VIOLATIONS_EXPERIMENT,
  type ViolationSearchResult,
} from '../../../../../analysis/lab/broken-rule/find-violations.ts';
import { mutationFromSettings } from '../../../../../analysis/lab/broken-rule/mutation-setting.ts';
import {
  SHRINK_FAILURES_EXPERIMENT,
  type ShrinkFailuresSetup,
} from '../../../../../analysis/lab/broken-rule/shrink-failures.ts';
import type { ExperimentState } from '../../../../../analysis/lab/experiment-runner.ts';
import { playToViolation } from '../../../../../app/lab/play-to-violation.ts';
import type { ProtocolMutation } from '../../../../../sim/aurora/settings/mutation-list.ts';
import { type Position, START_POSITION } from '../../../../../sim/engine/time.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { onExperimentEnd, useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useRunOpener } from '../use-run-opener.ts';
import { describeCounterexample } from './broken-rule-text.ts';

export interface BrokenRuleState {
  /** The selected rule to break. */
  readonly rule: ProtocolMutation;
  readonly search: ExperimentState<BrokenRuleSetup, ViolationSearchResult>;
  readonly minimization: ExperimentState<ShrinkFailuresSetup, Counterexample | null>;
  /** The minimized failing run for this rule, or null if none has been found. */
  readonly counterexample: Counterexample | null;
  /** Starts searching for a run that fails with the given rule broken. */
  start(rule: ProtocolMutation): void;
  stop(): void;
  /** Plays the failing run from its first action to the invariant violation. */
  play(): void;
  /** Opens the run with the rule broken (`'broken'`) or in place (`'whole'`) at the given step. */
  open(run: 'broken' | 'whole', line: CounterexampleStep): void;
}

/** Runs the search for a counterexample and then minimizes it. */
export function useBrokenRuleExperiment(): BrokenRuleState {
  const { player, announce } = usePage().app;
  const runOpener = useRunOpener();
  const { settings, update } = useExperimentSettings('broken');
  const [minimization, minimizer] = useExperimentRunner(SHRINK_FAILURES_EXPERIMENT, (runner) =>
    onExperimentEnd(runner, ({ result }) => result && announce(describeCounterexample(result))),
  );
  const [search, searcher] = useExperimentRunner(FIND_VIOLATIONS_EXPERIMENT, (runner) =>
    onExperimentEnd(runner, ({ setup, result }) => {
      const isFound =
        result !== null &&
        result.failed.length > 0 &&
        FIND_VIOLATIONS_EXPERIMENT.canStopEarly?.(result);
      if (setup && isFound) minimizer.start({ ...setup, seeds: result.failed });
    }),
  );
  const rule = mutationFromSettings(settings);
  const counterexample = search.setup?.rule === rule.id ? minimization.result : null;
  const open = (run: 'broken' | 'whole', at: Position): void => {
    if (counterexample === null) return;
    const toastText =
      run === 'broken' ? `Rule broken: ${rule.title}.` : 'The same actions with the rule in place.';
    runOpener.open(counterexample[run], at, { tab: 'cluster', toastText });
  };
  return {
    rule,
    search,
    minimization,
    counterexample,
    start: ({ id }) => {
      update({ rule: id });
      minimizer.reset();
      searcher.start({ rule: id, engine: player.run().scenario.config.engine });
    },
    stop: () => {
      minimizer.stop();
      searcher.stop();
    },
    play: () => {
      if (counterexample === null) return;
      const from = counterexample.broken.interventions[0]?.at ?? START_POSITION;
      open('broken', from);
      playToViolation(player, from, counterexample);
    },
    open: (run, { at }) => open(run, at),
  };
}
