import { dualQuorum, type Quorum, satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import {
  modelReadQuorum,
  modelWriteQuorum,
  type SegmentKind,
  segmentKindOf,
  slotsOfModel,
} from '../../../sim/aurora/volume/quorum-model.ts';
import { AZS, azOfSlot, type Slot } from '../../../sim/aurora/volume/topology.ts';
import type { RuleId } from '../rules/rule.ts';

/**
 * What a group can lose. Writes stop where the copies that answer are no write quorum, reads where they are no read
 * quorum: then nothing can be recovered or repaired either. Data is lost where the copies that are left, those of
 * unreachable zones among them, are no read quorum: a write that only just had its quorum may be on none of them.
 */
export const LOSSES = ['writes', 'reads', 'data'] as const;
export type Loss = (typeof LOSSES)[number];

export const byLoss = <T>(of: (loss: Loss) => T): Readonly<Record<Loss, T>> => ({
  writes: of('writes'),
  reads: of('reads'),
  data: of('data'),
});

interface ModelSegment {
  /** Its zone, from 0. */
  readonly zone: number;
  readonly kind: SegmentKind;
}

/** A group under a rule. Sets of copies and of zones are numbers with a bit for each. */
export interface Group {
  readonly segments: readonly ModelSegment[];
  readonly zones: number;
  /** The copies in any of these zones. */
  within(zones: number): number;
  /** Whether something is lost while these zones are down and these copies destroyed. */
  isLost(loss: Loss, downZones: number, destroyed: number): boolean;
}

/** Every write of mirrored MySQL waits for two volumes in each of two zones (SIGMOD'17 §3.1). */
const MYSQL: readonly Slot[] = ['a', 'b', 'c', 'd'];

function quorumsOf(rule: RuleId) {
  const slots = rule === 'mysql' ? MYSQL : slotsOfModel(rule);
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
  const write: Quorum<number> = { k: MYSQL.length, of: MYSQL.map((_, member) => member) };
  return { members, write, read: dualQuorum(write) };
}

function build(rule: RuleId): Group {
  const { members, write, read } = quorumsOf(rule);
  const segments = members.map(({ slot, kind }) => ({ zone: AZS.indexOf(azOfSlot(slot)), kind }));
  const zones = new Set(segments.map(({ zone }) => zone)).size;
  /** By the copies that do not answer: they are asked for millions of times. */
  const stops = (quorum: Quorum<number>): readonly boolean[] =>
    Array.from(
      { length: 1 << segments.length },
      (_, unreachable) => !satisfiesQuorum(quorum, (i) => !has(unreachable, i)),
    );
  const lost = { writes: stops(write), reads: stops(read), data: stops(read) };
  const within = Array.from({ length: 1 << zones }, (_, down) =>
    segments.reduce((set, { zone }, i) => (has(down, zone) ? set | (1 << i) : set), 0),
  );
  return {
    segments,
    zones,
    within: (down) => within[down] ?? 0,
    isLost: (loss, down, destroyed) =>
      lost[loss][loss === 'data' ? destroyed : destroyed | (within[down] ?? 0)] ?? true,
  };
}

export const has = (set: number, member: number): boolean => ((set >> member) & 1) === 1;

/** How many a set has. */
export function sizeOfSet(set: number): number {
  let size = 0;
  for (let left = set; left !== 0; left &= left - 1) size++;
  return size;
}

const modelCache = new Map<RuleId, Group>();

export function groupUnder(rule: RuleId): Group {
  const group = modelCache.get(rule) ?? build(rule);
  modelCache.set(rule, group);
  return group;
}

/** How many nodes more are enough, at worst, to lose something while so many zones are down; null for never. */
export function enoughNodes(rule: RuleId, loss: Loss, zonesDown: number): number | null {
  const group = groupUnder(rule);
  let min: number | null = null;
  for (let down = 0; down < 2 ** group.zones; down++)
    for (let destroyed = 0; destroyed < 2 ** group.segments.length; destroyed++) {
      const nodes = sizeOfSet(destroyed);
      if (
        sizeOfSet(down) === zonesDown &&
        nodes < (min ?? Infinity) &&
        group.isLost(loss, down, destroyed)
      )
        min = nodes;
    }
  return min;
}
