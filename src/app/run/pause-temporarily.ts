import type { RunPlayer } from './run-player.ts';

/**
 * Holds playback still, and returns a function that lets it continue. Unlike `pause`, this cancels
 * nothing: the traveler holds its trip, a seek still reaches its target, and `playUntil` keeps its condition.
 */
export function pauseTemporarily(player: RunPlayer): () => void {
  player.suspend();
  // A step or a seek that is in progress may start playback when it ends.
  const unsubscribe = player.subscribe(() => player.suspend());
  return () => {
    unsubscribe();
    player.resume();
  };
}
