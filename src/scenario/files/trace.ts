import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isRecord } from '../json-values.ts';
import type { Run } from '../run.ts';

/** What a trace file calls itself, and its version: see docs/trace.md. */
export const TRACE_FORMAT = 'redoscope-trace';
const TRACE_VERSION = 1;

/** The first line of a trace: everything that decides what follows. */
export function formatTraceHeader({ scenario, seed, interventions }: Run): string {
  const header = {
    format: TRACE_FORMAT,
    version: TRACE_VERSION,
    engine: scenario.config.engine,
    scenario,
    seed,
    interventions,
  };
  return JSON.stringify(header);
}

/** One event as one line of JSON, complete enough to check every decision without our code. */
export function formatTraceLine(event: AuroraEvent): string {
  const { count, timeUs, n, envelope, accepted, notes, sent } = event;
  const line = {
    i: count,
    t: timeUs,
    n,
    id: envelope.order,
    type: envelope.type,
    from: envelope.from,
    to: envelope.to,
    sentAt: envelope.sentUs,
    ...(envelope.timer === null ? {} : { timer: envelope.timer }),
    ...(envelope.lost === null ? {} : { lost: envelope.lost }),
    accepted,
    carries: summarizePayload(envelope),
    notes,
    sent: sent.map(sentMessageEntry),
  };
  return JSON.stringify(line);
}

/** A message on its way, told where it is sent; its arrival is an event of its own with the same id. */
const sentMessageEntry = (envelope: AuroraEnvelope): object => ({
  id: envelope.order,
  type: envelope.type,
  to: envelope.to,
  at: envelope.atUs,
  ...(envelope.lost === null ? {} : { lost: envelope.lost }),
  carries: summarizePayload(envelope),
});

/**
 * A message without what the notes tell in full: its plain fields, and of records their LSNs only.
 * Every record stands once in the trace, in the `mtr-closed` note that issued it.
 */
function summarizePayload({ message }: AuroraEnvelope): object {
  const fields: Readonly<Record<string, unknown>> = { ...message };
  const entries = Object.entries(fields).flatMap(([name, value]) => {
    if (name === 'type') return [];
    const projection = Array.isArray(value) ? LIST_PROJECTIONS[name] : undefined;
    if (projection !== undefined && Array.isArray(value))
      return [
        [
          projection.as,
          value.map((each) => (isRecord(each) ? each[projection.field] : null)),
        ] as const,
      ];
    if (VERBATIM_FIELDS.includes(name)) return [[name, value] as const];
    return isRecord(value) ? [] : [[name, value] as const];
  });
  return Object.fromEntries(entries);
}

/** What is told as it is: no note has all of it. */
const VERBATIM_FIELDS: readonly string[] = ['intervention', 'epochs', 'membership', 'result'];

/** What is told of the things in a list: of records their LSNs, of page images the pages' numbers. */
const LIST_PROJECTIONS: Readonly<Record<string, { readonly as: string; readonly field: string }>> =
  {
    records: { as: 'lsns', field: 'lsn' },
    blocks: { as: 'pages', field: 'no' },
    groups: { as: 'groups', field: 'group' },
  };
