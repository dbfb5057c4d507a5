import { act, fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { renderPage, runFramesUntil, settle, user } from '../../../tests/kit/render.testkit.tsx';
import { sqlInput } from '../../../tests/kit/sql.testkit.ts';
import {
  captionRegion,
  expectEventsListed,
  fill,
  focus,
  get,
  getAll,
  inspector,
  openPanel,
  press,
  readView,
  renderWarmedUpRun,
  search,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';
import { ActiveDialog } from '../dialogs/dialogs.tsx';

const searchField = () => get('combobox', 'Commands and places');
const topResult = () => within(get('dialog', 'Search')).getAllByRole('option')[0];

it('an SQL example opens focused in the console without overwriting the user’s text', async () => {
  await renderPage();
  await openPanel('SQL');
  await fill(sqlInput(), 'SELECT 1');
  for (const [query, sql] of [
    ['isolation level', /^SET SESSION/],
    ['deadlock', /BEGIN; UPDATE/],
  ] as const) {
    await selectBySearch(query);
    expect(sqlInput().value).toMatch(sql);
    expect(sqlInput()).toHaveFocus();
  }
  await user.click(within(get('tablist', 'Sessions')).getAllByRole('tab')[0]!);
  expect(sqlInput()).toHaveValue('SELECT 1');
});

it('typing finds a command, and Enter runs it', async () => {
  await renderPage({ ui: <ActiveDialog /> });
  await press('Control+k');
  expect(topResult()).toBeVisible();
  await user.paste('keyboard shortcuts');
  await press('Enter');
  expect(get('dialog', 'Keyboard shortcuts')).toBeVisible();
});

it('Search can go to a node, a redo record or a time', async () => {
  await renderWarmedUpRun();
  await press('g');
  await user.paste('B2');
  await press('Enter');
  expect(get('heading', 'B2', inspector())).toBeVisible();
  await selectBySearch('1002');
  expect(get('heading', /1,?002/, inspector())).toBeVisible();
  await selectBySearch('100.5 ms');
  expect(readView().timeUs).toBe(100_500);
});

it('a search with no matches shows No results, and Escape closes it', async () => {
  await renderPage({ ui: <ActiveDialog /> });
  await search('xyzzyx');
  expect(screen.getByText(/^No results/)).toBeVisible();
  await press('Escape');
  expect(getAll('dialog')).toHaveLength(0);
});

it('Search understands full-width characters', async () => {
  await renderPage({ ui: <ActiveDialog /> });
  await search('ｋｉｌｌ\u3000');
  await user.paste('Ｂ２');
  expect(topResult()).toHaveTextContent('Kill B2');
  expect(searchField()).toHaveValue('ｋｉｌｌ\u3000Ｂ２');
});

it('everyday search terms find commands, views, chapters and “Fewer tools”', async () => {
  const choose = async (text: string, first: RegExp): Promise<void> => {
    await search(text);
    expect(topResult()).toHaveTextContent(first);
    await press('Enter');
  };
  const { app } = await renderWarmedUpRun();
  await choose('rebuild a page', /^Watch a page being reconstructed/);
  await runFramesUntil(() => app.player.state() === 'paused', 100);
  await expectEventsListed('reconstructs', [
    /[ABC]\d reconstructs page \d+ from its version at LSN \d+ and \d+ redo record/,
  ]);
  await choose('messages over time', /^Space-time view/);
  expect(get('tab', 'Space-time')).toHaveAttribute('aria-selected', 'true');
  await choose('sql', /^Open the SQL console/);
  expect(sqlInput()).toHaveFocus();
  await focus(get('button', /^Search/));
  await choose('sql', /^Open the SQL console/);
  expect(sqlInput()).toHaveFocus();
  await choose('simple', /^Show fewer tools/);
  expect(get('button', 'All tools')).toBeVisible();
  await choose('quorum', /^What a commit waits for/);
  expect(document.getElementById('header')).toHaveTextContent('What a commit waits for');
  expect(get('button', 'All tools')).toBeVisible();
  await choose('a lagging replica', /^A lagging replica/);
  expect(document.getElementById('header')).toHaveTextContent('A lagging replica');
});

it('a highlighted fault changes the run only when it is chosen', async () => {
  const { api } = await renderWarmedUpRun();
  const before = api.hash();
  await search('replace b2');
  expect(get('option', /^Replace B2 \(repair\)/)).toBeVisible();
  await fill(searchField(), 'kill b2');
  expect(get('option', /^Kill B2/)).toHaveAttribute('aria-selected', 'true');
  expect(api.hash()).toBe(before);
  await press('Enter');
  expect(captionRegion()).toHaveTextContent('Five nodes left in groups 0 and 2: writes continue.');
});

it('Search opens from the help dialog, and keeps what is typed while it loads', async () => {
  await renderPage({ ui: <ActiveDialog /> });
  await press('?');
  const help = get('dialog', 'Keyboard shortcuts');
  // React renders nothing until `act` returns, as if the code for Search were still loading.
  act(() => {
    fireEvent.keyDown(help, { key: 'k', ctrlKey: true });
    for (const key of [...'kill x', 'Backspace']) fireEvent.keyDown(document.body, { key });
  });
  await settle();
  expect(searchField()).toHaveFocus();
  await user.paste('az a');
  expect(searchField()).toHaveValue('kill az a');
  expect(topResult()).toHaveTextContent('Kill Availability Zone A');
});
