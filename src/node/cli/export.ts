import { writeFileSync } from 'node:fs';
import { encodeLink } from '../../scenario/links/link.ts';
import { formatPosition } from '../../scenario/position.ts';
import type { Run } from '../../scenario/run.ts';
import { type NodeEvent, toNodeEvents } from '../../scenario/tools/node-events.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { loadScenarioInput } from './input.ts';
import type { CliCommand } from './program.ts';
import { simulateUntil } from './simulate-until.ts';

/** A run as another tool reads it, and what has to be said beside it. */
export interface ExportOutput {
  readonly file: Uint8Array | string;
  readonly remarks: readonly string[];
}

/** Plays a run and writes down what happened in a stretch of it, for another tool. */
export function executeExportCommand(
  command: Extract<CliCommand, { readonly name: 'export' }>,
): Result<ExportOutput> {
  const { input, tool, seed, out } = command;
  const loaded = loadScenarioInput(input);
  if (!loaded.ok) return loaded;
  const run: Run = { ...loaded.value.run, seed: seed ?? loaded.value.run.seed };
  const fromUs = command.fromUs ?? 0;
  const toUs = command.toUs ?? run.scenario.lengthUs;
  if (toUs < fromUs) return err('The time range ends before it begins.');
  const { events, truncatedAt } = collectEvents(run, fromUs, toUs, tool.maxEvents);
  if (events.length === 0) return err('There are no events in that time range.');
  const link = encodeLink({ run, at: endOfInstant(fromUs), play: false, title: '', ui: {} });
  const file = tool.write(events, run, link);
  const truncationNotice = `Truncated: a ${tool.name} export holds at most ${formatCount(tool.maxEvents, 'event')}. To export the rest, use --from ${truncatedAt}.`;
  const remarks = [...loaded.value.remarks, ...(truncatedAt === null ? [] : [truncationNotice])];
  return writeExportFile({ file, remarks }, out);
}

/** As many events as fit, and the time of the first that does not. */
function collectEvents(
  run: Run,
  fromUs: Micros,
  toUs: Micros,
  maxEvents: number,
): { readonly events: readonly NodeEvent[]; readonly truncatedAt: string | null } {
  const events: NodeEvent[] = [];
  const simEvents = simulateUntil(run, () => toUs);
  for (const event of toNodeEvents(simEvents, run.scenario, fromUs)) {
    if (events.length === maxEvents)
      return { events, truncatedAt: formatPosition(endOfInstant(event.event.timeUs)) };
    events.push(event);
  }
  return { events, truncatedAt: null };
}

/** The same once it is in its file, if it is to have one. */
export function writeExportFile(output: ExportOutput, out: string | null): Result<ExportOutput> {
  try {
    if (out !== null) writeFileSync(out, output.file);
    return ok(output);
  } catch {
    return err(`The file "${out}" cannot be written.`);
  }
}
