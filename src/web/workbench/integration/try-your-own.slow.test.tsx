import { act, screen, waitFor, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { adjacentLesson } from '../../../lessons/course/order.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { encodeLink } from '../../../scenario/links/link.ts';
import { mainButton } from '../../../tests/kit/lessons.testkit.ts';
import { PHONE } from '../../../tests/kit/media.testkit.ts';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import { lastResult, sqlInput } from '../../../tests/kit/sql.testkit.ts';
import { click, focus, get, getAll, press } from '../../../tests/kit/workbench.testkit.ts';

const UPDATE = "UPDATE shop.orders\nSET item = 'tea' -- the new item\nWHERE id = 1010;\n";

async function pasteAndRun(text: string): Promise<void> {
  await focus(sqlInput());
  await user.paste(text);
  await click('button', 'Run');
}

it.each([
  [UPDATE, /;1 row updated\./],
  ['-- Look at one order\nSELECT * FROM shop.orders WHERE id = 1010;\n', /\D1 row in/],
  ['mysql> SELECT * FROM shop.orders\n    -> WHERE id = 1010;\n', /\D1 row in/],
])('opens with the SQL tab, which keeps the lines of %j', async (text, result) => {
  await renderPage({ hash: '#q=own', ...PHONE });
  await pasteAndRun(text);
  expect(lastResult()).toHaveTextContent(result);
});

it('shows the result in a link of release 1.2', async () => {
  const { player } = (await renderPage({ hash: '#q=own' })).app;
  await pasteAndRun(UPDATE);
  const link = { run: player.run(), at: player.position(), play: false, title: '' };
  await renderPage({ hash: `${encodeLink({ ...link, ui: { q: 'own' } })}&simple=1`, ...PHONE });
  expect(lastResult()).toHaveTextContent('1 row updated.');
});

it.each([
  ['volume', 'all', undefined],
  ['group:0', 0, undefined],
  ['page:0/c:3', 0, { id: 'B1', page: 3 }],
])(
  'opens the SQL panel beside %s, the zoom level in a link of release 1.2',
  async (zoom, focusGroup, opened) => {
    const link = { run: createHomeRun(), at: null, play: false, title: '', ui: { q: 'own', zoom } };
    const { app } = await renderPage({ hash: `${encodeLink(link)}&simple=1` });
    expect(sqlInput()).toBeVisible();
    expect(app.store.getState()).toMatchObject({ focusGroup, opened });
  },
);

it('names a statement that an earlier release skipped in a link, unless the link has run it', async () => {
  const text = `\`\`\`sql\n${UPDATE}\n\`\`\`\nNever run this:\nDELETE FROM shop.orders;`;
  const note = 'Skipped “DELETE FROM shop.orders”';
  const { player, sqlRunner } = (await renderPage({ hash: '#q=own' })).app;
  await pasteAndRun(text);
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Run' }));
  await waitFor(() => expect(lastResult()).toHaveTextContent('1 row updated.'));
  const link = { run: player.run(), at: player.position(), play: false, title: '' };
  await renderPage({ hash: `${encodeLink({ ...link, ui: { q: 'own' } })}&simple=1` });
  expect(lastResult()).toHaveTextContent('-- DELETE FROM shop.orders;');

  const openStored = async (sql: string): Promise<void> => {
    const parsed = await sqlRunner.parse(sql);
    const statements = parsed.ok ? parsed.value : [];
    const interventions = link.run.interventions.map(({ at, act }) => ({
      at,
      act: act.op === 'sql' && act.text.includes('Never run') ? { ...act, text, statements } : act,
    }));
    const run = { ...link.run, interventions };
    await renderPage({ hash: `${encodeLink({ ...link, run, ui: { q: 'own' } })}&simple=1` });
    await act(() => sqlRunner.parse(sql));
  };
  // For this text, release 1.4 stored one statement, and release 1.3 stored both.
  await openStored(UPDATE);
  await waitFor(() => expect(lastResult()).toHaveTextContent(note));
  await openStored(`${UPDATE}; DELETE FROM shop.orders`);
  expect(lastResult()).toHaveTextContent('Never run this');
  expect(lastResult()).not.toHaveTextContent(note);
});

it('steps through a statement by key, and leaves the steps by Escape or by a view’s tab', async () => {
  await renderPage({ hash: '#q=own' });
  await pasteAndRun(UPDATE);
  await click('button', 'Step through it');
  expect(mainButton()).toHaveFocus();
  const headline = () => document.getElementById('headline')?.textContent;
  const first = headline();
  await press('PageDown');
  expect(headline()).not.toBe(first);
  await press('Escape');
  expect(get('button', 'Step through it')).toHaveFocus();
  for (const view of ['Cluster', 'Log']) {
    await click('button', 'Step through it');
    expect(getAll('textbox', 'SQL')).toEqual([]);
    await click('tab', view);
    expect(lastResult()).toHaveTextContent('1 row updated.');
  }
});

it('follows the row of the example, which names no database', async () => {
  const { app } = await renderPage({ hash: '#q=own' });
  await click('button', 'Run');
  expect(app.ownStatement.current()?.row?.key).toBe(1010);
});

it('offers the endpoints in its menu', async () => {
  await renderPage({ hash: '#q=own', ...PHONE });
  await click('button', 'Load and session options');
  await click('menuitemradio', 'replica R2');
  await click('button', 'Run');
  expect(lastResult()).toHaveTextContent('from R2.');
});

it('is presented without its tools, which return afterward', async () => {
  await renderPage({ hash: '#q=own&present' });
  expect(document.querySelector('[data-presenting] #headline')).toBeInTheDocument();
  expect(getAll('textbox', 'SQL')).toEqual([]);
  await click('button', 'Exit presentation');
  expect(sqlInput()).toBeInTheDocument();
});

it('ends a presentation, and lets the remote return to the last question', async () => {
  const { store } = (await renderPage({ hash: '#q=own&present' })).app;
  const { screen } = store.getState();
  await press('PageDown');
  expect(store.getState().screen).toBe(screen);
  await press('PageUp');
  expect(store.getState().lesson).toBe(adjacentLesson('own', -1));
});
