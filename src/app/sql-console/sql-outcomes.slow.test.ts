import { describe, expect, it } from 'vitest';
import type { StatementCost } from '../../analysis/requests/cost/statement-cost.ts';
import type { NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import { recordBytes } from '../../sim/aurora/volume/record-bytes.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';
import type { Position } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';
import type { SqlOutcome } from '../store/app-store.ts';
import { skipWait } from './answer-now.ts';
import { openConsole, operateConsole } from './sql-console.testkit.ts';

const SCAN = 'SELECT * FROM orders';
const UPDATE = "UPDATE orders SET item = 'tea' WHERE id = 1010";

function costOf(outcome: SqlOutcome | undefined): StatementCost {
  if (!outcome || outcome.kind === 'waiting' || !outcome.cost) throw new Error('There is no cost.');
  return outcome.cost;
}

const pagesOf = (cost: StatementCost): number => cost.pagesFromCache + cost.pagesFromStorage;

const notesSince = <T extends NoteType>(player: RunPlayer, from: Position, type: T) =>
  player
    .events({ ...from, n: from.n + 1 })
    .flatMap(({ notes }) => notes.filter((note): note is NoteOf<T> => note.type === type));

const setLoad = (player: RunPlayer, change: Partial<WorkloadConfig>): string =>
  player.intervene({ op: 'workload', workload: { ...currentWorkload(player), ...change } });

const instance = (player: RunPlayer, id: string) =>
  player.view().instances.find((each) => each.id === id)!;

describe('the cost of a statement', () => {
  it.each(['W', 'R1'])('teaches the buffer cache of %s', async (id) => {
    const { player, store, run } = await openConsole('writes-and-reads');
    setLoad(player, { on: false });
    player.seek({ timeUs: 50_000, n: 0 });
    store.getState().setEndpoint(101, id);
    await run(SCAN);
    const select = 'SELECT * FROM orders WHERE id = 1000';
    const before = instance(player, id);
    const first = costOf(await run(select));
    const between = instance(player, id);
    const second = costOf(await run(select));
    expect(first.pagesFromStorage).toBeGreaterThan(0);
    expect(first.pagesFromStorage).toBe(between.misses - before.misses);
    expect(second).toMatchObject({ records: 0, pagesFromStorage: 0, groupsRead: [] });
    expect(second.pagesFromCache).toBe(instance(player, id).hits - between.hits);
    expect(pagesOf(second)).toBe(pagesOf(first));
  });

  it('counts the catalog page even if it was the last page used', async () => {
    const { run } = await openConsole();
    await run('SHOW TABLES');
    expect(pagesOf(costOf(await run('SHOW TABLES')))).toBe(1);
    expect(pagesOf(costOf(await run('SELECT 1')))).toBe(0);
  });

  it.each([
    UPDATE,
    'DELETE FROM orders WHERE id < 1012',
    `INSERT INTO orders VALUES ${Array.from({ length: 9 }, (_, i) => `(${i}, 'pen')`).join()}`,
    `BEGIN; ${UPDATE}; COMMIT`,
  ])('equals the redo that storage received for %s', async (sql) => {
    const { player, run } = await openConsole();
    const from = player.position();
    const cost = costOf(await run(sql));
    const sent = player.events(from).flatMap((event) => event.sent);
    const records = sent.flatMap((each) => (each.type === 'WRITE' ? each.message.records : []));
    // Purge follows in the background, and belongs to no session.
    const purged = notesSince(player, from, 'mtr-closed').filter(({ session }) => session === null);
    const own = records.filter(({ mtr }) => !purged.some((each) => each.mtr === mtr));
    expect(cost.records).toBeGreaterThan(1);
    expect(cost.records * 6).toBe(own.length);
    expect(cost.bytes * 6).toBe(own.reduce((sum, record) => sum + recordBytes(record), 0));
    expect(new Set(cost.groupsWritten)).toEqual(new Set(own.map(({ group }) => group)));
  });

  it('equals the pages that storage returned, some of them reconstructed', async () => {
    const { player, store, run } = await openConsole();
    await run("UPDATE orders SET item = 'tea' WHERE id > 1100");
    store.getState().setEndpoint(101, 'R1');
    const from = player.position();
    const cost = costOf(await run(SCAN));
    const answers = notesSince(player, from, 'page-answered');
    const pages = (notes: typeof answers): number => new Set(notes.map(({ page }) => page)).size;
    expect(cost.pagesReconstructed).toBeGreaterThan(0);
    expect(cost.pagesReconstructed).toBe(pages(answers.filter(({ applied }) => applied > 0)));
    expect(cost.pagesFromStorage).toBe(pages(answers));
    const groups = notesSince(player, from, 'page-requested').map(({ group }) => group);
    expect(new Set(cost.groupsRead)).toEqual(new Set(groups));
  });

  it.each(['cluster', 'R1'])('leaves out the other clients of %s', async (endpoint) => {
    const { player, store, run } = await openConsole('writes-and-reads');
    setLoad(player, { perSecond: 4_000 });
    const other = store.getState().openSession(endpoint);
    store.getState().setEndpoint(101, endpoint);
    const from = player.position();
    const scan = await run(SCAN);
    expect(notesSince(player, from, 'mtr-closed')).not.toEqual([]);
    expect(costOf(scan).records).toBe(0);
    expect(pagesOf(costOf(scan))).toBeGreaterThan(costOf(scan).cacheCapacity);
    // The catalog and the B+tree's path are all that one unchanged row needs.
    const one = await run('SELECT * FROM shop.orders WHERE id = 5', other);
    expect(pagesOf(costOf(one))).toBe(1 + (one.kind === 'result' ? one.pages.length : 0));
  });

  it('separates two sessions that wait for the same page on a replica', async () => {
    const { app, store, run, outcomes } = await openConsole('writes-and-reads');
    store.getState().setEndpoint(101, 'R1');
    store.getState().setDraft(101, SCAN);
    await app.sqlRunner.run(101);
    await run('SELECT * FROM orders LIMIT 1', store.getState().openSession('R1'));
    const [scan, one] = outcomes().map(costOf);
    expect(pagesOf(one!)).toBeLessThan(6);
    expect(pagesOf(scan!)).toBeGreaterThan(15);
  });

  it('includes what the writer did for a forwarded statement', async () => {
    const [direct, forwarded] = [await openConsole(), await openConsole()];
    forwarded.store.getState().setEndpoint(101, 'R1');
    await forwarded.run("SET aurora_replica_read_consistency = 'session'");
    expect(costOf(await forwarded.run(UPDATE))).toEqual(costOf(await direct.run(UPDATE)));
  });
});

describe('an outcome', () => {
  it('is the same in a reopened run, however long ago its statement ran', async () => {
    const { player, run, outcomes } = await openConsole('writes-and-reads');
    await run(UPDATE);
    await run(SCAN);
    setLoad(player, { perSecond: 4_000 });
    player.seek({ timeUs: 1_500_000, n: 0 });
    await run(SCAN);
    expect(player.cachedRange().from).toBeGreaterThan(2_000);
    const reopened = operateConsole(await createPausedTestApp());
    reopened.player.open(player.run(), player.position());
    expect(reopened.outcomes()).toEqual(outcomes());
  });

  it('survives seeking back, follows a kill before the reply, and returns with Undo', async () => {
    const { player, run, outcomes, kinds, client } = await openConsole();
    await run(SCAN);
    const { timeUs } = player.position();
    await run(UPDATE);
    const original = outcomes();
    // The writer has the records, but has not sent them.
    const logged = player
      .events({ timeUs, n: 0 })
      .find(({ notes }) => notes.some(({ type }) => type === 'mtr-closed'))!;
    const midway = { timeUs: logged.timeUs, n: logged.n };
    player.seek(midway);
    expect(outcomes()).toEqual(original);

    player.intervene({ op: 'crash', target: 'W' });
    expect(kinds()).toEqual(['result', 'waiting']);
    expect(outcomes()[0]).toBe(original[0]);
    await skipWait(player, client());
    expect(outcomes()[1]).toMatchObject({ kind: 'problem', cost: { records: 0 } });

    player.seek(midway);
    player.undo();
    expect(outcomes()).toEqual(original);
  });
});
