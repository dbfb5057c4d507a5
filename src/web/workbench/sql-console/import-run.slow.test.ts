import { range } from 'd3-array';
import { describe, expect, it, vi } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import type { AppServices } from '../../../app/app.ts';
import { parseRunSource } from '../../../app/console/console-runs.ts';
import { serializeScenarioFile } from '../../../scenario/files/file.ts';
import { activeReport, dropFile, queryRows } from './import.testkit.ts';
import { previewStore } from './preview/open-preview.ts';

/** Creates an app whose cluster has no background load, with the given settings. */
async function createQuietApp(config: object = {}) {
  const test = await createPausedTestApp();
  const source = parseRunSource({ scenario: { id: 'quiet', config } });
  if (!source.ok) throw new Error(source.problem);
  test.app.player.open(source.value.run);
  return test;
}

const csvWithRows = (count: number, word = 'word'): string =>
  ['id,word', ...range(1, count + 1).map((id) => `${id},${word} ${id}`)].join('\n');

const dumpOfTable = (name: string, count: number): string =>
  `CREATE TABLE ${name} (id INT PRIMARY KEY);
  INSERT INTO ${name} VALUES ${range(count).map((id) => `(${id})`)};`;

const lastToast = ({ store }: AppServices) => store.getState().toasts.at(-1)?.text;

describe('the row limit', () => {
  it('imports the first 600 rows, says so, and can save them', async () => {
    const { app, address } = await createQuietApp();
    const report = await dropFile(app, 't.csv', csvWithRows(601, 'x'.repeat(1_900)));
    expect(report?.tables).toMatchObject([
      { rows: 600, notice: 'Imported the first 600 of 601 rows (the limit is 600).' },
    ]);
    const run = app.player.run();
    // The run is too large for a link, so the browser's history entry must hold it.
    expect(address.state().run).toEqual(run);
    const reopened = parseRunSource(serializeScenarioFile(run));
    expect(reopened.ok && reopened.value.run.interventions).toEqual(run.interventions);
    expect(await queryRows(app, 'SELECT COUNT(*), MAX(id) FROM t')).toEqual([[600, 600]]);
  });

  it('keeps every definition and the rows that fit when the volume is full', async () => {
    const { app } = await createQuietApp({ groups: 2, pagesPerGroup: 31, maxGroups: 2 });
    const report = await dropFile(app, 't.sql', dumpOfTable('a', 500) + dumpOfTable('b', 5));
    const [a, b] = report?.tables ?? [];
    expect(a?.rows).toBeGreaterThan(0);
    expect(a?.notice).toMatch(
      `The import stopped after ${a?.rows} of 500 rows. The volume is full`,
    );
    expect(b?.notice).toMatch('The import stopped after 0 of 5 rows. The volume is full');
    expect(await queryRows(app, 'SELECT COUNT(*) FROM a')).toEqual([[a?.rows]]);
    expect(await queryRows(app, 'SELECT COUNT(*) FROM b')).toEqual([[0]]);
  });
});

it('skips and names each bad row, and gives the others consecutive keys', async () => {
  const { app } = await createQuietApp();
  const rows = ['(1)', '(999)', '(3)', '(4 4)', `('${'5'.repeat(4_000)}')`, '(NULL)', '(7)'];
  const dump = `CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n TINYINT NOT NULL);
    INSERT INTO t (n) VALUES ${rows};`;
  const report = await dropFile(app, 't.sql', dump);
  expect(report?.tables[0]?.skipped.map(({ number }) => number)).toEqual([2, 4, 5, 6]);
  // A position would refer to the statement that was built for the row, not to the file.
  expect(report?.tables[0]?.skipped[1]?.problem).toBe('Syntax error near “4)”.');
  expect(await queryRows(app, 'SELECT * FROM t')).toEqual([
    [1, 1],
    [2, 3],
    [3, 7],
  ]);
});

it('changes the run once, so that one Undo removes the import and Redo restores it', async () => {
  const { app } = await createQuietApp();
  const { player } = app;
  const before = player.run();
  const runs = new Set([before]);
  player.subscribe(() => runs.add(player.run()));
  await dropFile(app, 't.csv', csvWithRows(100));
  expect(runs.size).toBe(2);
  player.undo();
  expect(player.run()).toBe(before);
  player.redo();
  expect(await queryRows(app, 'SELECT COUNT(*) FROM t')).toEqual([[100]]);
});

