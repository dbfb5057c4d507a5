import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Lsn } from '../../database/ids.ts';
import {
  combinationsOfThree,
  figureRecord,
  groupMembers,
  recoveryResponseOf,
} from './figure-three.testkit.ts';
import type { LogRecord } from './record.ts';
import {
  isAnnulled,
  nextTruncationRange,
  type RecoveredPoints,
  type RecoveryResponse,
  type RecoveryRule,
  recoverPoints,
} from './recovery-points.ts';

const recover = (
  one: readonly string[],
  two: readonly string[],
  rule: RecoveryRule,
): RecoveredPoints =>
  recoverPoints([one.map(recoveryResponseOf), two.map(recoveryResponseOf)], rule);

/**
 * Counts how often each VCL is recovered, over all combinations of the two groups' read quorums.
 */
function countRecoveredVcls(rule: RecoveryRule): Readonly<Record<number, number>> {
  const counts: Record<number, number> = {};
  for (const one of combinationsOfThree(groupMembers(1)))
    for (const two of combinationsOfThree(groupMembers(2))) {
      const { vcl } = recover(one, two, rule);
      counts[vcl] = (counts[vcl] ?? 0) + 1;
    }
  return counts;
}

describe('recovery from the state of Figure 3', () => {
  const ROWS = [
    ['D1 E1 F1', 'C2 D2 E2', 'union', 103, 104, 104, 104, 124, 125],
    ['A1 B1 F1', 'A2 B2 C2', 'union', 107, 106, 107, 107, 127, 128],
    ['A1 E1 F1', 'C2 D2 E2', 'union', 107, 104, 105, 104, 124, 125],
    ['D1 E1 F1', 'B2 C2 D2', 'max-scl', 103, 102, 103, 101, 121, 122],
  ] as const;

  it.each(ROWS)(
    'responses from %s and %s, rule %s: groups complete to %i and %i, VCL %i, VDL %i, annulled up to %i, next LSN %i',
    (one, two, rule, c1, c2, vcl, vdl, upTo, nextLsn) => {
      const recovered = recover(one.split(' '), two.split(' '), rule);
      expect(recovered.groups.map(({ completeLsn }) => completeLsn)).toEqual([c1, c2]);
      expect([recovered.vcl, recovered.vdl]).toEqual([vcl, vdl]);
      const range = nextTruncationRange(2, recovered.vdl, [], 20);
      expect(range).toEqual({ epoch: 2, above: vdl, upTo });
      expect(range.upTo + 1).toBe(nextLsn);
    },
  );

  it('keeps complete but unacknowledged records, and annuls those above the VDL', () => {
    const recovered = recover(['A1', 'E1', 'F1'], ['C2', 'D2', 'E2'], 'union');
    expect(recovered.groups.map(({ tail }) => tail)).toEqual([103, 104]);
    expect(recovered.groups.map(({ surviving }) => surviving.map(({ lsn }) => lsn))).toEqual([
      [101, 103],
      [100, 102, 104],
    ]);
    expect(recovered.annulled.map(({ lsn }) => lsn)).toEqual([105, 107]);
  });

  it('finds different VCLs across the 20 × 20 read quorums with the union rule', () => {
    expect(countRecoveredVcls('union')).toEqual({ 104: 20, 105: 19, 107: 361 });
  });

  it('finds different VCLs across the 20 × 20 read quorums with the max-scl rule', () => {
    expect(countRecoveredVcls('max-scl')).toEqual({ 103: 80, 104: 64, 106: 96, 107: 160 });
  });

  it('never finds a VCL below the one that the old writer reached under the matching PGCL rule', () => {
    expect(Math.min(...Object.keys(countRecoveredVcls('union')).map(Number))).toBe(104);
    expect(Math.min(...Object.keys(countRecoveredVcls('max-scl')).map(Number))).toBe(103);
  });
});

