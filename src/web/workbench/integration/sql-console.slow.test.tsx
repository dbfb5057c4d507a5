import { fireEvent, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { PHONE } from '../../../tests/kit/media.testkit.ts';
import {
  renderPage,
  runFramesUntil,
  settle,
  settled,
  user,
} from '../../../tests/kit/render.testkit.tsx';
import { lastResult, runSql, sqlInput, submitSql } from '../../../tests/kit/sql.testkit.ts';
import {
  click,
  fill,
  focus,
  get,
  getAll,
  openPanel,
  press,
  readFingerprint,
  readView,
  renderWarmedUpRun,
  reopenLink,
  textsOf,
} from '../../../tests/kit/workbench.testkit.ts';
import { guardAgainstStrayClicks } from '../../frame/double-click.ts';
import { SidePanels } from '../layout/panels.tsx';

const INSERT = "INSERT INTO orders VALUES (123, 'book')";
const SELECT = 'SELECT * FROM orders WHERE id = 123';

const INVALID_SQL: readonly (readonly [label: string, sql: string, message: RegExp])[] = [
  ['broken SQL', 'INSERT INTO orders VALUES (1,, 2;', /Syntax error near .* at line 1, column \d+/],
  ['a truncated statement', 'SELECT * FROM;', /ends unexpectedly|Syntax error/],
  ['text that is not SQL', 'please add a book', /is not a known statement: use /],
  [
    'an unsupported statement',
    'GRANT ALL ON orders TO me',
    /GRANT is not supported in Redoscope: /,
  ],
  ['only a comment', '-- nothing', /No SQL statement found/],
  ['an oversized statement', `SELECT '${'x'.repeat(4_000)}'`, /the limit is 4,000\)\. Split it/],
];

const renderConsole = () => renderPage({ ui: <SidePanels />, run: 'quiet' });

it('a query waits, shows its result in a table, and is kept in the input history', async () => {
  const { api } = await renderConsole();
  const query = 'SELECT * FROM orders WHERE id = 1010';
  await openPanel('SQL');
  await fill(sqlInput(), query);
  // Unlike `press`, this returns before the SQL parser has loaded.
  fireEvent.keyDown(sqlInput(), { key: 'Enter' });
  expect(lastResult()).toHaveTextContent('Waiting for a response');
  await settle();
  expect(api.run().interventions).toHaveLength(1);
  expect(get('columnheader', 'item')).toBeVisible();
  expect(lastResult()).toHaveTextContent(
    /1 row in .*, from the writer\..*Simulated cost: \d pages from the buffer cache, none from storage\./,
  );
  await press('ArrowUp');
  expect(sqlInput()).toHaveValue(query);
});

it('an inserted row can be read from the writer and later from a lagging replica', async () => {
  const { api } = await renderPage({ ui: <SidePanels />, reducedMotion: false });
  await settled(api.play(5_000));
  const playSql = async (statement: string, key?: string): Promise<HTMLElement> => {
    const result = await submitSql(statement, key);
    await runFramesUntil(() => !result.textContent.includes('Waiting'), 100);
    return result;
  };
  expect(await playSql(INSERT)).toHaveTextContent('1 row inserted.');
  expect(sqlInput()).toHaveValue('');
  expect(await playSql(SELECT, 'Control+Enter')).toHaveTextContent(/1 row.*from the writer\./);
  expect(get('row', /123 book/, lastResult())).toBeVisible();

  await user.selectOptions(get('combobox', 'Send to'), 'R1');
  expect(await playSql(SELECT)).toHaveTextContent('from R1.');
  expect(get('row', /123 book/, lastResult())).toBeVisible();
  expect(readView().instances.find(({ id }) => id === 'R1')!.lagUs).toBeGreaterThan(0);
});

it('Enter starts a new line while a WHERE may follow, and says why', async () => {
  const { api } = await renderConsole();
  await submitSql('DELETE FROM orders');
  expect(sqlInput()).toHaveValue('DELETE FROM orders\n');
  expect(sqlInput().form).toHaveTextContent('No WHERE yet');
  expect(api.run().interventions).toEqual([]);
  await user.paste('WHERE id = 1010');
  expect(sqlInput().form).toHaveTextContent('Enter now runs it');
  await press('Enter');
  expect(lastResult()).toHaveTextContent('1 row deleted.');
});

