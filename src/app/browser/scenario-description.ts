import { deepEqual } from '../../base/json-values.ts';
import { HOME_PRESET } from '../../scenario/home-run.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { DEFAULT_RUN, PRESETS } from '../../scenario/presets.ts';
import type { Scenario } from '../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { type RunScreen, WORKBENCH_SCREEN } from '../store/navigation/screen.ts';

/**
 * The scenarios that the page opens by default. Reloading one of them must not add a description to
 * the default screen.
 */
const DEFAULT_SCENARIO_IDS: readonly string[] = [
  DEFAULT_RUN.scenario.id,
  SIX_COPIES_PRESET.id,
  'writes-and-reads',
  HOME_PRESET.id,
];

/**
 * Shows the description of a scenario that was opened from a link or a file. A custom description
 * is always shown. A built-in description is shown only at time zero or at the preset's start
 * position, and only with the settings that it describes. Lessons and the Lab have their own text
 * and show no description.
 */
export function showScenarioDescription(
  store: AppStore,
  scenario: Scenario,
  at: Position | null,
  screen: RunScreen = WORKBENCH_SCREEN,
): void {
  const hasOwnText = screen.kind === 'workbench' ? screen.view === 'lab' : screen.kind !== 'first';
  const isCustom = scenario.says !== '' && PRESETS.every(({ says }) => says !== scenario.says);
  const preset = findPresetRun(scenario.id);
  const startTimes = [0, preset?.at.timeUs];
  const isStart =
    startTimes.includes(at?.timeUs ?? 0) &&
    deepEqual(scenario.config, preset?.run.scenario.config) &&
    scenario.says !== '' &&
    !DEFAULT_SCENARIO_IDS.includes(scenario.id);
  store.getState().setDescribedScenario(!hasOwnText && (isCustom || isStart) ? scenario : null);
}

/** Hides the description when the run switches to another scenario or its settings change. */
export function hideStaleDescription(player: RunPlayer, store: AppStore): void {
  const { describedScenario, setDescribedScenario } = store.getState();
  if (describedScenario !== null && describedScenario !== player.run().scenario)
    setDescribedScenario(null);
}
