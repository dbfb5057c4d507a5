import { HOME_PRESET, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { findPresetRun, opensAtResult } from '../../scenario/preset-run.ts';
import type { Run } from '../../scenario/run.ts';
import { TERABYTE_PRESET, TERABYTE_START_POSITION } from '../../scenario/terabyte-run.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { ReadonlyPlayer, RunPlayer } from './run-player.ts';

const SANDBOX_STARTS = new Map([
  [HOME_PRESET.id, HOME_START_POSITION],
  [TERABYTE_PRESET.id, TERABYTE_START_POSITION],
]);

/** For a run that has started over, where the user left the previous one. */
export const positionsLeft = new WeakMap<Run, Position>();

/** Replaces the run, and remembers where the user has left it for `undoStartOver`. */
export function startOverWith(player: RunPlayer, run: Run, at: Position): void {
  positionsLeft.set(run, player.position());
  player.replaceRun(run, at);
}

/** Returns to the run's opening without the user's actions. Undo brings them back. */
export function startOver(player: RunPlayer): void {
  const { scenario, seed } = player.run();
  const opening = findPresetRun(scenario.id);
  const at = SANDBOX_STARTS.get(scenario.id) ?? opening?.at ?? START_POSITION;
  // With a copy of the scenario, the player starts a new run at the given position.
  const run = { scenario: { ...scenario }, seed, interventions: opening?.run.interventions ?? [] };
  startOverWith(player, run, at);
  // A seek ends playback, which would leave the moment that the demonstration is about.
  if (opensAtResult(scenario.id)) player.seek(at);
}

export const hasStartedOver = (player: ReadonlyPlayer): boolean =>
  positionsLeft.has(player.run()) && player.canUndo();

export function undoStartOver(player: RunPlayer): void {
  const at = positionsLeft.get(player.run());
  player.batch(() => {
    if (at && player.undo()) player.seek(at);
  });
}
