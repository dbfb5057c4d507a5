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
 * What a group can lose. Writes stop where the copies that answer are no write quorum, reads where they are no read
 * quorum: then nothing can be recovered or repaired either. Data is lost where the copies that are left, those of
 * unreachable zones among them, are no read quorum: a write that only just had its quorum may be on none of them.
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
  /** Its zone, from 0. */
  readonly zone: number;
  readonly kind: SegmentKind;
}

/** A group under a rule. Sets of copies and of zones are numbers with a bit for each. */
export interface ProtectionGroupModel {
  readonly segments: readonly ModelSegment[];
  readonly zones: number;
  /** The copies in any of these zones. */
  segmentsInZones(zones: number): number;
  /** Whether something is lost while these zones are down and these copies destroyed. */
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
  /** By the copies that do not answer: they are asked for millions of times. */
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

/** How many a set has. */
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

/** How many nodes more are enough, at worst, to lose something while so many zones are down; null for never. */
export function minNodeFailuresForLoss(
  rule: QuorumRuleId,
  loss: LossKind,
  zonesDown: number,
): number | null {
  const group = groupModelForRule(rule);
  let min: number | null = null;
  for (let down = 0; down < 2 ** group.zones; down++)
    for (let destroyed = 0; destroyed < 2 ** group.segments.length; destroyed++) {
      const nodes = countBits(destroyed);
      if (
        countBits(down) === zonesDown &&
        nodes < (min ?? Infinity) &&
        group.isLost(loss, down, destroyed)
      )
        min = nodes;
    }
  return min;
}
