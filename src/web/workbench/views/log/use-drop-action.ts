import { timeForWritesUs } from '../../../../analysis/lab/write-rate.ts';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import type { SegmentView } from '../../../../sim/aurora/view/view.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { useApplyAct } from '../../hooks/use-run-action.ts';

/** The search for the next write covers this many average intervals between writes. */
const SEARCHED_WRITES = 10;

/**
 * Returns the action that leaves a gap in a segment's log. Under a light load, the segment's next
 * message is often gossip, so the action goes to the next write and drops that.
 */
export function useDropAction(segment: SegmentView | undefined): ViewAction | null {
  const { player } = usePage();
  const intervene = useApplyAct();
  if (!segment) return null;
  const { id, host, group } = segment;
  const run = async (): Promise<void> => {
    const searchUs = timeForWritesUs(player.run(), SEARCHED_WRITES);
    const wasPlaying = player.state() === 'playing';
    let sentUs: number | null = null;
    if (searchUs !== null) {
      player.pause();
      player.seekUntil(Math.ceil(player.shownUs()) + searchUs, ({ sent, timeUs }) => {
        if (sent.some(({ to, message }) => to === id && message.type === 'WRITE')) sentUs = timeUs;
        return sentUs !== null;
      });
      if (!(await player.settled())) return;
    }
    intervene(
      sentUs === null
        ? { op: 'drop-next', target: id }
        : { op: 'drop-redo', target: host, group, sentUs },
    );
    if (wasPlaying) player.play();
  };
  return { label: `Drop a message to ${host}`, run };
}
