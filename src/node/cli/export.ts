import { writeFileSync } from 'node:fs';
import { encodeLink } from '../../scenario/links/link.ts';
import { formatPosition } from '../../scenario/position.ts';
import { redactEvents } from '../../scenario/redaction/redactor.ts';
import { type NodeEvent, toNodeEvents } from '../../scenario/tools/node-events.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { defaultEndUs, loadScenarioInput } from './input.ts';
import type { CommandNamed } from './program.ts';
import { simulateUntil } from './simulate-until.ts';
import { whyLinkIsLeftOut } from './user-data/exported-link.ts';

/** The contents of an exported file, and any warnings to print to standard error. */
export interface ExportOutput {
  readonly file: Uint8Array | string;
  readonly remarks: readonly string[];
}

/**
 * Simulates a run and exports the events in a time range in the format of an external trace viewer.
 */
export function executeExportCommand(command: CommandNamed<'export'>): Result<ExportOutput> {
  const loaded = loadScenarioInput(command);
  if (!loaded.ok) return loaded;
  const { run } = loaded.value;
  const { tool, out, from: fromUs = 0, to: toUs = defaultEndUs(loaded.value) } = command;
  if (toUs < fromUs) return err('The time range ends before it begins.');
  const leftOut = whyLinkIsLeftOut(run, command);
  const hasLink = leftOut.length === 0;
  const simulated = simulateUntil(run, () => toUs);
  const all = toNodeEvents(redactEvents(simulated, run, hasLink), run.scenario, fromUs);
  const { events, truncatedAt } = collectEvents(all, tool.maxEvents);
  if (events.length === 0) return err('There are no events in that time range.');
  const link = encodeLink({ run, at: endOfInstant(fromUs), play: false, title: '', ui: {} });
  const file = tool.write(events, run, hasLink ? link : null);
  const truncationNotice = `Truncated: a ${tool.name} export holds at most ${formatCount(tool.maxEvents, 'event')}. To export the rest, use --from ${truncatedAt}.`;
  const remarks = [
    ...loaded.value.remarks,
    ...leftOut,
    ...(truncatedAt === null ? [] : [truncationNotice]),
  ];
  return writeExportFile({ file, remarks }, out);
}

/**
 * Collects up to `maxEvents` events. `truncatedAt` is the time of the first event that did not fit,
 * or null if all fit.
 */
function collectEvents(all: Iterable<NodeEvent>, maxEvents: number) {
  const events: NodeEvent[] = [];
  for (const event of all) {
    if (events.length === maxEvents)
      return { events, truncatedAt: formatPosition(endOfInstant(event.event.timeUs)) };
    events.push(event);
  }
  return { events, truncatedAt: null };
}

/** Writes the export to the file `out`, if there is one. Returns `output` unchanged on success. */
export function writeExportFile(output: ExportOutput, out?: string): Result<ExportOutput> {
  try {
    if (out !== undefined) writeFileSync(out, output.file);
    return ok(output);
  } catch {
    return err(`The file "${out}" cannot be written.`);
  }
}
