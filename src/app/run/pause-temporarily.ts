import type { RunPlayer } from './run-player.ts';

/** Has time stand for as long as a moment is looked at; what it returns lets it go on where it ran before. */
export function pauseTemporarily(
  player: Pick<RunPlayer, 'isPlaying' | 'pause' | 'play' | 'state'>,
): () => void {
  const wasPlaying = player.isPlaying();
  player.pause();
  return () => {
    if (wasPlaying && player.state() === 'paused') player.play();
  };
}
