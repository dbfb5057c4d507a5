import { writeFileSync } from 'node:fs';
import { encodeLink } from '../../scenario/links/link.ts';
import { formatPosition } from '../../scenario/position.ts';
import type { Run } from '../../scenario/run.ts';
import { type NodeEvent, toNodeEvents } from '../../scenario/tools/machine-events.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { inputFrom } from './input.ts';
import { playedUntil } from './played.ts';
import type { CliCommand } from './program.ts';

/** A run as another tool reads it, and what has to be said beside it. */
export interface Exported {
  readonly file: Uint8Array | string;
  readonly remarks: readonly string[];
}

/** Plays a run and writes down what happened in a stretch of it, for another tool. */
export function exportCommand(
  command: Extract<CliCommand, { readonly name: 'export' }>,
): Result<Exported> {
  const { input, tool, seed, out } = command;
  const opened = inputFrom(input);
  if (!opened.ok) return opened;
  const run: Run = { ...opened.value.run, seed: seed ?? opened.value.run.seed };
  const fromUs = command.fromUs ?? 0;
  const toUs = command.toUs ?? run.scenario.lengthUs;
  if (toUs < fromUs) return err('The time range ends before it begins.');
  const { events, cutAt } = eventsOf(run, fromUs, toUs, tool.maxEvents);
  if (events.length === 0) return err('There are no events in that time range.');
  const link = encodeLink({ run, at: endOfInstant(fromUs), play: false, title: '', ui: {} });
  const file = tool.write(events, run, link);
  const cut = `Truncated: a ${tool.name} export holds at most ${formatCount(tool.maxEvents, 'event')}. To export the rest, use --from ${cutAt}.`;
  const remarks = [...opened.value.remarks, ...(cutAt === null ? [] : [cut])];
  return savedExport({ file, remarks }, out);
}

/** As many events as fit, and the time of the first that does not. */
function eventsOf(
  run: Run,
  fromUs: Micros,
  toUs: Micros,
  maxEvents: number,
): { readonly events: readonly NodeEvent[]; readonly cutAt: string | null } {
  const events: NodeEvent[] = [];
  const played = playedUntil(run, () => toUs);
  for (const event of toNodeEvents(played, run.scenario, fromUs)) {
    if (events.length === maxEvents)
      return { events, cutAt: formatPosition(endOfInstant(event.event.timeUs)) };
    events.push(event);
  }
  return { events, cutAt: null };
}

/** The same once it is in its file, if it is to have one. */
export function savedExport(exported: Exported, out: string | null): Result<Exported> {
  try {
    if (out !== null) writeFileSync(out, exported.file);
    return ok(exported);
  } catch {
    return err(`The file "${out}" cannot be written.`);
  }
}
