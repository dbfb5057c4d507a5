import type { Run } from '../run.ts';
import type { NodeEvent } from './node-events.ts';
import { buildPerfettoTrace } from './perfetto.ts';
import { buildShivizLog } from './shiviz.ts';

/** A program that others wrote, which shows runs of distributed systems. */
export interface TraceViewer {
  readonly name: string;
  /** The ending of its files. */
  readonly extension: string;
  /** How many events it takes: with more a browser is busy for long. */
  readonly maxEvents: number;
  readonly write: (
    events: readonly NodeEvent[],
    run: Run,
    link: string,
  ) => Uint8Array<ArrayBuffer> | string;
}

export type TraceViewerId = 'perfetto' | 'shiviz';

export const TRACE_VIEWERS: Readonly<Record<TraceViewerId, TraceViewer>> = {
  perfetto: {
    name: 'Perfetto',
    extension: 'pftrace',
    maxEvents: 100_000,
    write: buildPerfettoTrace,
  },
  shiviz: { name: 'ShiViz', extension: 'log', maxEvents: 2_000, write: buildShivizLog },
};
