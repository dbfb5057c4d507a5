import { describe, expect, it, vi } from 'vitest';
import { pageImage } from '../../../analysis/cluster/inside/page-image.ts';
import { followedRow } from '../../../analysis/cluster/row.ts';
import { requestLabel } from '../../../analysis/cluster/values/request.ts';
import { readOwnWrites } from '../../../analysis/log/own-writes.ts';
import { describeRecord } from '../../../analysis/requests/row/describe-record.ts';
import { latestPages } from '../../../analysis/requests/row/latest-page.ts';
import { locateRow } from '../../../analysis/requests/row/locate-row.ts';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { valueInPage } from '../../../analysis/requests/row/row-value.ts';
import { readBackAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { parseSql } from '../../../sql/parse-sql.ts';
import { NULL_VALUE } from '../../../text/word.ts';
import { createPausedTestApp } from '../../app.testkit.ts';
import { EventNarrator } from '../../feeds/event-narrator.ts';
import { operateConsole } from '../../sql-console/sql-console.testkit.ts';
import { loadDetails } from '../details/load-details.ts';
import { pictureOf } from '../picture.testkit.ts';
import { SandboxPresenter } from '../sandbox-presenter.ts';

await loadDetails();

const MAX_STEPS = 20;

async function open(...statements: readonly string[]) {
  const test = await createPausedTestApp({ reducedMotion: true, hidesTools: true });
  const { app, frames } = test;
  const { player, store, run } = operateConsole(test);
  store.getState().setHidesTools(false);
  const presenter = new SandboxPresenter(app.playing);
  const settle = async (action: unknown): Promise<void> => {
    for (let idle = 0; idle < 3; idle = player.state() === 'paused' ? idle + 1 : 0) {
      await vi.dynamicImportSettled();
      frames.advance(500, 500);
    }
    await action;
  };
  const runAll = async (...all: readonly string[]): Promise<void> => {
    for (const sql of all) expect((await run(sql)).kind, sql).not.toBe('problem');
  };
  const events = () =>
    Array.from({ length: player.count() + 1 }, (_, count) => player.eventAt(count) ?? []).flat();
  const getPage = (no: number) => player.inspect((world) => latestPages(player.view(), world)(no));
  const records = () =>
    events().flatMap(({ notes }) =>
      notes.flatMap((note) => (note.type === 'mtr-closed' ? note.records : [])),
    );
  await runAll('USE shop', ...statements);
  return {
    player,
    run,
    runAll,
    getPage,
    write: () => player.lifecycles().write!,
    logLabel: () =>
      player.inspect(
        (world) =>
          readOwnWrites(player.writes(), player.view(), world, undefined).ownWrites[0]?.name,
      ),
    /** Returns the text of the picture that shows the latest statement's result. */
    drawn: () => pictureOf(presenter.screen()).texts.map(({ text }) => text),
    followedRow: () => followedRow(presenter.screen().moment, { follows: 'write' })!,
    descriptions: () => records().map(({ delta }) => describeRecord(delta)),
    /** Returns the lines of every page that the run has changed. */
    pageLines: () =>
      [...new Set(records().map(({ page }) => page))]
        .flatMap((no) => pageImage(getPage(no)!).lines)
        .map(({ key, text }) => `${key}: ${text}`),
    narration() {
      const narrator = new EventNarrator(narrateEvent, player);
      return events().flatMap((event) => narrator.rows(event).map(({ sentence }) => sentence));
    },
    async wait(us: number) {
      player.seek(endOfInstant(player.position().timeUs + us));
      await settle(player.settled());
    },
    /** Returns the first value of a query's result, as text. */
    async select(sql: string): Promise<string> {
      const outcome = await run(sql);
      return String((outcome.kind === 'result' && outcome.tables[0]?.rows[0]?.[0]) ?? 'NULL');
    },
    /** Steps through the latest statement, and returns all captions and all drawn text. */
    async stepThrough() {
      const entry = store.getState().sessions[0]!.history.at(-1)!;
      await settle(app.stepThrough(app.sqlRunner.interventionOf(entry.id)!));
      const [captions, drawn]: [string[], string[]] = [[], []];
      for (;;) {
        const screen = presenter.screen();
        captions.push(`${screen.caption.headline} ${screen.caption.detail}`);
        drawn.push(...pictureOf(screen).texts.map(({ text }) => text));
        if (screen.steps?.action === 'return' || captions.length === MAX_STEPS) break;
        await settle(presenter.controls.forward());
      }
      await settle(app.director.escape());
      return { captions: captions.join('\n'), drawn: drawn.join('\n') };
    },
  };
}

describe('a value', () => {
  it.each([
    ['DECIMAL(6,2)', '5', '19.99', '5.00', '19.99'],
    ['DECIMAL(6,3)', '-12.5', '-0.004', '-12.500', '-0.004'],
    ['DECIMAL(6,2)', '0', '7', '0.00', '7.00'],
    ['DECIMAL(6,2)', 'NULL', '0.055', 'NULL', '0.06'],
    ['DECIMAL(6,0)', '5', '1999', '5', '1999'],
    ['DOUBLE', '5', '1.50', '5', '1.5'],
    ['BIGINT', '-1', '9007199254740991', '-1', '9007199254740991'],
    ['BOOLEAN', 'TRUE', 'FALSE', '1', '0'],
    ['DATE', "'2024-12-31'", "'2025-01-05 10:00:00'", '2024-12-31', '2025-01-05'],
    ['DATETIME', 'NULL', "'2025-01-05'", 'NULL', '2025-01-05 00:00:00'],
    ['CHAR(5)', "''", "'ab  '", '', 'ab'],
    ['VARCHAR(5)', "'ab'", "''", 'ab', ''],
  ])(
    'of type %s is shown as SELECT shows %s and %s',
    async (type, first, second, before, after) => {
      const page = await open(
        `CREATE TABLE t (id INT PRIMARY KEY, v ${type})`,
        `INSERT INTO t VALUES (1, ${first})`,
      );
      expect(await page.select('SELECT v FROM t')).toBe(before);
      await page.runAll(`UPDATE t SET v = ${second} WHERE id = 1`);
      const change = rowChangeOf(page.write());
      const label = requestLabel(page.write().statement, change);
      expect(change).toMatchObject({ before: before === 'NULL' ? NULL_VALUE : before, after });
      expect(page.pageLines()).toEqual(expect.arrayContaining([`1: ${after}`, `1: was ${before}`]));
      const { captions, drawn } = await page.stepThrough();
      expect(captions).toContain(`“${after}”`);
      // The picture shortens a long value.
      expect(drawn).toContain(after.length > 9 ? after.slice(0, 9) : `“${after}”`);
      expect(drawn).toContain(before === 'NULL' ? '\nNULL\n' : `“${before}”`);
      expect(label.written).toBe(`“${after}”`);
      const quoted = [...`${captions}${drawn}`.matchAll(/“([^”…]*)”/g)].map(([, value]) => value);
      expect([before, after]).toEqual(expect.arrayContaining([...new Set(quoted)]));
      expect(await page.select('SELECT v FROM t')).toBe(after);
    },
  );

  it.each([
    ["'NULL'", 'NULL', '“NULL”', 'NULL'],
    ['NULL', "'NULL'", 'NULL', '“NULL”'],
  ])('has quotes only as text, when %s becomes %s', async (first, second, before, after) => {
    const page = await open(
      'CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(20))',
      `INSERT INTO t VALUES (1, ${first})`,
      `UPDATE t SET v = ${second} WHERE id = 1`,
    );
    expect(page.pageLines()).toEqual(expect.arrayContaining([`1: ${after}`, `1: was ${before}`]));
    expect(page.logLabel()).toBe(after);
    expect(page.drawn()).toEqual(expect.arrayContaining([after, `was ${before}`]));
    expect((await page.stepThrough()).captions).toContain(`carry ${after} to storage`);
    await page.runAll('SELECT v FROM t WHERE id = 1');
    expect((await page.stepThrough()).drawn).toContain(`read ${after}`);
  });

  it('is not read as NULL because a wide row’s last column is', async () => {
    const page = await open(
      'CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(20), note TEXT)',
      "INSERT INTO t (id, v) VALUES (1, 'Zed')",
      'SELECT * FROM t WHERE id = 1',
    );
    expect((await page.stepThrough()).drawn).toContain('read 1 row');
  });

  it('keeps its changed part, and the old one, where the picture cuts it', async () => {
    const page = await open(
      'CREATE TABLE t (id INT PRIMARY KEY, v DATETIME(6))',
      "INSERT INTO t VALUES (1, '2024-03-05 09:00:00')",
      "UPDATE t SET v = '2024-03-05 17:30:00' WHERE id = 1",
    );
    const drawn = [...page.drawn(), ...(await page.stepThrough()).drawn.split('\n')];
    const cut = drawn.filter((text) => text.includes('…'));
    expect(cut).toContainEqual(expect.stringMatching(/^was “…09:00/));
    expect(cut).toContainEqual(expect.stringMatching(/^…17:30/));
    expect(cut.filter((text) => !/09:|17:/.test(text))).toEqual([]);
  });

  it('keeps its changed part where a sentence cuts it', async () => {
    const start = 'Please leave the parcel with the neighbor at number';
    const page = await open(
      'CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(99))',
      `INSERT INTO t VALUES (1, '${start} twelve')`,
      `UPDATE t SET v = '${start} nine' WHERE id = 1`,
    );
    expect(page.logLabel()).toBe('“…nine”');
    expect(page.drawn()).toContain('was “…twelve”');
    expect((await page.stepThrough()).captions).toContain('carry “…nine” to storage');
  });

  it('has the type and the default of a column that ALTER TABLE added', async () => {
    const page = await open(
      'ALTER TABLE orders ADD COLUMN price DECIMAL(6,2) DEFAULT 2.5',
      'SELECT price FROM orders WHERE id = 1000',
    );
    const { act } = page.player.run().interventions.at(-1)!;
    const statement = act.op === 'sql' ? act.statements[0]! : expect.unreachable();
    const row = page.player.inspect((world) => locateRow(world, page.player.view(), statement))!;
    expect(valueInPage(page.getPage(row.page)!, row)).toBe('2.50');
    await page.runAll('UPDATE orders SET price = 19.99 WHERE id = 1000');
    expect(rowChangeOf(page.write())).toMatchObject({ before: '2.50', after: '19.99' });
    const prices = pageImage(page.getPage(row.page)!).lines.map(({ text }) =>
      text.split(' ').at(-1),
    );
    expect(new Set(prices)).toEqual(new Set(['2.50', '19.99']));
  });

  it('keeps its type after its table has been dropped and created with another', async () => {
    const page = await open(
      'CREATE TABLE t (id INT PRIMARY KEY, v DECIMAL(6,2))',
      'INSERT INTO t VALUES (1, 19.99)',
    );
    const dropped = page.write();
    await page.runAll(
      'DROP TABLE t',
      'CREATE TABLE t (id INT PRIMARY KEY, v INT)',
      'INSERT INTO t VALUES (1, 1999)',
    );
    expect(rowChangeOf(dropped)?.after).toBe('19.99');
    expect(rowChangeOf(page.write())?.after).toBe('1999');
  });

  it('stays in its place if it equals the key', async () => {
    const page = await open(
      'CREATE TABLE t (a INT, b INT, id INT PRIMARY KEY)',
      'INSERT INTO t VALUES (7, 2, 7)',
    );
    expect(page.pageLines()).toContain('7: 7 2');
  });
});

it.each([
  ['ascending', 1],
  ['descending', -1],
])('the writer has the followed row after %s keys have split its page', async (_, sign) => {
  const rows = Array.from({ length: 30 }, (_, k) => `(${100 + sign * k}, 'v${k}')`);
  const page = await open(
    'CREATE TABLE t (id INT PRIMARY KEY, v VARCHAR(9))',
    `INSERT INTO t VALUES ${rows.join()}`,
  );
  const row = page.followedRow();
  expect(row.page).not.toBe(rowChangeOf(page.write())?.page);
  expect(valueInPage(page.getPage(row.page)!, row)).toBe('v0');
  expect(page.drawn()).not.toContain('no row');
});

describe('a key', () => {
  it.each([
    ['DECIMAL(6,2)', '5', '5.00'],
    ['DECIMAL(6,2)', '-0.05', '-0.05'],
    ['DATE', "'2024-12-31'", '2024-12-31'],
    ['VARCHAR(9)', "'Zoë'", 'Zoë'],
  ])('of type %s is shown as SELECT shows %s', async (type, literal, key) => {
    const page = await open(
      `CREATE TABLE t (k ${type} PRIMARY KEY, v INT)`,
      `BEGIN; INSERT INTO t VALUES (${literal}, 40); ROLLBACK`,
      `INSERT INTO t VALUES (${literal}, 41)`,
    );
    expect(await page.select('SELECT k FROM t')).toBe(key);
    await page.runAll(`UPDATE t SET v = 42 WHERE k = ${literal}`);
    expect(readBackAct(page.write(), 'W')).not.toBeNull();
    expect(page.pageLines()).toEqual(
      expect.arrayContaining([`${key}: 42`, `${key}: was 41`, `${key}: did not exist`]),
    );
    expect(requestLabel(page.write().statement, rowChangeOf(page.write())).short).toBe(
      `set ${key} to “42”`,
    );
    expect((await page.stepThrough()).captions).toContain(`changed row ${key} `);
    expect(await page.run(`INSERT INTO t VALUES (${literal}, 43)`)).toMatchObject({
      message: expect.stringContaining(`Duplicate entry '${key}'`),
    });
    expect((await page.stepThrough()).captions).toContain(`Duplicate entry '${key}'`);
    expect(page.descriptions()).toEqual(
      expect.arrayContaining([
        `undo record for new row ${key}`,
        `undo record with the old row ${key}`,
        `row ${key} written`,
        `row ${key} removed`,
      ]),
    );
  });

  it('has its decimal point where pages split', async () => {
    const rows = Array.from({ length: 16 }, (_, k) => `(${k + 1}.25)`);
    const page = await open(
      'CREATE TABLE t (k DECIMAL(6,2) PRIMARY KEY)',
      `INSERT INTO t VALUES ${rows.join()}`,
    );
    expect(page.pageLines().filter((line) => /^\d.*: page \d/.test(line))).toEqual([
      expect.stringMatching(/^7\.25: /),
      expect.stringMatching(/^13\.25: /),
    ]);
    expect(page.descriptions().filter((text) => text.includes(' at key '))).toEqual([
      'page split at key 13.25',
      expect.stringMatching(/linked at key 13\.25$/),
    ]);
  });

  it('has its decimal point in lock waits and in a page that storage reconstructs', async () => {
    const page = await open(
      'CREATE TABLE t (k DECIMAL(6,2) PRIMARY KEY, v INT)',
      'INSERT INTO t VALUES (19.99, 1)',
    );
    const say = async (session: number, text: string, endpoint = 'cluster') => {
      const parsed = await parseSql(text);
      const statements = parsed.ok ? parsed.value : expect.unreachable();
      page.player.intervene({
        op: 'sql',
        session: FIRST_CONSOLE_SESSION + session,
        endpoint,
        text,
        statements,
      });
      await page.wait(50_000);
    };
    await page.wait(2_000);
    await say(3, 'SELECT * FROM shop.t', 'R1');
    await say(1, 'BEGIN; UPDATE shop.t SET v = 2');
    await say(2, 'UPDATE shop.t SET v = 3');
    const narration = page.narration().join('\n');
    expect(narration).toContain(': row 19.99 of t');
    expect(narration).toContain(': row 19.99 written');
    expect(narration).not.toContain('row 1999');
  });
});
