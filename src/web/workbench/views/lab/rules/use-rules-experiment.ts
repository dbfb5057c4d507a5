import { useEffect, useMemo } from 'react';
import { latencyPercentileDots } from '../../../../../analysis/lab/rules/percentile-dots.ts';
import {
  findQuorumRule,
  type QuorumRuleId,
  slotsForRule,
} from '../../../../../analysis/lab/rules/quorum-rule.ts';
import { outlastsRuns } from '../../../../../analysis/lab/rules/replay-verdict.ts';
import { computeRuleStatistics } from '../../../../../analysis/lab/rules/rule-statistics.ts';
import {
  createRunForRule,
  QUORUM_RULES_EXPERIMENT,
  type ResultsByRule,
  type SampledCommit,
} from '../../../../../analysis/lab/rules/rules-experiment.ts';
import {
  parseRulesParams,
  type RulesExperimentSetup,
  runConditionsFor,
} from '../../../../../analysis/lab/rules/rules-settings.ts';
import { SAMPLE_COUNT } from '../../../../../analysis/lab/samples.ts';
import type {
  QuorumRuleOutcomeRow,
  RuleColumn,
} from '../../../../../graphics/scene/lab/duration-bars.ts';
import { useAppState, usePage, useRunSummary } from '../../../../kit/hooks/page.ts';
import { onExperimentEnd, useExperimentRunner } from '../../../hooks/use-experiment-runner.ts';
import { useExperimentSettings } from '../use-experiment-settings.ts';
import { useRunOpener } from '../use-run-opener.ts';

export type RulesExperimentState = ReturnType<typeof useRulesExperiment>;

/** The number of runs started automatically, which is enough for a first answer. */
const INITIAL_RUN_COUNT = 20;

/**
 * Start with a higher node failure rate than the default. At the default rate, the few initial runs
 * would rarely include a significant failure.
 */
export const RANDOM_FAILURES = { fails: null, after: null, node: '3000' };

/** Returns the state of the quorum rule comparison, which the chart and the table share. */
export function useRulesExperiment() {
  const { player, announce } = usePage();
  const { settings, update: merge } = useExperimentSettings('rules');
  const { isLabRunOpen, open } = useRunOpener();
  const [state, runner] = useExperimentRunner(QUORUM_RULES_EXPERIMENT, (created) =>
    onExperimentEnd(created, ({ completedCount }) => {
      if (completedCount > INITIAL_RUN_COUNT) announce('The experiment has finished.');
    }),
  );
  const params = parseRulesParams(new Map([['runs', `${INITIAL_RUN_COUNT}`], ...settings]));
  // Re-render when a different run is opened.
  useRunSummary((summary) => summary.view);
  const { setup, result } = state;
  const run = isLabRunOpen && setup ? setup.run : player.run();
  // Every rule has a column from the start, but a row only once there is enough data.
  const columns = useMemo(() => buildRuleColumns(setup, result), [setup, result]);
  const rows = useMemo(() => columns.filter(hasStatistics), [columns]);
  // Other settings are another experiment, which starts with a quick first answer.
  const update: typeof merge = (changes) =>
    merge('show' in changes ? changes : { runs: null, ...changes });
  const start = (runs: number): void => runner.start({ run, asked: { ...params, runs } });

  // New settings start the experiment, but another run does not. It has the number of runs that the
  // settings name, so that a link gives its sender's result, or else a few.
  const hasNoSettings = useAppState(({ labQuery }) => labQuery === '');
  const paramsKey = JSON.stringify(params);
  const paramsChanged = JSON.stringify(setup?.asked) !== paramsKey;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the other values change with every run and must not restart the experiment.
  useEffect(() => {
    if (setup === null && hasNoSettings) update(RANDOM_FAILURES);
    else if (paramsChanged) start(params.runs);
  }, [paramsChanged, paramsKey]);

  return {
    params,
    settings,
    state,
    rows,
    columns,
    run,
    update,
    start,
    stop: () => {
      const { completedCount: runs } = runner.state();
      if (setup === null || runs < SAMPLE_COUNT) return runner.stop();
      // The experiment ends with the runs that it has, so that its link gives this result.
      runner.start({ ...setup, asked: { ...setup.asked, runs } });
      merge({ runs: String(runs) });
    },
    /** Opens the sampled run for a rule at the time that the example commit started waiting. */
    open(rule: string, { seed, queuedUs }: Pick<SampledCommit, 'seed' | 'queuedUs'>): void {
      if (setup === null) return;
      const tab = rule === 'mysql' ? 'compare' : 'cluster';
      const toastText = `Opened seed ${seed} with ${findQuorumRule(rule)?.name ?? rule}.`;
      const sampled = createRunForRule(runConditionsFor(setup), rule as QuorumRuleId, seed);
      open(sampled, { timeUs: queuedUs, n: 0 }, tab, toastText);
    },
  };
}

const hasStatistics = (column: RuleColumn): column is QuorumRuleOutcomeRow => column.stats !== null;

function buildRuleColumns(
  setup: RulesExperimentSetup | null,
  result: ResultsByRule | null,
): readonly RuleColumn[] {
  if (setup === null) return [];
  const { untilUs } = runConditionsFor(setup);
  return setup.asked.rules.map((id) => {
    const ruleResult = result?.[id];
    const stats = ruleResult ? computeRuleStatistics(ruleResult, untilUs) : null;
    const outages = ruleResult?.standstills ?? [];
    return {
      id,
      name: findQuorumRule(id)?.name ?? id,
      slots: slotsForRule(id),
      ...(stats
        ? { stats, isStillStopped: outlastsRuns({ stats, outages }) }
        : { stats, minRuns: SAMPLE_COUNT }),
      dots: ruleResult ? latencyPercentileDots(ruleResult) : [],
      worst: ruleResult?.worst ?? null,
      outages,
    };
  });
}
