import type { RunPlayer } from './run-player.ts';

/**
 * Calls `work` at once, or when the seek in progress has arrived. An act applies at the playhead, so
 * during a seek it would land before a lesson's opening, and replace the rest of its setup. If the
 * seek is abandoned, so is `work`.
 */
export async function afterSeek(player: RunPlayer, work?: () => unknown): Promise<void> {
  // An opening can consist of several seeks.
  while (player.state() === 'seeking') if (!(await player.settled())) return;
  await work?.();
}
