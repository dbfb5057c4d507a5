/** Decides when the picture returns to full color. It reads only the run, so a link and a video agree with playback. */

import type { ClusterSource } from '../../../analysis/cluster/options.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import {
  changesClusterStatus,
  isCommitEvent,
  keyEventKindOf,
} from '../../../sim/aurora/narration/key-events.ts';

/** The first commit may have been under way, so the second is the first that shows the whole consequence. */
const SHOWN_COMMITS = 2;
/** At the usual speed, a write that waits this long has been watched for eight seconds. */
const SHOWN_WAIT_US = 4_000;
const MAX_LOOKBACK_EVENTS = 1_000;

/** The writer reports a lost quorum long after the picture has shown it. */
const isChange = (event: AuroraEvent): boolean =>
  event.envelope.type === 'INTERVENTION' ||
  (changesClusterStatus(event) && keyEventKindOf(event) !== 'quorum');

/** True once writes have gone through the cluster since it last changed, or have visibly failed to. */
export function hasShownConsequence(
  { view, eventsNewestFirst }: ClusterSource,
  { hasLoad, isHeldUp }: { readonly hasLoad: boolean; readonly isHeldUp: boolean },
): boolean {
  let [commitCount, eventCount, changedUs] = [0, 0, 0];
  for (const event of eventsNewestFirst()) {
    changedUs = event.timeUs;
    if (isChange(event)) break;
    if (isCommitEvent(event)) commitCount++;
    if (commitCount === SHOWN_COMMITS || ++eventCount === MAX_LOOKBACK_EVENTS) return true;
  }
  const waits = view.clients.flatMap(({ waitingSinceUs }) => waitingSinceUs ?? []);
  // Between two events, the view's time depends on how the position was reached.
  const [latest] = eventsNewestFirst();
  const nowUs = latest?.timeUs ?? 0;
  if (!hasLoad) return nowUs - changedUs >= SHOWN_WAIT_US;
  // A slow write ends, and the picture must not turn pale again when it does.
  return isHeldUp && nowUs - Math.max(changedUs, Math.min(...waits)) >= SHOWN_WAIT_US;
}
