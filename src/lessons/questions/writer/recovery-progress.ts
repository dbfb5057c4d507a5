import { deriveSixLogs } from '../../../analysis/history/recovery-logs.ts';
import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  findHostView,
  findRecoveringInstance,
} from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';

/**
 * Returns the segments' logs from the writer's crash until the next writer issues its first redo
 * record, and null at other times.
 */
export function recoveryLogsAt({ view, group, eventsNewestFirst }: QuestionMoment): SixLogs | null {
  const { allocated, ranges } = view.volume;
  const hasWritten = allocated > (ranges.at(-1)?.upTo ?? -1);
  const isOpen = currentWriter(view)?.state === 'open' && !findRecoveringInstance(view);
  return isOpen && hasWritten ? null : deriveSixLogs({ view, group, eventsNewestFirst });
}

/**
 * Returns the time from the original writer's crash until `successor` opened the volume, or null if
 * there was no such failover.
 */
export function failoverDurationUs(
  { run, view, eventsNewestFirst }: QuestionMoment,
  successor: string,
): Micros | null {
  for (const { timeUs, notes } of eventsNewestFirst()) {
    if (!notes.some((note) => note.type === 'volume-opened' && note.instance === successor))
      continue;
    const crashes = run.interventions.filter(
      ({ at, act }) => act.op === 'crash' && at.timeUs < timeUs,
    );
    const [crash, another] = crashes.filter(
      ({ act }) => act.op === 'crash' && !findHostView(view, act.target),
    );
    // After an earlier crash or a second instance's, the time would not measure a single failover.
    return crash && crash === crashes[0] && !another ? timeUs - crash.at.timeUs : null;
  }
  return null;
}

/** Returns the LSN of the latest commit record, whether or not it reached a segment. */
export function lastCommitLsn({ eventsNewestFirst }: QuestionMoment): Lsn | null {
  for (const { notes } of eventsNewestFirst()) {
    const commit = notes.findLast((note) => note.type === 'commit-queued');
    if (commit) return commit.lsn;
  }
  return null;
}
