import { describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { buildCommitsTable } from './commits-table.ts';
import { buildCostTable } from './cost-table.ts';
import { buildEventsTable } from './events-table.ts';
import type { ExportedTable } from './table-formats.ts';

const LINK = 'https://example.test/#v1';

const columnOf = ({ columns, rows }: ExportedTable, key: string) => {
  const at = columns.findIndex((each) => each.key === key);
  return rows.map((row) => row[at]);
};

async function playerAt(timeUs: number) {
  const { app, api } = await createPausedTestApp();
  await api.seek(timeUs);
  return app.player;
}

describe('buildEventsTable', () => {
  it('lists every event up to the playhead, in order', async () => {
    const player = await playerAt(12_850);
    const table = await buildEventsTable(player, LINK);
    const events = columnOf(table, 'event').map(Number);
    expect(events).toEqual(events.toSorted((a, b) => a - b));
    expect(new Set(events).size).toBe(player.count());
    expect(table.range).toBe(`Events 1 to ${player.count()}, up to this moment.`);
    const times = columnOf(table, 'timeUs').map(Number);
    expect(Math.max(...times)).toBeLessThanOrEqual(12_850);
    expect(columnOf(table, 'beat')).toContain('commit-returned');
  });

  it('reports that earlier events have been evicted', async () => {
    const player = await playerAt(5_000);
    const evictedPlayer = { ...player, cachedRange: () => ({ from: 11, to: player.count() }) };
    const table = await buildEventsTable(
      { ...evictedPlayer, run: player.run, eventAt: player.eventAt },
      LINK,
    );
    expect(columnOf(table, 'event')[0]).toBe(11);
    expect(table.range).toMatch(
      /^Events 11 to \d+, up to this moment\. Earlier events are no longer/,
    );
  });

  it('reports that there are no events yet', async () => {
    const player = await playerAt(0);
    const emptyPlayer = { ...player, count: () => 0, cachedRange: () => ({ from: 1, to: 0 }) };
    const { rows, range } = await buildEventsTable({ ...emptyPlayer, run: player.run }, LINK);
    expect([rows, range]).toEqual([[], 'No events yet.']);
  });
});

describe('buildCommitsTable', () => {
  it('has one row per acknowledged commit', async () => {
    const player = await playerAt(60_000);
    const table = buildCommitsTable(player, LINK, null);
    expect(table.rows).toHaveLength(player.view().counters.commits);
    expect(table.range).toMatch(/^\d+ commits, from the beginning to 60\.000 ms\.$/);
    const [queued, answered, waited] = ['queuedUs', 'answeredUs', 'waitedUs'].map((key) =>
      Number(columnOf(table, key)[0]),
    );
    expect(answered! - queued!).toBe(waited);
    // The fourth acknowledgment completes the write quorum.
    expect(columnOf(table, 'quorumUs')).toEqual(columnOf(table, 'ack4Us'));
  });

  it('has one cell per column in every row, as does the events table', async () => {
    const player = await playerAt(20_000);
    for (const { columns, rows } of [
      await buildEventsTable(player, LINK),
      buildCommitsTable(player, LINK, null),
    ])
      expect(new Set(rows.map((row) => row.length))).toEqual(new Set([columns.length]));
  });
});

it("buildCostTable reports the usage so far and the monthly cost at the user's prices", async () => {
  const player = await playerAt(60_000);
  const table = buildCostTable(player, LINK, { ios: 1_000 });
  const [writes, reads, storage] = table.rows;
  const [, , used, month, standard] = writes ?? [];
  expect(Number(used)).toBeGreaterThan(10);
  expect(Number(month)).toBeCloseTo((Number(used) / 0.06) * 730 * 3_600, -3);
  expect(Number(standard)).toBeCloseTo(Number(month) / 1_000, 1);
  expect(reads).toHaveLength(table.columns.length);
  expect(storage).toEqual(['Storage', 'GB', null, 40, 4, 9]);
  expect(table.range).toMatch(
    /^I\/O-Optimized is cheaper.* 0\.000 ms to 60\.000 ms; prices: some edited/,
  );
  expect(table.columns.at(-1)?.heading).toMatch(/for 3\s×\sdb\.r6g\.large\)$/);
});