it('does not offer to run refused text until it is edited', async () => {
  await renderConsole();
  expect(await submitSql('SELEC *\nFROM orders WHERE id = 1010')).toHaveTextContent('not a known');
  expect(sqlInput().form).not.toHaveTextContent('Enter now runs it');
  await user.paste(' LIMIT 1');
  expect(sqlInput().form).toHaveTextContent('Enter now runs it');
});

it('Enter starts a new line in an unfinished statement', async () => {
  await renderConsole();
  await submitSql('INSERT INTO orders');
  for (const line of ["VALUES (1, 'a'),", "(2, 'b');"]) {
    expect(sqlInput().form).toHaveTextContent('Not finished yet');
    await user.paste(line);
    await press('Enter');
  }
  expect(lastResult()).toHaveTextContent('2 rows inserted.');
});

it('Run needs no WHERE, and neither a double click nor a held Enter adds the placeholder', async () => {
  const { api } = await renderConsole();
  await submitSql('DELETE FROM orders LIMIT 2');
  const listeners = new AbortController();
  guardAgainstStrayClicks(listeners.signal);
  await user.dblClick(get('button', 'Run'));
  listeners.abort();
  fireEvent.keyDown(sqlInput(), { key: 'Enter', repeat: true });
  await settle();
  expect(api.run().interventions).toHaveLength(1);
  expect(lastResult()).toHaveTextContent('2 rows deleted.');
});

it('the cost says where MySQL would differ', async () => {
  await renderPage({ hash: '#q=own' });
  for (const [sql, text] of [
    ['SELECT MAX(id) FROM shop.orders', 'MySQL would read one row'],
    ['SELECT 1; SELECT MIN(ID) FROM orders WHERE id > 2100', 'MySQL would read one row'],
    ['SELECT * FROM shop.orders ORDER BY id DESC LIMIT 1', 'MySQL would start at the last row'],
    ['SELECT MAX(id), COUNT(*) FROM orders', 'MySQL would keep frequently used pages'],
    ['SELECT * FROM orders ORDER BY item DESC LIMIT 1', 'MySQL would keep frequently used pages'],
  ] as const)
    expect(await runSql(sql)).toHaveTextContent(text);
  expect(await runSql('SELECT * FROM orders ORDER BY id LIMIT 1')).not.toHaveTextContent('MySQL');
});

it('the cost of several statements is not shown as that of the last', async () => {
  await renderConsole();
  expect(await runSql(`INSERT INTO orders VALUES (123, 'tea'); ${SELECT}`)).toHaveTextContent(
    'Simulated cost of 2 statements',
  );
});

it('a row without a column list needs every value', async () => {
  await renderConsole();
  expect(await runSql('INSERT INTO orders VALUES (123)')).toHaveTextContent('Got 1 value for 2');
  expect(await runSql('INSERT INTO orders (id) VALUES (123)')).toHaveTextContent('1 row inserted.');
  expect(get('row', /123 NULL/, await runSql(SELECT))).toBeVisible();
});

it('a statement is saved in the link, which reproduces its effect in another tab', async () => {
  await renderConsole();
  await runSql(INSERT);
  const moment = readFingerprint();
  await reopenLink({ ui: <SidePanels /> });
  expect(readFingerprint()).toEqual(moment);
  expect(get('row', /123 book/, await runSql(SELECT))).toBeVisible();
});

it('a statement entered while paused is answered with its cost, and can be undone', async () => {
  const { api } = await renderPage({ ui: <SidePanels />, run: 'quiet', reducedMotion: false });
  expect(await submitSql(INSERT)).toHaveTextContent(/1 row inserted\..*\d redo records, \d+ bytes/);
  await click('button', 'Details');
  expect(lastResult()).toHaveTextContent(
    /KB for six copies\), sent to protection group.*as transaction \d/,
  );
  expect(api.run().interventions).toHaveLength(1);
  await focus(get('button', 'Run'));
  await press('Control+z');
  expect(lastResult()).toHaveTextContent('This statement was undone');
  expect(lastResult()).not.toHaveTextContent('Simulated cost');
  const after = readFingerprint();
  await settled(api.open('quiet'));
  await settled(api.seek(after.position));
  expect(readFingerprint()).toEqual(after);
});

it('SQL that cannot be parsed shows an error and stays in the input for editing', async () => {
  await renderConsole();
  for (const [label, sql, message] of INVALID_SQL) {
    expect(await submitSql(sql), label).toHaveTextContent(message);
    expect(sqlInput(), label).toHaveValue(sql);
  }
  expect(await runSql(INSERT)).toHaveTextContent('1 row inserted.');
});

