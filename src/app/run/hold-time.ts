import type { RunPlayer } from './run-player.ts';

/** Has time stand for as long as a moment is looked at; what it returns lets it go on where it ran before. */
export function holdTime(
  player: Pick<RunPlayer, 'plays' | 'pause' | 'play' | 'state'>,
): () => void {
  const plays = player.plays();
  player.pause();
  return () => {
    if (plays && player.state() === 'paused') player.play();
  };
}
