import type { Lsn } from '../../database/ids.ts';
import { AppendLog } from '../../engine/containers/append-log.ts';
import type { PgclRule } from '../settings/config.ts';
import { highestQuorumLsn, type Quorum, satisfiesQuorum } from './quorum.ts';
import type { GroupId, LogRecord } from './record.ts';

/** What the writer knows of one group's durability: ephemeral, rebuilt after a crash (SIGMOD'18 §2.3). */
export interface GroupPoints {
  /** SCL of each member as last acknowledged, in the members' order. Lower bounds of the truth. */
  readonly scl: readonly Lsn[];
  readonly pgcl: Lsn;
  /** Newest record issued for the group. */
  readonly tail: Lsn;
  /** Records above PGCL and who has them, one bit a member; kept only when single records count. */
  readonly recordAcks: readonly { readonly lsn: Lsn; readonly mask: number }[];
}

/** A group all of whose members are complete to `lsn`, with nothing under way. */
export const newGroupPoints = (lsn: Lsn, members: number): GroupPoints => ({
  scl: Array.from({ length: members }, () => lsn),
  pgcl: lsn,
  tail: lsn,
  recordAcks: [],
});

/** The group after one more record was issued for it. */
export function trackIssuedRecord(points: GroupPoints, lsn: Lsn, rule: PgclRule): GroupPoints {
  const { scl, pgcl } = points;
  const recordAcks =
    rule === 'perRecord' ? [...points.recordAcks, { lsn, mask: 0 }] : points.recordAcks;
  return { scl, pgcl, tail: lsn, recordAcks };
}

/**
 * One acknowledgement (SIGMOD'18 §2.3). By SCL, the definition: PGCL is the greatest LSN up to which a
 * write quorum is complete. By record, as Figure 3 of that paper counts: the greatest LSN below which
 * every record has a quorum of copies of its own, holes or not. `at` is the position of the member.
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
 * The points after the members have changed: `from` gives the old position of each new one, -1 for those
 * that are new. PGCL never goes back: what was durable is so for either outcome of the change.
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

/** The volume's points, and the records they have yet to pass. */
export interface VolumePoints {
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  /** Every issued record above VDL, in order. */
  readonly pending: AppendLog<LogRecord>;
  /** How many of them lie at or below VCL. */
  readonly belowVcl: number;
}

/** A volume that is durable to `lsn`, with nothing under way. */
export const newVolumePoints = (lsn: Lsn): VolumePoints => ({
  vcl: lsn,
  vdl: lsn,
  pending: AppendLog.empty(),
  belowVcl: 0,
});

/**
 * VCL is the highest LSN such that every record at or below it is durable in its own group, and VDL the
 * highest consistency point at or below VCL (SIGMOD'17 §4.1). Not the least PGCL: an idle group has
 * nothing outstanding and holds nobody back. Each record is passed once.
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
