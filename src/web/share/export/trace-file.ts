import { findFirstEventAtOrAfter } from '../../../app/run/find-first-event.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { redactEvents } from '../../../scenario/redaction/redactor.ts';
import { type NodeEvent, toNodeEvents } from '../../../scenario/tools/node-events.ts';
import { TRACE_VIEWERS, type TraceViewerId } from '../../../scenario/tools/tools.ts';
import { formatClockTime } from '../../../text/time.ts';
import { eventsBetween } from './events-between.ts';
import type { ReportProgress } from './use-export-task.tsx';

type TraceSource = Pick<
  ReadonlyPlayer,
  'run' | 'count' | 'cachedRange' | 'eventAt' | 'loop' | 'position' | 'writerAt'
>;

/**
 * Exports the events in the loop range, or else up to the playhead. Keeps only the most recent
 * events if there are more than the viewer accepts. Returns null if there are no events.
 */
export async function buildTraceFile(
  player: TraceSource,
  link: string | null,
  id: TraceViewerId,
  report?: ReportProgress,
) {
  const { name, extension, maxEvents, write } = TRACE_VIEWERS[id];
  const run = player.run();
  const [first, last] = rangeToExport(player, maxEvents);
  const opening = player.eventAt(first);
  const writer = player.writerAt(opening ? { ...opening, n: opening.n - 1 } : player.position());
  const all: NodeEvent[] = [];
  const events = redactEvents(eventsBetween(player, first, last), run, link !== null);
  for (const each of toNodeEvents(events, run.scenario, 0, writer)) {
    all.push(each);
    await report?.((each.event.count - first) / (last - first + 1));
  }
  const nodeEvents = all.slice(-maxEvents);
  const [from, to] = [nodeEvents[0], nodeEvents.at(-1)];
  if (from === undefined || to === undefined) return null;
  const [start, end] = [from, to].map(({ event }) => formatClockTime(event.timeUs));
  const description = `Saved for ${name}: all events from ${start} to ${end}.`;
  return { extension, content: write(nodeEvents, run, link), description };
}

function rangeToExport(player: TraceSource, maxEvents: number): [first: number, last: number] {
  const loop = player.loop();
  const start = loop ? findFirstEventAtOrAfter(player, { timeUs: loop.fromUs, n: 0 }) : 1;
  const last = loop
    ? findFirstEventAtOrAfter(player, { timeUs: loop.toUs + 1, n: 0 }) - 1
    : player.count();
  // Limit a long run to the cached events, but go back at least `maxEvents`, since the user may
  // have rewound to before the cached range.
  const first = Math.max(start, Math.min(player.cachedRange().from, last - maxEvents));
  return [first, last];
}