describe('an import that does not finish', () => {
  /** Imports 100 rows, and calls `interrupt` once, when some of them have been loaded. */
  async function importAndInterrupt(app: AppServices, interrupt: () => void): Promise<void> {
    const unsubscribe = app.store.subscribe(({ importProgress }) => {
      if (!importProgress?.completedRows) return;
      unsubscribe();
      interrupt();
    });
    await dropFile(app, 't.csv', csvWithRows(100));
  }

  it('leaves the run, its history and the sessions unchanged on cancel', async () => {
    const { app } = await createQuietApp();
    const { player, store } = app;
    const snapshot = () => {
      const { sessions, activeSession, importProgress, dialog } = store.getState();
      const history = [player.canUndo(), player.canRedo(), player.branches()];
      return [
        player.run(),
        player.position(),
        player.hash(),
        history,
        sessions,
        activeSession,
        importProgress,
        dialog,
      ];
    };
    const before = snapshot();
    await importAndInterrupt(app, () => store.getState().openDialog(null));
    expect(snapshot()).toEqual(before);
    expect(lastToast(app)).toBe('The import was canceled. The run is unchanged.');
  });

  it('shows its dialog while it reads a large file, and can be canceled there', async () => {
    const { app } = await createQuietApp();
    const { player, store } = app;
    const unsubscribe = store.subscribe(({ dialog, importProgress }) => {
      if (dialog !== 'import' || importProgress?.totalRows !== null) return;
      unsubscribe();
      queueMicrotask(() => store.getState().openDialog(null));
    });
    await dropFile(app, 't.sql', `-- ${'x'.repeat(500_000)}\n${dumpOfTable('t', 3)}`);
    expect([player.run().interventions, store.getState().importProgress]).toEqual([[], null]);
    expect(lastToast(app)).toBe('The import was canceled. The run is unchanged.');
  });

  it('takes the import out of the run again if it is canceled during the replay', async () => {
    const { app, frames } = await createQuietApp();
    const { player, store } = app;
    const before = [player.run(), player.position(), player.hash(), player.canUndo()];
    // A slow clock makes the replay take several time slices.
    frames.costMs = 10;
    const unsubscribe = player.subscribe(() => {
      if (player.state() !== 'seeking') return;
      unsubscribe();
      queueMicrotask(() => store.getState().openDialog(null));
    });
    await dropFile(app, 't.csv', csvWithRows(30));
    expect([player.run(), player.position(), player.hash(), player.canUndo()]).toEqual(before);
    expect(lastToast(app)).toBe('The import was canceled. The run is unchanged.');
  });

  it('adds nothing to a run that changed in the meantime', async () => {
    const { app } = await createQuietApp();
    await importAndInterrupt(app, () => app.player.intervene({ op: 'crash', target: 'A1' }));
    expect(app.player.run().interventions).toHaveLength(1);
    expect(lastToast(app)).toMatch('Another action interrupted the import.');
  });

  it('says so if the database does not respond', async () => {
    const { app } = await createQuietApp();
    app.player.executeAct({ op: 'crash', target: 'W' });
    expect(await dropFile(app, 't.csv', csvWithRows(1))).toBeUndefined();
    expect(app.player.run().interventions).toHaveLength(1);
    expect(lastToast(app)).toBe(
      'No tables were imported from t.csv. The database did not respond. An import needs a running writer and a write quorum.',
    );
  });
});

it('replaces the table with another reading, and keeps the earlier answers', async () => {
  const { app } = await createQuietApp();
  const takeAlternative = async (index: number) => {
    const report = activeReport(app);
    const choice = report?.choices[index];
    await report?.importAgain({ [choice?.id ?? '']: choice?.alternatives[0]?.value ?? '' });
    return queryRows(app, 'SELECT * FROM t');
  };
  await dropFile(app, 't.csv', 'id;amount;day\n1;1.500;01/02/2024');
  expect(await queryRows(app, 'SELECT * FROM t')).toEqual([[1, 1_500, '2024-02-01']]);
  expect(await takeAlternative(0)).toEqual([[1, '1.500', '2024-02-01']]);
  expect(await takeAlternative(1)).toEqual([[1, '1.500', '2024-01-02']]);
  expect(activeReport(app)).toMatchObject({ database: 't', warnings: [] });
  expect(app.store.getState().sessions).toHaveLength(2);
});

it.each(['schema', 'groups', 'full'])('imports a file named after the keyword %s', async (name) => {
  const { app } = await createQuietApp();
  await dropFile(app, `${name}.csv`, csvWithRows(1));
  const draft = app.store.getState().sessions.at(-1)?.draft ?? '';
  expect(await queryRows(app, draft)).toEqual([[1, 'word 1']]);
  await activeReport(app)?.importAgain({});
  expect(activeReport(app)).toMatchObject({ database: name, warnings: [] });
});

