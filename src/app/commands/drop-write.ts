import { timeForWritesUs } from '../../analysis/lab/write-rate.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { performActWithToast } from './acts.ts';

/** The search for the next write covers this many average intervals between writes. */
const SEARCHED_WRITES = 10;

/**
 * Leaves a gap in a segment's log. Under a light load, the segment's next message is often gossip, so
 * this goes to the next write and drops that.
 */
export async function dropNextWrite(
  { player, director }: PlayerHandle,
  store: AppStore,
  { id, host, group }: SegmentView,
): Promise<void> {
  const searchUs = timeForWritesUs(player.run(), SEARCHED_WRITES);
  const wasPlaying = player.state() === 'playing';
  let sentUs: number | null = null;
  if (searchUs !== null) {
    director.pause();
    director.seekUntil(Math.ceil(player.shownUs()) + searchUs, ({ sent, timeUs }) => {
      if (sent.some(({ to, message }) => to === id && message.type === 'WRITE')) sentUs = timeUs;
      return sentUs !== null;
    });
    if (!(await player.settled())) return;
  }
  performActWithToast(
    player,
    store,
    sentUs === null
      ? { op: 'drop-next', target: id }
      : { op: 'drop-redo', target: host, group, sentUs },
  );
  if (wasPlaying) director.play();
}
