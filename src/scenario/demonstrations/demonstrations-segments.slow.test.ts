import { describe, expect, it } from 'vitest';
import { DemonstrationRunner, quantile } from './demonstration.testkit.ts';

/** Returns the commits acknowledged between two times, given in milliseconds. */
const commitsIn = (demo: DemonstrationRunner, fromMs: number, toMs: number) =>
  demo
    .notesOfType('commit-returned')
    .filter(({ atUs }) => atUs > fromMs * 1_000 && atUs <= toMs * 1_000);

describe('the loss of an AZ', () => {
  it('lets commits continue at the pace of the slowest remaining segment', () => {
    const demo = new DemonstrationRunner('zone-lost').runToMs(1_500);
    const waits = (fromMs: number, toMs: number) =>
      commitsIn(demo, fromMs, toMs).map(({ waitedUs }) => waitedUs);
    expect(waits(510, 1_500).length).toBeGreaterThan(100);
    expect(quantile(waits(510, 1_500), 0.5)).toBeGreaterThan(1.1 * quantile(waits(0, 500), 0.5));
  });
});

describe('the loss of an AZ and one more node', () => {
  const demo = new DemonstrationRunner('zone-and-one').runToMs(5_000);

  it('stops writes but not reads, until a repair restores the write quorum', () => {
    const [regained] = demo.notesOfType('write-quorum-regained');
    const filled = demo.notesOfType('hydrated').map(({ segment }) => segment);
    expect(filled).toContain('0/h@B3');
    const regainedMs = (regained?.atUs ?? 0) / 1_000;
    // The writer reports the regained quorum only at its next retry, so commits may resume slightly
    // earlier.
    expect(commitsIn(demo, 420, regainedMs - 200)).toEqual([]);
    expect(commitsIn(demo, regainedMs, 5_000).length).toBeGreaterThan(200);
    expect(demo.notesOfType('page-answered').some(({ atUs }) => atUs > 450_000)).toBe(true);
  });
});

/** Returns the epoch, step and write quorum of each membership change of group 0. */
const membershipSteps = (demo: DemonstrationRunner) =>
  demo.notesOfType('membership').map(({ epoch, step, write }) => [epoch, step, write]);

describe('a segment suspected of failure', () => {
  it('stays a member if it returns', () => {
    const demo = new DemonstrationRunner('suspect-returns').runToMs(3_000);
    expect(membershipSteps(demo).map(([epoch, , write]) => [epoch, write])).toEqual([
      [2, '4/6 of abcdef AND 4/6 of abcdeg'],
      [3, '4/6 of abcdef'],
    ]);
  });

  it('is replaced once the new segment is hydrated', () => {
    const demo = new DemonstrationRunner('suspect-replaced').runToMs(3_000);
    expect(membershipSteps(demo).map(([epoch, , write]) => [epoch, write])).toEqual([
      [2, '4/6 of abcdef AND 4/6 of abcdeg'],
      [3, '4/6 of abcdeg'],
    ]);
    const [hydrated] = demo.notesOfType('hydrated');
    const last = demo.notesOfType('membership').at(-1);
    expect(hydrated?.atUs).toBeLessThanOrEqual(last?.atUs ?? 0);
    expect(commitsIn(demo, 200, 3_000).length).toBeGreaterThan(350);
  });

  it('has a replacement that does not count as a copy until it is hydrated', () => {
    const demo = new DemonstrationRunner('suspect-replaced').runToMs(600);
    const places = () => demo.view.groups[0]?.places ?? [];
    const labels = new Set<string>();
    const acked = new Set<number>();
    for (let ms = 601; ms < 700; ms++) {
      const { flights, groups } = demo.runToMs(ms).view;
      for (const { kind, label } of flights) if (kind === 'ack') labels.add(label);
      acked.add(groups[0]?.meter?.acked ?? 0);
    }
    expect(places().some(({ replacement }) => replacement?.hydrated === false)).toBe(true);
    expect([...labels].filter((label) => !/^([1-5] of 6)?$/.test(label))).toEqual([]);
    expect(Math.max(...acked)).toBe(5);
    expect(demo.view.groups[0]?.healthy).toBe(5);
    expect(demo.runToMs(3_000).view.groups[0]?.healthy).toBe(6);
  });

  it('is replaced even if a second segment fails, and writes continue by meeting four quorums at once', () => {
    const demo = new DemonstrationRunner('second-failure').runToMs(4_000);
    const dual = demo
      .notesOfType('membership')
      .filter(({ write }) => write.split('AND').length === 4);
    expect(dual.length).toBeGreaterThan(0);
    expect(demo.notesOfType('hydrated')).toHaveLength(2);
    expect(commitsIn(demo, 200, 4_000).length).toBeGreaterThan(500);
    const [group] = demo.view.groups;
    expect(group?.segments.filter(({ state }) => state === 'complete')).toHaveLength(6);
  });
});

describe('a hot disk', () => {
  it('has its segment moved to a less busy node by a membership change', () => {
    const demo = new DemonstrationRunner('hot-disk').runToMs(3_000);
    expect(membershipSteps(demo)).toHaveLength(2);
    expect(demo.view.groups[0]?.segments.map(({ host }) => host)).toContain('B3');
  });
});

describe('patching an AZ', () => {
  it('restarts one node at a time without delaying commits', () => {
    const demo = new DemonstrationRunner('patched-zone').runToMs(3_000);
    const order = demo.notesOfType('patch').map(({ host, state }) => `${host} ${state}`);
    expect(order).toEqual(['B1 begun', 'B1 done', 'B2 begun', 'B2 done', 'B3 begun', 'B3 done']);
    expect(
      Math.max(...demo.notesOfType('commit-returned').map(({ waitedUs }) => waitedUs)),
    ).toBeLessThan(10_000);
  });
});

describe('full and tail segments', () => {
  it('accept writes with an AZ down, and only full segments serve pages', () => {
    const demo = new DemonstrationRunner('full-and-tail').runToMs(1_000);
    expect(commitsIn(demo, 310, 1_000).length).toBeGreaterThan(80);
    const servingSegments = new Set(
      demo.notesOfType('page-answered').map(({ segment }) => segment),
    );
    expect([...servingSegments].every((segment) => ['0/a', '0/c', '0/e'].includes(segment))).toBe(
      true,
    );
  });

  it('lose both quorums when all three full segments are down', () => {
    const demo = new DemonstrationRunner('full-copies-lost').runToMs(1_000);
    expect(demo.notesOfType('read-quorum-lost').map(({ group }) => group)).toEqual([0]);
    expect(demo.notesOfType('write-quorum-lost').map(({ group }) => group)).toEqual([0]);
    expect(demo.notesOfType('commit-returned')).toEqual([]);
  });
});

describe('a long AZ outage', () => {
  const demo = new DemonstrationRunner('zone-given-up').runToMs(3_000);

  it('changes the write quorum to 3 of 4 once the other four segments are complete', () => {
    expect(demo.notesOfType('membership').map(({ write }) => write)).toEqual([
      '4/6 of abcdef AND 3/4 of abcd',
      '3/4 of abcd',
    ]);
    expect(commitsIn(demo, 1_510, 2_000).length).toBeGreaterThan(60);
  });
});
