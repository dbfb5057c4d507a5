import { beforeEach, expect, it } from 'vitest';
import { DEFAULT_EXAMPLE } from '../../analysis/edited-log/examples.ts';
import { TOO_LARGE } from '../../analysis/edited-log/table.ts';
import { createTestApp } from '../../app/app.testkit.ts';
import { openTable } from '../../web/edited-log/open-table.ts';
import {
  draftOf,
  readingOf,
  showDraft,
  tableStore,
  takeTable,
} from '../../web/edited-log/table-store.ts';
import { dropFile } from '../../web/workbench/sql-console/import.testkit.ts';

const TABLE = 'LSN,A1,A2,B1,B2,C1,C2\n7,x,x,x,x,-,-\n8,x,-,-,-,-,-\n';
const LISTS = 'A1: 7-8\nA2: 7\nB1: 7\nB2: 7\nC1: none\nC2: none\n';

beforeEach(() => tableStore.setState(tableStore.getInitialState()));

async function start() {
  const { app } = await createTestApp();
  const editor = () => app.lessons.log.editor()!;
  return {
    app,
    editor,
    copies: () =>
      editor()
        .state()
        .log.records.map(({ holders }) => holders.length),
    reading: () => readingOf(tableStore.getState(), editor().state().log),
    draft: () => draftOf(tableStore.getState(), editor().state().log),
  };
}

it.each([
  ['log.csv', TABLE],
  ['log.txt', TABLE.replaceAll(',', ' ')],
  ['log.md', TABLE.replaceAll(',', ' | ')],
  ['lists', LISTS],
])('opens the dropped file %s as a log, and says how it was read', async (name, text) => {
  const { app, copies, reading } = await start();
  await dropFile(app, name, text);
  expect(copies()).toEqual([4, 1]);
  expect(reading()?.summary).toContain('Read 2 records');
});

it.each(['lsn,name\n1,Ann\n', '1,4\n2,5\n', 'node,load\nA1,5\nA2,9\nB1,4\nB2,3\nC1,8\nC2,2\n'])(
  'imports the CSV file %j as a SQL table',
  async (text) => {
    const { app, editor } = await start();
    expect(await dropFile(app, 'data.csv', text)).toBeDefined();
    expect(editor()).toBeNull();
  },
);

it('stays on another screen if the text may not be a log', async () => {
  const { app, editor } = await start();
  expect(await openTable(app, 'Restart A1,\nthen B2.')).toBe(false);
  await openTable(app, 'LSN copies\n1 9');
  expect(app.store.getState().toasts.at(-1)?.text).toContain('Line 2');
  expect(editor()).toBeNull();
});

it('offers a dropped log with a mistake for editing, and keeps the current log', async () => {
  const { app, editor, draft } = await start();
  const text = TABLE.replace('-', '?');
  await dropFile(app, 'log.csv', text);
  expect(editor().state().log).toEqual(DEFAULT_EXAMPLE.log);
  expect(tableStore.getState().isOpen).toBe(true);
  expect(draft()).toMatchObject({ text, problem: expect.stringContaining('Line 2') });
});

it('describes the swapped marks, and the first reading again after Undo', async () => {
  const { app, editor, copies, reading } = await start();
  await openTable(app, TABLE);
  editor().edit(reading()!.swapped!);
  expect(copies()).toEqual([2, 5]);
  expect(reading()?.summary).toContain('“-” is held');
  editor().undo();
  expect(reading()?.summary).toContain('“x” is held');
});

it('keeps an oversize paste out of the text box', async () => {
  const { app, editor, copies, draft } = await start();
  await openTable(app, TABLE);
  showDraft(editor(), { text: 'unfinished' });
  takeTable(editor(), TABLE.repeat(5000));
  expect(draft()).toMatchObject({ text: 'unfinished', problem: TOO_LARGE });
  expect(copies()).toEqual([4, 1]);
});
