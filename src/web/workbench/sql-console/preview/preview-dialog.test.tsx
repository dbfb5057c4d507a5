import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { beforeEach, describe, expect, it } from 'vitest';
import { block } from '../../../../sql/text/preview.testkit.ts';
import { MAX_SQL_LENGTH } from '../../../../sql/text/read-sql.ts';
import { renderPage, user } from '../../../../tests/kit/render.testkit.tsx';
import { lastResult, sqlInput } from '../../../../tests/kit/sql.testkit.ts';
import { click, fill, focus } from '../../../../tests/kit/workbench.testkit.ts';

const UPDATE = "UPDATE orders SET item = 'tea' WHERE id = 1010;";

beforeEach(async () => {
  await renderPage({ hash: '#q=own' });
});

async function submit(text: string): Promise<void> {
  await focus(sqlInput());
  await user.paste(text);
  await click('button', 'Run');
}

async function openPreview(text: string) {
  await submit(text);
  const dialog = within(await screen.findByRole('dialog'));
  const press = (name: string) => user.click(dialog.getByRole('button', { name }));
  return { dialog, press, script: dialog.getByRole('textbox') };
}

const expectResult = (text: string) => waitFor(() => expect(lastResult()).toHaveTextContent(text));

it('runs nothing until it is confirmed, and leaves the text in the field if canceled', async () => {
  const text = `This would wipe the whole table:\n${block('DELETE FROM orders;')}`;
  const { dialog, press, script } = await openPreview(text);
  expect(dialog.getByRole('status')).toHaveTextContent(
    '1 statement will run: DELETE. A DELETE has no WHERE.',
  );
  expect([...document.querySelectorAll('[data-runs]')].map((line) => line.textContent)).toEqual([
    'DELETE FROM orders;',
  ]);
  // The key that opened the preview may still be down.
  fireEvent.keyDown(script, { key: 'Enter', ctrlKey: true, repeat: true });
  await press('Cancel');
  expect(sqlInput()).toHaveValue(text);
  expect(screen.queryByRole('article')).toBeNull();
});

it('runs on Cmd+Enter, and the recalled script then runs at once', async () => {
  await openPreview(`Change it:\n${block(UPDATE)}`);
  await user.keyboard('{Meta>}{Enter}{/Meta}');
  await expectResult('1 row updated.');
  await focus(sqlInput());
  await user.keyboard('{ArrowUp}');
  expect(sqlInput()).toHaveValue(`-- Change it:\n${UPDATE}`);
  await click('button', 'Run');
  await expectResult('0 rows updated.');
});

it('runs a query at once, and offers the preview for a change that its prose mentions', async () => {
  await submit(
    `Now run ${UPDATE} Then look:\n${block('SELECT item FROM orders WHERE id = 1010;')}`,
  );
  await expectResult('Skipped “UPDATE orders');
  await fill(sqlInput(), 'SELECT 1');
  await click('button', 'Edit in the preview');
  const script = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Script' });
  await fill(script, script.value.replace(`\n-- ${UPDATE}`, `\n${UPDATE}`));
  await user.keyboard('{Control>}{Enter}{/Control}');
  await expectResult('1 row updated');
  expect(sqlInput()).toHaveValue('SELECT 1');
});

it('opens Markdown that it cannot read, and stays open until the text can run', async () => {
  const { dialog, press, script } = await openPreview(block('SELECT * FORM orders;'));
  expect(dialog.getByRole('alert')).toHaveTextContent('write FROM');
  expect(dialog.getByRole('status')).toBeEmptyDOMElement();
  await fill(script, `mysql> ${UPDATE}\nQuery OK`);
  await press('Run');
  await waitFor(() => expect(dialog.getByRole('alert')).toHaveTextContent('“Query OK” is not SQL'));
  await fill(script, UPDATE);
  await press('Run');
  await expectResult('1 row updated.');
});

it.each([
  [`You need a WHERE clause:\n\n    ${UPDATE}\n\nThat's it.`, "-- That's it."],
  [`Here's how to do it:\n\nsql\nCopy code\n${UPDATE}`, '-- Copy code'],
  [`${UPDATE}\r\nThis updates the row.`, '-- This updates the row.'],
  [`1. Change the row\n${UPDATE}\n2. Done`, '-- 1. Change the row'],
  [`- change the row\n${UPDATE}`, '-- - change the row'],
  [`Steps:\n* Select 2 rows\n* ${UPDATE}`, '-- * Select 2 rows'],
  [`Steps:\n1) Never run ${UPDATE}\n2) ${UPDATE}`, `-- 1) Never run ${UPDATE}`],
  [`sql\n${UPDATE}\nThat changes it.`, '-- sql'],
  [`Step 1\n======\n${UPDATE}`, '-- Step 1'],
  [`Rückgängig:\n${UPDATE}\ni ran this, but why?`, '-- Rückgängig:'],
])('opens prose without fences, as a web page gives it: %j', async (text, comment) => {
  const { dialog, press, script } = await openPreview(text);
  expect((script as HTMLTextAreaElement).value.split('\n')).toContain(comment);
  expect(dialog.getByRole('status')).toHaveTextContent(/^1 statement will run: UPDATE\.$/);
  await press('Run');
  await expectResult('1 row updated.');
});

