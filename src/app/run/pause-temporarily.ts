import type { RunPlayer } from './run-player.ts';

/** Pauses playback and returns a function that resumes it if it was playing before. */
export function pauseTemporarily(
  player: Pick<RunPlayer, 'isPlaying' | 'pause' | 'play' | 'state'>,
): () => void {
  const wasPlaying = player.isPlaying();
  player.pause();
  return () => {
    if (wasPlaying && player.state() === 'paused') player.play();
  };
}
