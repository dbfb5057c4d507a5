import { describe, expect, it, vi } from 'vitest';
import { type FaultCase, FaultCaseRun } from './fault-matrix.testkit.ts';
import { INSTANCE_FAULT_CASES } from './fault-matrix-instances.testkit.ts';
import { STORAGE_FAULT_CASES } from './fault-matrix-storage.testkit.ts';
import { INVARIANTS } from './invariants/catalog.ts';

vi.setConfig({ testTimeout: 60_000 });

const SEEDS = [1, 2, 3];
const ROWS: readonly FaultCase[] = [...STORAGE_FAULT_CASES, ...INSTANCE_FAULT_CASES].toSorted(
  (a, b) => Number(a.id.slice(1)) - Number(b.id.slice(1)),
);

const LATER = 10_000;

function expectWrites({ writes, isPermanent }: FaultCase, run: FaultCaseRun): void {
  const { fromMs, untilMs } = run;
  if (writes === 'continue') {
    for (let ms = fromMs; ms + 100 <= untilMs; ms += 100)
      expect(run.commitsBetween(ms, ms + 100).length, `from ${ms} ms on`).toBeGreaterThan(4);
    return;
  }
  expect(run.commitsBetween()).toEqual([]);
  const after = run.commitsBetween(untilMs, LATER).length;
  if (isPermanent) expect(after).toBe(0);
  else expect(after).toBeGreaterThan(20);
}

function expectReads({ reads }: FaultCase, run: FaultCaseRun): void {
  const { sent, succeeded } = run.readCounts;
  if (reads === 'continue') expect(succeeded).toBe(sent);
  if (reads === 'from caches') expect(succeeded).toBeGreaterThan(0);
  expect(run.pagesFromStorage.length > 0).toBe(reads === 'continue');
}

describe.each(ROWS)('$id: $fault', (row) => {
  const { writes, reads, allowedViolations = [], assertions = {} } = row;
  const allowed = allowedViolations === 'all' ? INVARIANTS.map(({ id }) => id) : allowedViolations;
  const played = new Map<number, FaultCaseRun>();
  const forEachSeed = (assertion: (played: FaultCaseRun, seed: number) => void): void => {
    for (const seed of SEEDS) {
      const run = played.get(seed) ?? new FaultCaseRun(row, seed);
      played.set(seed, run);
      assertion(run, seed);
    }
  };

  const broken =
    allowedViolations === 'all'
      ? 'the invariants it is allowed to'
      : allowedViolations.join(' or ');
  it(`breaks ${broken === '' ? 'nothing' : `nothing but ${broken}`}`, () =>
    forEachSeed(({ checker }) =>
      expect(checker.violations.filter(({ invariant }) => !allowed.includes(invariant))).toEqual(
        [],
      ),
    ));
  if (writes !== undefined)
    it(`expected writes: ${writes}`, () => forEachSeed((each) => expectWrites(row, each)));
  if (reads !== undefined)
    it(`expected reads: ${reads}`, () => forEachSeed((each) => expectReads(row, each)));
  it.each(Object.entries(assertions))('%s', (_, assertion) => forEachSeed(assertion));
});

describe('the fault matrix', () => {
  it('covers F1 to F16', () => {
    const ids = [...new Set(ROWS.map(({ id }) => id))];
    expect(ids).toEqual(Array.from({ length: 16 }, (_, i) => `F${i + 1}`));
  });
});
