import { isRecord } from '../../base/json-values.ts';
import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Run } from '../run.ts';

/** The value of a trace's `format` field. The format is documented in docs/trace.md. */
export const TRACE_FORMAT = 'redoscope-trace';
const TRACE_VERSION = 1;

/** Returns the first line of a trace, which holds everything needed to reproduce the run. */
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

/**
 * Formats an event as one line of JSON, with enough detail for an external tool to check every
 * protocol decision.
 */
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
    timer: envelope.timer ?? undefined,
    lost: envelope.lost ?? undefined,
    accepted,
    carries: summarizePayload(envelope),
    notes,
    sent: sent.map(sentMessageEntry),
  };
  return JSON.stringify(line);
}

/**
 * Describes a message in the event that sends it. Its delivery is a separate event with the same
 * `id`.
 */
const sentMessageEntry = (envelope: AuroraEnvelope): object => ({
  id: envelope.order,
  type: envelope.type,
  to: envelope.to,
  at: envelope.atUs,
  lost: envelope.lost ?? undefined,
  carries: summarizePayload(envelope),
});

/**
 * Returns a message's payload without the details that notes already contain: simple fields are
 * kept, and records are reduced to their LSNs. Each record appears in full only once in a trace, in
 * the `mtr-closed` note that issued it.
 */
function summarizePayload({ message }: AuroraEnvelope): object {
  const summary: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(message)) {
    const projection = LIST_PROJECTIONS[name];
    if (projection && Array.isArray(value))
      summary[projection.as] = value.map((each) =>
        isRecord(each) ? each[projection.field] : null,
      );
    else if (name !== 'type' && (!isRecord(value) || VERBATIM_FIELDS.includes(name)))
      summary[name] = value;
  }
  return summary;
}

/** Fields that are copied in full, because no note contains all of their data. */
const VERBATIM_FIELDS: readonly string[] = ['intervention', 'epochs', 'membership', 'result'];

/**
 * For each list field, the one property to keep from its items: the LSN of a record, the number of
 * a page, or the ID of a group.
 */
const LIST_PROJECTIONS: Readonly<Record<string, { readonly as: string; readonly field: string }>> =
  {
    records: { as: 'lsns', field: 'lsn' },
    blocks: { as: 'pages', field: 'no' },
    groups: { as: 'groups', field: 'group' },
  };
