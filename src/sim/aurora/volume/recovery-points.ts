import type { Lsn } from '../../database/ids.ts';
import type { TruncationRange } from './epochs.ts';
import type { LogRecord } from './record.ts';

/** A segment's report of its log to a recovering writer. It excludes annulled records. */
export interface RecoveryResponse {
  readonly scl: Lsn;
  /**
   * The latest VDL that the segment received from the writer. All records up to this LSN reached a
   * write quorum, but this segment need not have them.
   */
  readonly hint: Lsn;
  /** The LSN of the group's last record before those in `records`. */
  readonly tail: Lsn;
  /**
   * All records that the segment holds above the lower of `hint` and `scl`, in LSN order. There may
   * be gaps.
   */
  readonly records: readonly LogRecord[];
}

/**
 * How recovery determines the LSN up to which a group is complete. `union` combines the records in
 * all responses. `max-scl` takes the highest reported SCL, which is unsafe if the writer counted
 * acks per record.
 */
export type RecoveryRule = 'union' | 'max-scl';

interface RecoveredGroup {
  /** The LSN up to which the responding segments together hold all of the group's records. */
  readonly completeLsn: Lsn;
  /** The LSN of the group's last record at or below the recovered VDL. */
  readonly tail: Lsn;
  /**
   * The records at or below the recovered VDL that may not have reached a write quorum, in LSN
   * order.
   */
  readonly surviving: readonly LogRecord[];
  /** All of the group's reported records at or below the recovered VDL, in LSN order. */
  readonly records: readonly LogRecord[];
}

/** The volume's consistency points, as recovered from a read quorum of every group. */
export interface RecoveredPoints {
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  /**
   * The highest VDL that any segment reported. Records up to this LSN were already known to be
   * durable.
   */
  readonly floor: Lsn;
  readonly groups: readonly RecoveredGroup[];
  /** Records found above the recovered VDL. */
  readonly annulled: readonly LogRecord[];
}

/**
 * Recovers the volume's consistency points after the writer is lost (SIGMOD'17 §4.3, '18 §2.4).
 * `groups` must contain the responses of a read quorum of every group.
 *
 * It first finds the LSN up to which each group's responses have no gap. It then follows the volume
 * chain from the highest reported VDL to find the VCL (protocol choice: the papers keep that chain
 * as a fallback and do not specify the rule). The VDL is the highest consistency point at or below
 * the VCL. Acknowledged writes always survive, and unacknowledged writes may survive.
 */
export function recoverPoints(
  groups: readonly (readonly RecoveryResponse[])[],
  rule: RecoveryRule,
): RecoveredPoints {
  const floor = Math.max(...groups.flat().map(({ hint }) => hint));
  const recordsByGroup = groups.map(mergeRecords);
  const complete = groups.map((responses, i) =>
    groupCompleteLsn(responses, recordsByGroup[i] ?? [], rule),
  );
  const sorted = recordsByGroup.flat().sort(byLsn);
  const { vcl, vdl } = followVolumeChain(sorted, floor, ({ group }) => complete[group] ?? 0);
  return {
    vcl,
    vdl,
    floor,
    groups: groups.map((responses, i) => {
      const records = (recordsByGroup[i] ?? []).filter(({ lsn }) => lsn <= vdl);
      const last = records[records.length - 1]?.lsn ?? 0;
      const tail = Math.max(last, ...responses.map((response) => response.tail));
      const surviving = records.filter(({ lsn }) => lsn > floor);
      return { completeLsn: complete[i] ?? 0, tail, surviving, records };
    }),
    annulled: sorted.filter(({ lsn }) => lsn > vdl),
  };
}

/**
 * Lowers each hint that lies beyond every group's gap-free log to the response's own `tail`
 * (protocol choice). A segment that restarts receives the VDL before the records that it missed. If
 * the read and write quorums do not overlap, no response may have those records.
 */
