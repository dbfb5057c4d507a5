import { min, range } from 'd3-array';
import { dualQuorum, type Quorum, satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import {
  modelReadQuorum,
  modelWriteQuorum,
  type SegmentKind,
  segmentKindOf,
  slotsOfModel,
} from '../../../sim/aurora/volume/quorum-model.ts';
import { AZS, azOfSlot, type Slot } from '../../../sim/aurora/volume/topology.ts';
import type { QuorumRuleId } from '../rules/quorum-rule.ts';

/**
 * The kinds of loss that a protection group can suffer.
 * - `writes`: the reachable segments do not form a write quorum.
 * - `reads`: they do not form a read quorum, so recovery and repair are also impossible.
 * - `data`: the surviving segments, including those in unreachable zones, do not form a read
 *   quorum, so a write that barely reached its quorum may be on none of them.
 */
export const LOSS_KINDS = ['writes', 'reads', 'data'] as const;
export type LossKind = (typeof LOSS_KINDS)[number];

export const mapLossKinds = <T>(
  valueFor: (loss: LossKind) => T,
): Readonly<Record<LossKind, T>> => ({
  writes: valueFor('writes'),
  reads: valueFor('reads'),
  data: valueFor('data'),
});

interface ModelSegment {
  /** The zero-based index of the segment's zone. */
  readonly zone: number;
  readonly kind: SegmentKind;
}

/**
 * A protection group under a quorum rule. Sets of segments and of zones are represented as
 * bitmasks.
 */
export interface ProtectionGroupModel {
  readonly segments: readonly ModelSegment[];
  readonly zones: number;
  segmentsInZones(zones: number): number;
  isLost(loss: LossKind, downZones: number, destroyed: number): boolean;
}

/** Every write of mirrored MySQL waits for two volumes in each of two zones (SIGMOD'17 §3.1). */
const MYSQL_SLOTS: readonly Slot[] = ['a', 'b', 'c', 'd'];

function quorumsOf(rule: QuorumRuleId) {
  const slots = rule === 'mysql' ? MYSQL_SLOTS : slotsOfModel(rule);
  const members = slots.map((slot, member) => ({
    member,
    slot,
    kind: rule === 'mysql' ? ('full' as const) : segmentKindOf(rule, slot),
  }));
  if (rule !== 'mysql')
    return {
      members,
      write: modelWriteQuorum(rule, members),
      read: modelReadQuorum(rule, members),
    };
  const write: Quorum<number> = {
    k: MYSQL_SLOTS.length,
    of: MYSQL_SLOTS.map((_, member) => member),
  };
  return { members, write, read: dualQuorum(write) };
}

function buildGroupModel(rule: QuorumRuleId): ProtectionGroupModel {
  const { members, write, read } = quorumsOf(rule);
  const segments = members.map(({ slot, kind }) => ({ zone: AZS.indexOf(azOfSlot(slot)), kind }));
  const zones = new Set(segments.map(({ zone }) => zone)).size;
  /**
   * Precomputes whether the quorum is lost for each bitmask of unreachable segments, because the
   * simulation looks this up millions of times.
   */
  const quorumLossTable = (quorum: Quorum<number>): readonly boolean[] =>
    Array.from(
      { length: 1 << segments.length },
      (_, unreachable) => !satisfiesQuorum(quorum, (i) => !hasBit(unreachable, i)),
    );
  const lost = {
    writes: quorumLossTable(write),
    reads: quorumLossTable(read),
    data: quorumLossTable(read),
  };
  const segmentsByZoneMask = Array.from({ length: 1 << zones }, (_, down) =>
    segments.reduce((mask, { zone }, i) => (hasBit(down, zone) ? mask | (1 << i) : mask), 0),
  );
  return {
    segments,
    zones,
    segmentsInZones: (down) => segmentsByZoneMask[down] ?? 0,
    isLost: (loss, down, destroyed) =>
      lost[loss][loss === 'data' ? destroyed : destroyed | (segmentsByZoneMask[down] ?? 0)] ?? true,
  };
}

export const hasBit = (mask: number, bit: number): boolean => ((mask >> bit) & 1) === 1;

export function countBits(mask: number): number {
  let size = 0;
  for (let left = mask; left !== 0; left &= left - 1) size++;
  return size;
}

const modelCache = new Map<QuorumRuleId, ProtectionGroupModel>();

export function groupModelForRule(rule: QuorumRuleId): ProtectionGroupModel {
  const group = modelCache.get(rule) ?? buildGroupModel(rule);
  modelCache.set(rule, group);
  return group;
}

/**
 * Returns the minimum number of node failures that can cause `loss` while `zonesDown` zones are
 * down, or null if node failures cannot cause it.
 */
export function minNodeFailuresForLoss(
  rule: QuorumRuleId,
  loss: LossKind,
  zonesDown: number,
): number | null {
  const group = groupModelForRule(rule);
  const canLose = (destroyed: number): boolean =>
    range(2 ** group.zones).some(
      (down) => countBits(down) === zonesDown && group.isLost(loss, down, destroyed),
    );
  return min(range(2 ** group.segments.length).filter(canLose), countBits) ?? null;
}
