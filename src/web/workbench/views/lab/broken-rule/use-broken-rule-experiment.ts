import { FIND_VIOLATIONS_EXPERIMENT } from '../../../../../analysis/lab/broken-rule/find-violations.ts';
import { mutationFromSettings } from '../../../../../analysis/lab/broken-rule/mutation-setting.ts';
import { SHRINK_FAILURES_EXPERIMENT } from '../../../../../analysis/lab/broken-rule/shrink-failures.ts';
import { playToViolation } from '../../../../../app/lab/play-to-violation.ts';
import type { ProtocolMutation } from '../../../../../sim/aurora/settings/mutation-list.ts';
import { type Position, START_POSITION } from '../../../../../sim/engine/time.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { onExperimentEnd, useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useRunOpener } from '../use-run-opener.ts';
import { describeCounterexample } from './broken-rule-text.ts';

export type BrokenRuleState = ReturnType<typeof useBrokenRuleExperiment>;

/** Runs the search for a counterexample and then minimizes it. */
export function useBrokenRuleExperiment() {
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
  const isCurrentRule = search.setup?.rule === rule.id;
  const counterexample = isCurrentRule ? minimization.result : null;
  /** Opens the run with the rule broken, or `whole` with the rule in place. */
  const open = (run: 'broken' | 'whole', at: Position): void => {
    if (counterexample === null) return;
    const toastText =
      run === 'broken' ? `Rule broken: ${rule.title}.` : 'The same actions with the rule in place.';
    runOpener.open(counterexample[run], at, 'cluster', toastText);
  };
  return {
    rule,
    isCurrentRule,
    search,
    minimization,
    counterexample,
    open,
    start: ({ id }: ProtocolMutation) => {
      update({ rule: id });
      minimizer.reset();
      searcher.start({ rule: id, engine: player.run().scenario.config.engine });
    },
    stop: () => {
      minimizer.stop();
      searcher.stop();
    },
    /** Plays the failing run from its first action to the invariant violation. */
    play: () => {
      if (counterexample === null) return;
      const from = counterexample.broken.interventions[0]?.at ?? START_POSITION;
      open('broken', from);
      playToViolation(player, from, counterexample);
    },
  };
}
