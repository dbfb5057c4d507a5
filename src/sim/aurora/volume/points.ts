import type { Lsn } from '../../database/ids.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { PgclRule } from '../settings/config.ts';
import { highestQuorumLsn, type Quorum, satisfiesQuorum } from './quorum.ts';
import type { GroupId, LogRecord } from './record.ts';

/**
 * The writer's view of one group's durability. It is kept only in memory and rebuilt after a crash
 * (SIGMOD'18 §2.3).
 */
export interface GroupPoints {
  /** The last acknowledged SCL of each member, in member order. The actual SCLs may be higher. */
  readonly scl: readonly Lsn[];
  readonly pgcl: Lsn;
  /** The LSN of the latest record issued for the group. */
  readonly tail: Lsn;
  /**
   * The records above the PGCL, each with a bit mask of the members that acknowledged it. Used only
   * by the `perRecord` rule.
   */
  readonly recordAcks: readonly { readonly lsn: Lsn; readonly mask: number }[];
}

/**
 * Returns the points of a group whose members are all complete up to `lsn`, with no outstanding
 * records.
 */
export const newGroupPoints = (lsn: Lsn, members: number): GroupPoints => ({
  scl: Array.from({ length: members }, () => lsn),
  pgcl: lsn,
  tail: lsn,
  recordAcks: [],
});

export function trackIssuedRecord(points: GroupPoints, lsn: Lsn, rule: PgclRule): GroupPoints {
  const { scl, pgcl } = points;
  const recordAcks =
    rule === 'perRecord' ? [...points.recordAcks, { lsn, mask: 0 }] : points.recordAcks;
  return { scl, pgcl, tail: lsn, recordAcks };
}

/**
 * Applies one member's ack and advances the PGCL (SIGMOD'18 §2.3).
 *
 * Under the `scl` rule, which is the paper's definition, the PGCL is the highest LSN up to which a
 * write quorum is complete. Under `perRecord`, which matches the paper's Figure 3, it is the
 * highest LSN up to which every record has its own write quorum, even if the segments have gaps.
 */
export function applyAck(
  points: GroupPoints,
  writeQuorum: Quorum<number>,
  rule: PgclRule,
  memberIndex: number,
  ack: { readonly scl: Lsn; readonly got: readonly Lsn[] },
): GroupPoints {
  const scl =
    ack.scl > (points.scl[memberIndex] ?? 0) ? points.scl.with(memberIndex, ack.scl) : points.scl;
  const { pgcl, tail, recordAcks } = points;
  const updated: GroupPoints = { scl, pgcl, tail, recordAcks };
  if (rule === 'perRecord') return applyAckPerRecord(updated, writeQuorum, memberIndex, ack.got);
  if (ack.scl <= pgcl || scl === points.scl) return updated;
  const quorumLsn = highestQuorumLsn(writeQuorum, (member) => scl[member] ?? 0);
  return { scl, pgcl: Math.max(pgcl, quorumLsn), tail, recordAcks };
}

/**
 * Returns the points after a membership change. `oldIndexes` holds each member's previous index, or
 * -1 for a new member. The PGCL never decreases, because durable records stay durable whether the
 * change is completed or canceled.
 */
export function remapGroupPoints(
  points: GroupPoints,
  writeQuorum: Quorum<number>,
  rule: PgclRule,
  oldIndexes: readonly number[],
): GroupPoints {
  const scl = oldIndexes.map((old) => points.scl[old] ?? 0);
  const recordAcks = points.recordAcks.map(({ lsn, mask }) => ({
    lsn,
    mask: remapAckMask(mask, oldIndexes),
  }));
  const { pgcl, tail } = points;
  if (rule === 'perRecord')
    return advancePgclPerRecord({ scl, pgcl, tail, recordAcks }, writeQuorum);
  const quorumLsn = highestQuorumLsn(writeQuorum, (member) => scl[member] ?? 0);
  return { scl, pgcl: Math.max(pgcl, quorumLsn), tail, recordAcks };
}

const remapAckMask = (mask: number, oldIndexes: readonly number[]): number =>
  oldIndexes.reduce(
    (bits, old, memberIndex) =>
      old >= 0 && (mask & (1 << old)) !== 0 ? bits | (1 << memberIndex) : bits,
    0,
  );

function applyAckPerRecord(
  points: GroupPoints,
  writeQuorum: Quorum<number>,
  memberIndex: number,
  ackedLsns: readonly Lsn[],
): GroupPoints {
  const bit = 1 << memberIndex;
  const upTo = points.scl[memberIndex] ?? 0;
  const recordAcks = points.recordAcks.map((entry) =>
    entry.lsn <= upTo || ackedLsns.includes(entry.lsn)
      ? { ...entry, mask: entry.mask | bit }
      : entry,
  );
  return advancePgclPerRecord({ ...points, recordAcks }, writeQuorum);
}

function advancePgclPerRecord(points: GroupPoints, writeQuorum: Quorum<number>): GroupPoints {
  const { recordAcks } = points;
  const firstWithoutQuorum = recordAcks.findIndex(
    ({ mask }) => !satisfiesQuorum(writeQuorum, (member) => (mask & (1 << member)) !== 0),
  );
  const durableCount = firstWithoutQuorum === -1 ? recordAcks.length : firstWithoutQuorum;
  const pgcl = recordAcks[durableCount - 1]?.lsn ?? points.pgcl;
  return { ...points, pgcl, recordAcks: recordAcks.slice(durableCount) };
}

/** The volume's VCL and VDL, and the records that are not yet durable. */
export interface VolumePoints {
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  /** All issued records above the VDL, in LSN order. */
  readonly pending: AppendLog<LogRecord>;
  /** The number of `pending` records at or below the VCL. */
  readonly belowVcl: number;
}

/** Returns the points of a volume that is durable up to `lsn`, with no outstanding records. */
export const newVolumePoints = (lsn: Lsn): VolumePoints => ({
  vcl: lsn,
  vdl: lsn,
  pending: AppendLog.empty(),
  belowVcl: 0,
});

/**
 * Advances the VCL and the VDL (SIGMOD'17 §4.1). The VCL is the highest LSN up to which every
 * record is durable in its own group, and the VDL is the highest consistency point at or below the
 * VCL.
 *
 * The VCL is not the minimum PGCL, because an idle group must not hold it back. The scan resumes at
 * the previous VCL, so it passes each record once.
 */
export function advanceVolumePoints(
  volume: VolumePoints,
  pgclOf: (group: GroupId) => Lsn,
): VolumePoints {
  let { vcl, vdl, belowVcl } = volume;
  let durableCount = 0;
  for (;;) {
    const record = volume.pending.at(belowVcl);
    if (record === undefined || record.lsn > pgclOf(record.group)) break;
    belowVcl++;
    vcl = record.lsn;
    if (!record.cpl) continue;
    vdl = record.lsn;
    durableCount = belowVcl;
  }
  if (vcl === volume.vcl) return volume;
  return {
    vcl,
    vdl,
    pending: volume.pending.drop(durableCount),
    belowVcl: belowVcl - durableCount,
  };
}
