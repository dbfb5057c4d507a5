import { File } from 'node:buffer';
import { fireEvent } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { SAMPLE_OUTPUTS } from '../../analysis/drill/samples.ts';
import { inbox } from '../../web/drill/inbox.ts';
import { openFiles } from '../kit/files.testkit.ts';
import { pageText } from '../kit/lessons.testkit.ts';
import {
  currentPage,
  renderPage,
  runFramesUntil,
  settle,
  settled,
  user,
} from '../kit/render.testkit.tsx';
import { runSql } from '../kit/sql.testkit.ts';
import { click, get, press } from '../kit/workbench.testkit.ts';

const createFile = (name: string, raw: string) =>
  new File([Buffer.from(raw, 'latin1')], name) as unknown as globalThis.File;

async function question(): Promise<HTMLElement> {
  await runFramesUntil(() => document.querySelector('[role=dialog] samp'));
  return get('dialog', 'Which encoding is this file in?');
}

const choose = (encoding: string) => user.selectOptions(get('combobox', 'Encoding'), encoding);

it.each([
  [null, 'Zo\xeb \x80', 'Zoë €'],
  ['Windows-1251', '\xa8\xe6', 'Ёж'],
])('imports a CSV file as the preview shows it, after choosing %s', async (choice, raw, text) => {
  await renderPage();
  const opened = currentPage().openFiles([createFile('t.csv', `id,name\r\n1,${raw}\r\n2,b`)]);
  const dialog = await question();
  expect(dialog).toHaveTextContent('t.csv. The file is not UTF-8: line 2');
  expect(get('button', 'Open', dialog)).toHaveFocus();
  if (choice) await choose(choice);
  expect(dialog.querySelector('samp')?.textContent).toBe(`1,${text}`);
  await (choice ? click('button', 'Open', dialog) : press('Enter'));
  await settled(opened);
  await press('Escape');
  expect(await runSql('SELECT name FROM t')).toHaveTextContent(text);
});

it('refuses an encoding that does not fit, and changes nothing when it is closed', async () => {
  await renderPage();
  const run = currentPage().player.run();
  const opened = currentPage().openFiles([createFile('t.csv', 'id,name\n1,Zo\xeb\n')]);
  const dialog = await question();
  await choose('Shift_JIS');
  expect(dialog).toHaveTextContent('The file is not Shift_JIS');
  expect(get('button', 'Open', dialog)).toBeDisabled();
  await click('button', 'Close', dialog);
  await settled(opened);
  expect(currentPage().player.run()).toBe(run);
  await openFiles({ 't.csv': 'id\n1\0' });
  expect(pageText()).toContain('t.csv was not opened. The file is not text');
});

it('asks once about a file that goes on to the drill', async () => {
  // The drill keeps its input for the life of the tab, which test files share.
  const reset = () => inbox.setState(inbox.getInitialState());
  reset();
  onTestFinished(reset);
  await renderPage();
  const { clusters } = SAMPLE_OUTPUTS['three-tiers'];
  const opened = currentPage().openFiles([createFile('c.json', `Zo\xeb> aws\n${clusters}`)]);
  await click('button', 'Open', await question());
  await settled(opened);
  expect(inbox.getState()).toMatchObject({ problems: [], clusters: [expect.anything()] });
});

it('asks about a file that is dropped on the log', async () => {
  await renderPage({ hash: '#q=log' });
  const table = 'Caf\xe9\nLSN A1 A2 B1 B2 C1 C2\n7001 x x x x x x\n7002 x . x x x .';
  const dataTransfer = { files: [createFile('log.txt', table)], getData: () => '', types: [] };
  fireEvent.drop(document.body, { dataTransfer });
  await click('button', 'Open', await question());
  await settle();
  expect(pageText()).toMatch(/7,?002/);
});
