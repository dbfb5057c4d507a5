import { mutationFromSettings } from '../../../../../analysis/experiments/broken/asked-rule.ts';
import type {
  Counterexample,
  CounterexampleStep,
} from '../../../../../analysis/experiments/broken/broken-story.ts';
import {
  type BrokenRuleSetup,
  FIND_VIOLATIONS_EXPERIMENT,
  type ViolationSearchResult,
} from '../../../../../analysis/experiments/broken/find-broken.ts';
import {
  SHRINK_FAILURES_EXPERIMENT,
  type ShrinkFailuresSetup,
} from '../../../../../analysis/experiments/broken/shorten-broken.ts';
import type { ExperimentState } from '../../../../../analysis/experiments/study.ts';
import { PLAYBACK_RATES } from '../../../../../app/player/playback.ts';
import type { ProtocolMutation } from '../../../../../sim/aurora/settings/mutation-list.ts';
import { type Position, START_POSITION } from '../../../../../sim/engine/time.ts';
import { usePage } from '../../../hooks/page.ts';
import { useStudy, whenOver } from '../../../hooks/use-study.ts';
import { useExperimentSettings } from '../use-asked.ts';
import { useExcursion } from '../use-excursion.ts';
import { describeCounterexample } from './broken-words.ts';

interface UsedBroken {
  /** The rule that is asked about. */
  readonly rule: ProtocolMutation;
  readonly search: ExperimentState<BrokenRuleSetup, ViolationSearchResult>;
  readonly shortening: ExperimentState<ShrinkFailuresSetup, Counterexample | null>;
  /** What was found for this rule. */
  readonly story: Counterexample | null;
  /** Breaks a rule, and looks for a run that suffers from it. */
  begin(rule: ProtocolMutation): void;
  stop(): void;
  /** Plays the run that went wrong, from its first act to where it shows. */
  play(): void;
  /** Opens one of the two runs at a line of their story. */
  open(run: 'broken' | 'whole', line: CounterexampleStep): void;
}

/** A story plays for so long at most, but no faster than can be followed. */
const PLAYED_S = 15;
const SLOWEST_US = 1_000;

/** The search for a run that a broken rule spoils, and its story: picture and table show the same. */
export function useBroken(): UsedBroken {
  const { player, announce } = usePage();
  const excursion = useExcursion();
  const { settings, change } = useExperimentSettings('broken');
  const [shortening, shorten] = useStudy(SHRINK_FAILURES_EXPERIMENT, (made) =>
    whenOver(made, ({ result }) => result && announce(describeCounterexample(result))),
  );
  const [search, find] = useStudy(FIND_VIOLATIONS_EXPERIMENT, (made) =>
    whenOver(made, ({ setup, result }) => {
      const isFound =
        result !== null &&
        result.failed.length > 0 &&
        FIND_VIOLATIONS_EXPERIMENT.canStopEarly?.(result);
      if (setup && isFound) shorten.start({ ...setup, seeds: result.failed });
    }),
  );
  const rule = mutationFromSettings(settings);
  const story = search.setup?.rule === rule.id ? shortening.result : null;
  const open = (run: 'broken' | 'whole', at: Position): void => {
    if (story === null) return;
    const toastText =
      run === 'broken' ? `Rule broken: ${rule.title}.` : 'The same actions with the rule in place.';
    excursion.open(story[run], at, { tab: 'cluster', toastText });
  };
  return {
    rule,
    search,
    shortening,
    story,
    begin: ({ id }) => {
      change({ rule: id });
      shorten.reset();
      find.start({ rule: id, engine: player.run().scenario.config.engine });
    },
    stop: () => {
      shorten.stop();
      find.stop();
    },
    play: () => {
      if (story === null) return;
      const { at, count } = story.violation;
      const from = story.broken.interventions[0]?.at ?? START_POSITION;
      open('broken', from);
      // Some show only after seconds in which little happens.
      const minRateUs = Math.max(SLOWEST_US, (at.timeUs - from.timeUs) / PLAYED_S);
      player.setRate(PLAYBACK_RATES.findLast((rateUs) => rateUs <= 2 * minRateUs) ?? minRateUs);
      player.playUntil({
        matches: (event) => event.count >= count,
        deadlineUs: () => at.timeUs,
        onTimeout: () => undefined,
      });
    },
    open: (run, { at }) => open(run, at),
  };
}
