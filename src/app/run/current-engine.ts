import { withEngine } from '../../scenario/run.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import type { RunPlayer } from './run-player.ts';

export const REPLAY_WITH_CURRENT_ENGINE_LABEL = 'Replay with the current engine';

/** Replays the same seed and interventions up to the same simulated time, so that the difference is in view. */
export function replayWithCurrentEngine(player: RunPlayer): void {
  const wasPlaying = player.isPlaying();
  player.replaceRun(
    withEngine(player.run(), ENGINE_VERSION),
    endOfInstant(player.position().timeUs),
  );
  if (wasPlaying) player.play();
}
