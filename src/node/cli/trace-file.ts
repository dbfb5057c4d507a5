import { closeSync, openSync, writeFileSync } from 'node:fs';
import { formatTraceHeader, formatTraceLine } from '../../scenario/files/trace.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/**
 * The number of lines to buffer between writes. One system call per line would dominate the run
 * time.
 */
const MAX_BUFFERED_LINES = 1_000;

export interface TraceFileWriter {
  add(event: AuroraEvent): void;
  close(): void;
}

/** Opens a trace file for writing, replacing any existing file. */
export function openTraceFile(path: string, run: Run): Result<TraceFileWriter> {
  let file: number;
  try {
    file = openSync(path, 'w');
  } catch {
    return err(`The trace file "${path}" cannot be written.`);
  }
  let lines = [formatTraceHeader(run)];
  const flush = (): void => {
    // `writeFileSync` retries partial writes until the whole buffer is written.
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
