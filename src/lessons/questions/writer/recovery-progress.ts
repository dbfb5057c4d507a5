import { deriveSixLogs } from '../../../analysis/history/recovery-logs.ts';
import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { currentWriter, findRecoveringInstance } from '../../../status/components/nodes.ts';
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
  { run, eventsNewestFirst }: QuestionMoment,
  successor: string,
): Micros | null {
  for (const { timeUs, notes } of eventsNewestFirst()) {
    if (!notes.some((note) => note.type === 'volume-opened' && note.instance === successor))
      continue;
    const crashes = run.interventions.filter(
      ({ at, act }) => act.op === 'crash' && at.timeUs < timeUs,
    );
    const [crash] = crashes;
    // With several crashes, the elapsed time would not measure a single failover.
    return crash && crashes.length === 1 ? timeUs - crash.at.timeUs : null;
  }
  return null;
}
