import type { QuorumMeterView } from '../../../../sim/aurora/view/view.ts';
import type { Quorum } from '../../../../sim/aurora/volume/quorum.ts';
import { formatCount } from '../../../../text/format.ts';

/** One term of a quorum expression: `k` of `members`. `operator` joins it to the previous row. */
export interface QuorumRow {
  readonly k: number;
  readonly members: readonly string[];
  readonly operator: 'and' | 'or' | null;
}

/**
 * Flattens a quorum expression into rows, in reading order. Works for any quorum sizes, not only 4
 * of 6.
 */
export function flattenQuorum(quorum: Quorum, operator: QuorumRow['operator'] = null): QuorumRow[] {
  if ('k' in quorum) return [{ k: quorum.k, members: quorum.of, operator }];
  const [connective, parts] =
    'and' in quorum ? (['and', quorum.and] as const) : (['or', quorum.or] as const);
  return parts.flatMap((part, index) => flattenQuorum(part, index === 0 ? operator : connective));
}

/** Returns how many of the row's members have acknowledged the meter's record, capped at `k`. */
export function countRowAcks({ k, members }: QuorumRow, { slots }: QuorumMeterView): number {
  const acked = slots.filter(({ state, member }) => state === 'acked' && members.includes(member));
  return Math.min(acked.length, k);
}

/** Describes how many acks a row has and what it is waiting for. */
export function describeAckProgress(
  row: QuorumRow,
  meter: QuorumMeterView,
  writesBlocked: boolean,
): string {
  if (meter.durable) return 'durable';
  const acked = countRowAcks(row, meter);
  const missing = row.k - acked;
  const count = `${acked} of ${row.k}`;
  if (missing === 0) return `${count}, waiting for earlier records`;
  if (writesBlocked) return `${count}, writes are waiting for a segment to return`;
  return `${count}, waiting for ${formatCount(missing, 'more ack')}`;
}

/** Formats the sizes in a quorum expression, such as "4 of 6 and 4 of 6". */
export const formatQuorumSizes = (quorum: Quorum): string =>
  flattenQuorum(quorum)
    .map(({ k, members, operator }) => `${operator ? `${operator} ` : ''}${k} of ${members.length}`)
    .join(' ');
