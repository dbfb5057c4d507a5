import { deriveSixLogs } from '../../analysis/history/recovery-logs.ts';
import type { SixLogs } from '../../analysis/history/recovery-logs-types.ts';
import type { WriteMoment } from './step-moment.ts';

/** Returns the logs that decide the write's outcome, or null until a recovery has begun. */
export function steppedSixLogs({
  request: write,
  view,
  group,
  eventsNewestFirst,
}: WriteMoment): SixLogs | null {
  const { recovery, isAccepted, reply, groups } = write;
  if (!recovery || !isAccepted) return null;
  const records = groups.find(({ id }) => id === group.id)?.records ?? [];
  const client = reply ? (reply.problem ? 'error' : 'committed') : 'waiting';
  return deriveSixLogs({ view, group, eventsNewestFirst, write: { records, client } });
}