describe('a truncation range', () => {
  it('extends past the previous range, because an earlier writer may have allocated LSNs above it', () => {
    const first = nextTruncationRange(2, 104, [], 20);
    expect(nextTruncationRange(3, 104, [first], 20)).toEqual({ epoch: 3, above: 104, upTo: 144 });
    expect(nextTruncationRange(3, 130, [first], 20)).toEqual({ epoch: 3, above: 130, upTo: 150 });
  });

  it('spans the LSN allocation limit, so it covers every in-flight record', () => {
    const range = nextTruncationRange(2, 1_000, [], 10_000_000);
    expect(range).toEqual({ epoch: 2, above: 1_000, upTo: 10_001_000 });
  });

  it('annuls records of older epochs above its lower bound, and none of its own epoch', () => {
    const ranges = [
      { epoch: 2, above: 104, upTo: 124 },
      { epoch: 3, above: 126, upTo: 150 },
    ];
    const annulled = (lsn: Lsn, epoch: number): boolean =>
      isAnnulled(ranges, figureRecord(lsn, epoch));
    expect([annulled(104, 1), annulled(105, 1), annulled(124, 1)]).toEqual([false, true, true]);
    expect([annulled(125, 2), annulled(126, 2), annulled(127, 2)]).toEqual([false, false, true]);
    expect([annulled(151, 3), annulled(127, 3)]).toEqual([false, false]);
  });
});

/**
 * Generates a log for two groups, with a random bit mask per record of the segments that store it.
 */
const storedLogArbitrary = fc
  .array(fc.tuple(fc.boolean(), fc.boolean(), fc.integer({ min: 0, max: 63 })), { maxLength: 12 })
  .map((entries) => {
    const last = [0, 0];
    const records = entries.map(([odd, ends], i): LogRecord => {
      const group = odd ? 1 : 0;
      const prevSegmentLsn = last[group] ?? 0;
      last[group] = i + 1;
      return {
        ...figureRecord(i + 1),
        group,
        prevSegmentLsn,
        prevVolumeLsn: i,
        cpl: ends || i === entries.length - 1,
      };
    });
    return { records, masks: entries.map(([, , mask]) => mask) };
  });

describe('recovery from any read quorums', () => {
  it('recovers at least the previous VDL and ends at a consistency point', async () => {
    await fc.assert(
      fc.property(storedLogArbitrary, fc.nat(19), fc.nat(19), ({ records, masks }, one, two) => {
        const heldBy = (slot: number, group: number): readonly LogRecord[] =>
          records.filter((r, i) => r.group === group && ((masks[i] ?? 0) & (1 << slot)) !== 0);
        const responseOf = (slot: number, group: number): RecoveryResponse => {
          const held = heldBy(slot, group);
          let scl = 0;
          for (const { lsn, prevSegmentLsn } of held) if (prevSegmentLsn === scl) scl = lsn;
          return { scl, hint: 0, tail: 0, records: held };
        };
        const slots = combinationsOfThree([...'012345']);
        const chosen = [slots[one]!, slots[two]!].map((three, group) =>
          three.map((slot) => responseOf(Number(slot), group)),
        );
        const pgcl = [0, 1].map(
          (group) =>
            [0, 1, 2, 3, 4, 5].map((slot) => responseOf(slot, group).scl).sort((a, b) => b - a)[3]!,
        );
        const lost = records.find(({ lsn, group }) => lsn > pgcl[group]!);
        const before = records.filter(({ lsn, cpl }) => cpl && lsn < (lost?.lsn ?? 99));
        const vdlBefore = before.at(-1)?.lsn ?? 0;
        const { vcl, vdl, groups, annulled } = recoverPoints(chosen, 'union');
        expect(vdl).toBeGreaterThanOrEqual(vdlBefore);
        expect(vdl).toBeLessThanOrEqual(vcl);
        expect(vdl === 0 || records[vdl - 1]?.cpl).toBe(true);
        expect(annulled.every(({ lsn }) => lsn > vdl)).toBe(true);
        groups.forEach(({ tail, surviving }, group) => {
          const kept = records.filter((r) => r.group === group && r.lsn <= vdl);
          expect(tail).toBe(kept.at(-1)?.lsn ?? 0);
          expect(surviving.map(({ lsn }) => lsn)).toEqual(kept.map(({ lsn }) => lsn));
        });
      }),
      { numRuns: 500 },
    );
  });
});