export function withVerifiedHints(
  groups: readonly (readonly RecoveryResponse[])[],
  ranges: readonly TruncationRange[],
  rule: RecoveryRule,
): readonly (readonly RecoveryResponse[])[] {
  const completeLsn = Math.max(
    ...groups.map((responses) => groupCompleteLsn(responses, mergeRecords(responses), rule)),
  );
  // A new writer's VDL starts at the end of its truncation range, where there is no record.
  const lastRecordAt = (hint: Lsn): Lsn =>
    ranges.reduceRight((lsn, { above, upTo }) => (lsn === upTo ? above : lsn), hint);
  return groups.map((responses) =>
    responses.map((response) =>
      lastRecordAt(response.hint) <= completeLsn ? response : { ...response, hint: response.tail },
    ),
  );
}

type StoredLog = Pick<RecoveryResponse, 'scl' | 'records'>;

/** Returns the LSN up to which some logs of one group together have no gap. */
export const combinedCompleteLsn = (logs: readonly StoredLog[]): Lsn =>
  groupCompleteLsn(logs, mergeRecords(logs), 'union');

const byLsn = (a: LogRecord, b: LogRecord): number => a.lsn - b.lsn;

function mergeRecords(responses: readonly StoredLog[]): readonly LogRecord[] {
  const found = new Map<Lsn, LogRecord>();
  for (const { records } of responses) for (const record of records) found.set(record.lsn, record);
  return [...found.values()].sort(byLsn);
}

/**
 * Returns the LSN up to which a group is complete. It starts from the highest reported SCL. Under
 * the `union` rule, records from any response can extend the chain from there.
 */
function groupCompleteLsn(
  responses: readonly StoredLog[],
  records: readonly LogRecord[],
  rule: RecoveryRule,
): Lsn {
  let complete = Math.max(0, ...responses.map(({ scl }) => scl));
  if (rule === 'max-scl') return complete;
  for (const { lsn, prevSegmentLsn } of records) {
    if (prevSegmentLsn > complete) break;
    complete = Math.max(complete, lsn);
  }
  return complete;
}

/**
 * Follows the volume chain upward from `floor`, and stops at a gap or at a record above its group's
 * complete LSN.
 */
function followVolumeChain(
  sorted: readonly LogRecord[],
  floor: Lsn,
  completeLsnOf: (record: LogRecord) => Lsn,
): Pick<RecoveredPoints, 'vcl' | 'vdl'> {
  let vcl = floor;
  let vdl = floor;
  for (const record of sorted) {
    if (record.lsn <= vcl) continue;
    if (record.prevVolumeLsn > vcl || record.lsn > completeLsnOf(record)) break;
    vcl = record.lsn;
    if (record.cpl) vdl = vcl;
  }
  return { vcl, vdl };
}

/**
 * Returns the LSN range that a recovery annuls: from the recovered VDL up to a bound that no
 * earlier writer can have exceeded (SIGMOD'17 §4.3).
 *
 * The bound is `allocationLimit` above the VDL or above the end of the highest existing range,
 * whichever is higher (protocol choice). The existing ranges matter because an earlier writer may
 * have allocated LSNs above its own range without making any of them durable.
 */
export function nextTruncationRange(
  epoch: number,
  vdl: Lsn,
  ranges: readonly TruncationRange[],
  allocationLimit: number,
): TruncationRange {
  const highest = Math.max(vdl, ...ranges.map(({ upTo }) => upTo));
  return { epoch, above: vdl, upTo: highest + allocationLimit };
}

/** True if the record lies in a truncation range and was issued in an epoch before that range. */
export const isAnnulled = (
  ranges: readonly TruncationRange[],
  { lsn, epoch }: Pick<LogRecord, 'lsn' | 'epoch'>,
): boolean =>
  ranges.length > 0 &&
  ranges.some((range) => epoch < range.epoch && lsn > range.above && lsn <= range.upTo);
