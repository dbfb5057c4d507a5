import { describe, expect, it } from 'vitest';
import { DemonstrationRunner, quantile } from './demonstration.testkit.ts';

describe('a transaction that spans two protection groups', () => {
  const demo = new DemonstrationRunner('two-groups').runToMs(100);

  it('commits only after all its records reach a write quorum in both groups', () => {
    const groups = new Set(
      demo.notesOfType('mtr-closed').flatMap(({ records }) => records.map((r) => r.group)),
    );
    expect(groups.size).toBeGreaterThan(1);
    const [commit] = demo.notesOfType('commit-returned');
    expect(demo.notesOfType('commit-returned')).toHaveLength(1);
    for (const group of groups) {
      const durable = demo.notesOfType('pgcl').filter((point) => point.group === group);
      const last = Math.max(
        ...demo
          .notesOfType('mtr-closed')
          .flatMap(({ records }) =>
            records
              .filter((r) => r.group === group && r.lsn <= (commit?.lsn ?? 0))
              .map((r) => r.lsn),
          ),
      );
      const reached = durable.find(({ to }) => to >= last);
      expect(reached?.atUs).toBeLessThanOrEqual(commit?.atUs ?? 0);
    }
  });
});

describe('a lost packet', () => {
  const demo = new DemonstrationRunner('lost-packet').runToMs(900);

  it('does not block the commit, and gossip fills the gap', () => {
    expect(demo.events.filter(({ envelope }) => envelope.lost !== null)).toHaveLength(1);
    expect(demo.notesOfType('commit-returned')).toHaveLength(2);
    expect(demo.notesOfType('gap-found').map(({ segment }) => segment)).toContain('1/c');
    expect(demo.notesOfType('gossip-filled').map(({ segment }) => segment)).toContain('1/c');
    const group = demo.view.groups[1];
    expect(new Set(group?.segments.map(({ scl }) => scl)).size).toBe(1);
  });
});

/**
 * Returns a demonstration's consistency points, renumbered as in the paper's figure, where the
 * first record has LSN 100.
 */
function figurePoints(id: string): {
  readonly pgcl: number[];
  readonly vcl: number;
  readonly scl: number[][];
} {
  const demo = new DemonstrationRunner(id).runToMs(30);
  const first = demo.notesOfType('mtr-closed')[0]?.records[0]?.lsn ?? 0;
  const toFigureLsn = (lsn: number): number => (lsn < first ? 0 : lsn - first + 100);
  const { groups, volume } = demo.view;
  return {
    pgcl: groups.slice(1).map(({ pgcl }) => toFigureLsn(pgcl)),
    vcl: toFigureLsn(volume.vcl),
    scl: groups.slice(1).map(({ segments }) => segments.map(({ scl }) => toFigureLsn(scl))),
  };
}

describe('Figure 3 of the 2018 paper', () => {
  it('gives the consistency points that the text defines, when counting by SCL', () => {
    expect(figurePoints('figure-3')).toEqual({
      pgcl: [103, 102],
      vcl: 103,
      scl: [
        [101, 105, 107, 103, 103, 101],
        [106, 100, 102, 100, 102, 106],
      ],
    });
  });

  it('gives the consistency points that the figure shows, when counting per record', () => {
    expect(figurePoints('figure-3-counted')).toMatchObject({ pgcl: [103, 104], vcl: 104 });
  });
});

describe('a log that is complete but not durable', () => {
  it('has a VDL of 1000, the last consistency point below its VCL of 1007', () => {
    const { volume } = new DemonstrationRunner('complete-not-durable').runToMs(20).view;
    expect(volume).toMatchObject({ vcl: 1007, vdl: 1000, allocated: 1100 });
  });
});

describe('a slow node', () => {
  it('barely affects commit latency', () => {
    const commits = new DemonstrationRunner('slow-node')
      .runToMs(1_000)
      .notesOfType('commit-returned');
    const waits = (slow: boolean) =>
      commits.filter(({ atUs }) => atUs > 100_000 === slow).map(({ waitedUs }) => waitedUs);
    expect(waits(true).length).toBeGreaterThan(100);
    expect(quantile(waits(true), 0.5)).toBeLessThan(quantile(waits(false), 0.5) * 1.2);
  });
});

describe('the allocation limit', () => {
  const demo = new DemonstrationRunner('allocation-limit');

  it('stalls the writer 20 LSNs above the VDL', () => {
    const { volume } = demo.runToMs(399).view;
    expect(demo.notesOfType('allocation-stalled').length).toBeGreaterThan(0);
    expect(volume.allocated - volume.vdl).toBeGreaterThan(15);
    expect(volume.allocated - volume.vdl).toBeLessThanOrEqual(20);
    expect(demo.notesOfType('commit-returned').filter(({ atUs }) => atUs > 20_000)).toEqual([]);
  });

  it('lets the writer resume when the segments reconnect', () => {
    demo.runToMs(1_000);
    expect(demo.notesOfType('commit-returned').length).toBeGreaterThan(50);
    expect(demo.notesOfType('allocation-resumed').length).toBeGreaterThan(0);
  });
});