it('an invalid statement is kept in the input history', async () => {
  await renderConsole();
  expect(await submitSql('SELEKT everything')).toHaveTextContent(/is not a known statement.*\./);
  await user.clear(sqlInput());
  await press('ArrowUp');
  expect(sqlInput()).toHaveValue('SELEKT everything');
});

it('a statement that fails shows an error, and the up arrow recalls it', async () => {
  await renderConsole();
  expect(await runSql('SELECT * FROM parcels')).toHaveTextContent(
    /Table parcels does not exist .* orders/,
  );
  await runSql(INSERT);
  expect(await runSql(INSERT)).toHaveTextContent("Duplicate entry '123'");
  await press('ArrowUp');
  expect(sqlInput()).toHaveValue(INSERT);
  expect(await runSql(SELECT)).toHaveTextContent('1 row');
});

it('on a phone, Skip ahead jumps to the result of a blocked statement', async () => {
  await renderWarmedUpRun({ ui: <SidePanels />, run: 'one-group', ...PHONE });
  await runSql('ALTER SYSTEM SIMULATE 100 PERCENT DISK FAILURE FOR INTERVAL 1 SECOND');
  const result = await submitSql(INSERT);
  const canSkip = () => getAll('button', 'Skip ahead', result).length > 0;
  await runFramesUntil(canSkip, 100);
  for (let i = 0; i < 10 && canSkip(); i++) await click('button', 'Skip ahead', result);
  expect(result).toHaveTextContent('1 row inserted');
});

it('each session has its own target instance', async () => {
  await renderConsole();
  await openPanel('SQL');
  await click('button', 'Load and session options');
  await click('menuitem', 'Open another session');
  expect(get('tab', 'Session 2')).toHaveAttribute('aria-selected', 'true');
  await user.selectOptions(get('combobox', 'Send to'), 'R1');
  await click('tab', 'Session 1');
  expect(get('combobox', 'Send to')).toHaveValue('cluster');
});

it('a script for the writer and a replica says where all of it went', async () => {
  await renderConsole();
  const script = `-- On the writer\n${SELECT};\n-- On the read replica\n${SELECT};`;
  expect(await runSql(script)).toHaveTextContent('all of it goes to the writer');
  await user.selectOptions(get('combobox', 'Send to'), 'R1');
  expect(await runSql(script)).toHaveTextContent('all of it goes to R1');
});

it('a result row links to its page, its segments and the transaction that wrote it', async () => {
  const { api } = await renderConsole();
  await runSql(INSERT);
  await click('button', 'Details', await runSql(SELECT));
  expect(lastResult()).toHaveTextContent(/The row is on page \d+, in protection group \d/);
  const location = () => get('list', /^Row location/);
  const leaf = getAll('button', /^Page \d+$/, location()).at(-1)!;
  const pageNo = Number(leaf.textContent.replace('Page ', ''));
  const group = readView().groups.find(
    ({ firstPage, lastPage }) => firstPage <= pageNo && pageNo <= lastPage,
  )!;
  for (const { host } of group.segments) expect(get('button', host, location())).toBeVisible();
  // Showing a row's location must not send another statement to the cluster.
  expect(api.run().interventions).toHaveLength(2);

  await focus(leaf);
  await press('Enter');
  expect(get('heading', `Page ${pageNo}`)).toBeVisible();
  // The result is still expanded after switching panels and back.
  await openPanel('SQL');
  await click('button', /^transaction \d+$/, location());
  const timeline = get('list', /^Timeline of transaction/);
  expect(timeline).toHaveTextContent(INSERT);
  const steps = textsOf(within(timeline).getAllByRole('listitem'));
  expect(steps.filter((step) => /^[ABC]\d/.test(step))).toHaveLength(6);
  expect(getAll('img', /completes the write quorum/, timeline)).toHaveLength(1);
  await click('button', `page ${pageNo}`, timeline);
  expect(get('heading', `Page ${pageNo}`)).toBeVisible();
});

it('says that a scan exceeds the buffer cache', async () => {
  await renderPage({ ui: <SidePanels />, run: 'writes-and-reads' });
  await runSql('SELECT * FROM shop.orders');
  expect(lastResult()).toHaveTextContent(/120 rows/);
  expect(lastResult()).toHaveTextContent(/\d+ from storage .* exceed the \d+-page cache\./);
});
