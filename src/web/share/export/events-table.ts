import { EventNarrator } from '../../../app/feeds/event-narrator.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { createRedactor } from '../../../scenario/redaction/redactor.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';
import type { LsnRange } from '../../../sim/aurora/volume/record.ts';
import { formatNumber } from '../../../text/format.ts';
import type { ExportedTable } from './table-formats.ts';
import type { ReportProgress } from './use-export-task.tsx';

const COLUMNS: ExportedTable['columns'] = [
  { key: 'event', heading: 'Event (number in the run)' },
  { key: 'timeUs', heading: 'Time (µs, simulated)' },
  { key: 'n', heading: 'Event within that µs (number)' },
  { key: 'at', heading: 'At (actor)' },
  { key: 'beat', heading: 'Beat (kind; empty: none)' },
  { key: 'sentence', heading: 'What happened' },
  { key: 'why', heading: 'Why' },
  { key: 'source', heading: 'Rule published in' },
  { key: 'lsns', heading: 'Records (LSN)' },
  { key: 'groups', heading: 'Protection groups (number)' },
  { key: 'segments', heading: 'Segments (PG/slot)' },
  { key: 'hosts', heading: 'Storage nodes (name)' },
  { key: 'transactions', heading: 'Transactions (number)' },
];

type EventsTableSource = Pick<
  ReadonlyPlayer,
  'run' | 'count' | 'cachedRange' | 'eventAt' | 'writerAt'
>;

/** Builds a table of the narrated events from the start of the event cache to the playhead. */
export async function buildEventsTable(
  player: EventsTableSource,
  link: string | null,
  report?: ReportProgress,
): Promise<ExportedTable> {
  const { scenario, seed } = player.run();
  const narrator = new EventNarrator(narrateEvent, player);
  const redactor = createRedactor(player.run(), link !== null);
  const last = player.count();
  const first = Math.max(1, player.cachedRange().from);
  const rows: ExportedTable['rows'][number][] = [];
  for (let count = first; count <= last; count++) {
    await report?.((count - first) / (last - first + 1));
    const event = player.eventAt(count);
    if (!event) continue;
    for (const row of narrator.rows(redactor.event(event))) {
      const { lsns, groups, segments, hosts, txns } = row.refs;
      rows.push([
        count,
        event.timeUs,
        event.n,
        event.envelope.to,
        row.beat,
        row.sentence,
        row.why,
        row.source,
        ...[lsns.map(formatLsnRange), groups, segments, hosts, txns].map((list) => list.join(' ')),
      ]);
    }
  }
  const range = describeEventRange(first, last);
  return { name: 'events', columns: COLUMNS, rows, range, link, scenario: scenario.title, seed };
}

const formatLsnRange = ({ first, last }: LsnRange): string =>
  first === last ? `${first}` : `${first}..${last}`;

function describeEventRange(first: number, last: number): string {
  if (last < first) return 'No events yet.';
  const all = `Events ${formatNumber(first)} to ${formatNumber(last)}, up to this moment.`;
  if (first === 1) return all;
  return `${all} Earlier events are no longer in memory. Rewind to export them.`;
}