it('adds a file of rows without USE to the database that has its tables', async () => {
  const { app } = await createQuietApp();
  await dropFile(app, 'ddl.sql', 'CREATE TABLE t (id INT PRIMARY KEY);');
  await dropFile(app, 'other.csv', csvWithRows(1));
  const report = await dropFile(app, 'rows.sql', 'DELETE FROM t; INSERT INTO t VALUES (1), (2);');
  expect(report).toMatchObject({ database: 'ddl', tables: [{ name: 't', rows: 2 }] });
  expect(await queryRows(app, 'SELECT * FROM t')).toEqual([[1], [2]]);
});

it('does not drop a table in a database that the file does not name', async () => {
  const { app } = await createQuietApp();
  await dropFile(app, 'cleanup.sql', 'DROP TABLE orders;');
  expect(await queryRows(app, 'SHOW TABLES')).toEqual([['orders']]);
});

it('reuses the pages of the table that it replaces', async () => {
  const { app } = await createQuietApp({ groups: 2, pagesPerGroup: 31, maxGroups: 2 });
  const first = await dropFile(app, 't.csv', csvWithRows(100));
  await first?.importAgain({});
  expect(activeReport(app)).not.toBe(first);
  expect(activeReport(app)?.tables).toMatchObject([{ rows: 100, notice: null }]);
});

it('does not replace a table of the same name after the import was undone', async () => {
  const { app } = await createQuietApp();
  const first = await dropFile(app, 't.csv', csvWithRows(3));
  app.player.undo();
  await queryRows(app, 'CREATE DATABASE t; CREATE TABLE t.t (mine INT PRIMARY KEY)');
  await first?.importAgain({});
  expect(activeReport(app)?.database).toBe('t_2');
});

it.each([
  ['t.tab', 'id\tname\n1\tAnn\n'],
  ['t.txt', 'id\tname\n1\tAnn\n'],
  [
    't.md',
    "```sql\nCREATE TABLE t (id INT PRIMARY KEY, name TEXT);\nINSERT INTO t VALUES (1, 'Ann');\n```\n",
  ],
  [
    't.log',
    "mysql> CREATE TABLE t (id INT PRIMARY KEY, name TEXT);\nmysql> INSERT INTO t VALUES (1, 'Ann');\n",
  ],
  [
    't.TXT',
    "-- Guests\ncreate table t (id INT PRIMARY KEY, name TEXT); insert into t values (1, 'Ann');",
  ],
])('imports the table in %s', async (name, text) => {
  const { app } = await createQuietApp();
  await dropFile(app, name, text);
  expect(await queryRows(app, 'SELECT * FROM t')).toEqual([[1, 'Ann']]);
});

it('imports a file with prose only once its preview is confirmed', async () => {
  const { app } = await createQuietApp();
  const run = app.player.run();
  const text =
    'Try it:\n```sql\nCREATE TABLE t (id INT KEY);\n```\nThen:\nINSERT INTO t VALUES (1);';
  const dropped = dropFile(app, 't.md', text);
  const preview = await vi.waitUntil(previewStore.getState, { timeout: 60_000 });
  expect(app.player.run()).toBe(run);
  expect(await preview.check(text)).toContain('“Try it:” is not SQL');
  preview.confirm(preview.text.replace('-- INSERT', 'INSERT'));
  await dropped;
  expect(await queryRows(app, 'SELECT * FROM t')).toEqual([[1]]);
});

it('says what a Markdown file lacks', async () => {
  const { app } = await createQuietApp();
  await dropFile(app, 'prices.md', 'Prices:\n```csv\nid,price\n1,2.50\n```\nThat is all.');
  expect(lastToast(app)).toContain('save a table as a .csv file');
});

it.each([
  ['Dear Ann,\nthe meeting is on Monday.\nBob', 'This is not a scenario file'],
  ['Hi, Ann\nsee, here: https://example.test/#v1.d.AAAA', 'This link is'],
  ['// Mine, new\n{"format": "redoscope-scenario",\n"a" 1,\n"b": 2,\n}', 'invalid JSON'],
])('does not take the text file %j for a table', async (text, message) => {
  const { app } = await createQuietApp();
  expect(await dropFile(app, 'notes.txt', text)).toBeUndefined();
  expect(lastToast(app)).toContain(message);
});
