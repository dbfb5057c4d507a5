import type { Run } from '../run.ts';
import type { NodeEvent } from './machine-events.ts';
import { perfettoTrace } from './perfetto.ts';
import { shivizLog } from './shiviz.ts';

/** A program that others wrote, which shows runs of distributed systems. */
export interface Tool {
  readonly name: string;
  /** The ending of its files. */
  readonly ending: string;
  /** How many events it takes: with more a browser is busy for long. */
  readonly maxEvents: number;
  readonly write: (
    events: readonly NodeEvent[],
    run: Run,
    link: string,
  ) => Uint8Array<ArrayBuffer> | string;
}

export type ToolId = 'perfetto' | 'shiviz';

export const TOOLS: Readonly<Record<ToolId, Tool>> = {
  perfetto: { name: 'Perfetto', ending: 'pftrace', maxEvents: 100_000, write: perfettoTrace },
  shiviz: { name: 'ShiViz', ending: 'log', maxEvents: 2_000, write: shivizLog },
};
