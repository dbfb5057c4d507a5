import { closeSync, openSync, writeFileSync } from 'node:fs';
import { formatTraceHeader, formatTraceLine } from '../../scenario/files/trace.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/** Lines gathered before they are written: one system call for each would take most of the time. */
const MAX_BUFFERED_LINES = 1_000;

/** A trace being written, one event after another. */
export interface TraceFileWriter {
  add(event: AuroraEvent): void;
  close(): void;
}

/** Begins a trace file, replacing what is there. */
export function openTraceFile(path: string, run: Run): Result<TraceFileWriter> {
  const file = tryOpenForWriting(path);
  if (file === null) return err(`The trace file "${path}" cannot be written.`);
  let lines = [formatTraceHeader(run)];
  const flush = (): void => {
    // All of it, however often the system takes only a part.
    if (lines.length > 0) writeFileSync(file, `${lines.join('\n')}\n`);
    lines = [];
  };
  return ok({
    add(event) {
      lines.push(formatTraceLine(event));
      if (lines.length >= MAX_BUFFERED_LINES) flush();
    },
    close() {
      flush();
      closeSync(file);
    },
  });
}

function tryOpenForWriting(path: string): number | null {
  try {
    return openSync(path, 'w');
  } catch {
    return null;
  }
}
