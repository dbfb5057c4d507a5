import { withEngine } from '../../scenario/run.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

export const REPLAY_WITH_CURRENT_ENGINE_LABEL = 'Replay with the current engine';

/**
 * Replays the same seed and interventions on the current engine version, up to the same simulated
 * time, so that the user can see the difference.
 */
export function replayWithCurrentEngine(player: RunPlayer): void {
  const wasPlaying = player.isPlaying();
  player.replaceRun(
    withEngine(player.run(), ENGINE_VERSION),
    endOfInstant(player.position().timeUs),
  );
  if (wasPlaying) player.play();
}
