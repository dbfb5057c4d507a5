import type { Micros } from '../../../sim/engine/time.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';

/**
 * Returns the IDs of the segments that have reported the end of their log to the recovering
 * instance.
 */
export function segmentsReportedToRecovery({
  view,
  group,
  eventsNewestFirst,
}: QuestionMoment): readonly string[] {
  if (!findRecoveringInstance(view)) return [];
  const segments: string[] = [];
  for (const { notes } of eventsNewestFirst()) {
    for (const note of notes) {
      if (note.type === 'recovery' && note.phase === 'claiming') return segments;
      if (note.type === 'recovery-answered' && note.group === group.id) segments.push(note.segment);
    }
  }
  return segments;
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