it.each([
  [
    'a label below a block',
    `First, create a table:
CREATE TABLE m1 (id INT PRIMARY KEY);
Code language: SQL (Structured Query Language) (sql)
Then add a row:
INSERT INTO m1 VALUES (1);`,
    2,
    '1 row inserted.',
  ],
  [
    'numbered statements',
    `MySQL tutorial
Step 1: Create a table
1. CREATE TABLE pets (id INT PRIMARY KEY, name VARCHAR(20) UNIQUE, age INT CHECK (age >= 0));
2. INSERT INTO pets VALUES (1, 'Rex', 3);
3. INSERT INTO pets VALUES (2, 'Tom', 5);
Now let's look at what we've got.
4. SELECT * FROM pets;`,
    4,
    'Tom',
  ],
])('runs a tutorial with %s', async (_, text, count, result) => {
  const { dialog, press } = await openPreview(text);
  expect(dialog.getByRole('status')).toHaveTextContent(`${count} statements will run`);
  await press('Run');
  await expectResult(result);
});

it('gives the error of a mistyped statement that it takes for prose', async () => {
  const { dialog } = await openPreview(`BEGIN;\n${UPDATE.replace('UPDATE', 'UPDTE')}\nCOMMIT;`);
  expect(dialog.getByText(/^Skipped “UPDTE orders/)).toHaveTextContent('not a known statement');
});

it('drops nothing from a statement of several lines that has an error', async () => {
  const text = 'DELETE FROM orders\nWHER id = 1010;';
  const { dialog, script } = await openPreview(text);
  expect(script).toHaveValue(text);
  expect(dialog.getByRole('alert')).toHaveTextContent('line 2');
});

describe('a tutorial that is longer than the limit', () => {
  const prose = "A row’s key doesn’t change, so it isn't moved.\n\n".repeat(200);

  it.each([block(UPDATE), `${UPDATE}\n\n`])('runs if its SQL is shorter: %j', async (code) => {
    const { press } = await openPreview(prose + code + prose);
    await press('Run');
    await expectResult('1 row updated.');
  });

  it('runs its query at once', async () => {
    await submit(prose + block('SELECT item FROM orders WHERE id = 1010;'));
    await expectResult('1 row in');
  });

  it('is refused with the length of its SQL', async () => {
    const { dialog } = await openPreview(prose + block(`SELECT '${'x'.repeat(4_000)}';`));
    expect(dialog.getByRole('alert')).toHaveTextContent('4,009 characters; the limit is 4,000');
  });
});

it('keeps the edits after a click beside the preview', async () => {
  const { script } = await openPreview(`Change it:\n${block(UPDATE)}`);
  await fill(script, 'SELECT 1');
  fireEvent.pointerDown(document.body);
  fireEvent.click(document.body);
  expect(screen.getByRole('textbox', { name: 'Script' })).toHaveValue('SELECT 1');
});

it('keeps the edits after Escape, and forgets them once they have run', async () => {
  const text = `Change it:\n${block(UPDATE)}`;
  await fill((await openPreview(text)).script, 'SELECT 41 + 1');
  await user.keyboard('{Escape}');
  expect(sqlInput()).toHaveValue(text);
  await click('button', 'Run');
  expect(await screen.findByRole('textbox', { name: 'Script' })).toHaveValue('SELECT 41 + 1');
  await user.keyboard('{Control>}{Enter}{/Control}');
  await expectResult('42');
  expect((await openPreview(text)).script).toHaveValue(`-- Change it:\n${UPDATE}`);
});

it('offers typed text again after an example has replaced it', async () => {
  await fill(sqlInput(), 'SELECT mine');
  await click('button', 'Start a transaction');
  await click('button', 'Restore what you typed');
  expect(sqlInput()).toHaveValue('SELECT mine');
  expect(screen.queryByRole('button', { name: 'Restore what you typed' })).toBeNull();
});

it('quotes the words around a long dash as they were written', async () => {
  const { dialog } = await openPreview("UPDATE orders SET item = 'oops' — WHERE id = 1010;");
  expect(dialog.getByText(/^The dash in/)).toHaveTextContent("“'oops' — WHERE id = 1010”");
});

it('leaves the error of typed SQL in the history', async () => {
  await submit('SELECT * FORM orders;');
  await expectResult('write FROM');
});

it('runs a query at once, and names what it skipped', async () => {
  await submit(block('npm ci', 'sh') + block('SELECT item FROM orders WHERE id = 1010;'));
  await expectResult('Skipped the code block “npm ci”');
});

it.each([
  ['It subtracts', 'id = 1020 - 10'],
  ['It starts a comment', 'id = 1020 -- 10'],
])('asks what a long dash means, and takes the answer %j', async (answer, sql) => {
  const { dialog, press } = await openPreview('SELECT id FROM orders WHERE id = 1020 — 10');
  await press('Run');
  await waitFor(() => expect(dialog.getByRole('alert')).toHaveTextContent('Choose first'));
  await press(answer);
  await user.keyboard('{Enter}');
  await expectResult(sql);
});

it('does not refuse a text whose comments would exceed the limit', async () => {
  const text = `${block(UPDATE)}${'Ok\n'.repeat(1_300)}`;
  const { press, script } = await openPreview(text);
  expect((script as HTMLTextAreaElement).value.length).toBeGreaterThan(MAX_SQL_LENGTH);
  await press('Run');
  await expectResult('1 row updated.');
});
