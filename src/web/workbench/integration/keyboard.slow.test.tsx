import { fireEvent, within } from '@testing-library/react';
import { beforeEach, expect, it, vi } from 'vitest';
import { renderPage, settle, user } from '../../../tests/kit/render.testkit.tsx';
import { runSql, sqlInput } from '../../../tests/kit/sql.testkit.ts';
import {
  click,
  fill,
  focus,
  get,
  getAll,
  openPanel,
  openView,
  press,
  search,
  selectBySearch,
  textsOf,
} from '../../../tests/kit/workbench.testkit.ts';

beforeEach(() => renderPage());

it('Down Arrow opens each menu the first time, and the arrow keys select tabs', async () => {
  await selectBySearch('B2');
  for (const name of [/^Speed: /, 'Simulated time tools', 'More']) {
    await focus(get('button', name));
    await press('ArrowDown');
    expect(document.querySelector('[role^=menuitem]')).toHaveFocus();
    await press('Escape');
    expect(document.activeElement).toHaveAccessibleName(name);
  }
  const tabs = get('tablist', /^About/);
  const selected = () => textsOf(within(tabs).queryAllByRole('tab', { selected: true }));
  await focus(tabs);
  expect(within(tabs).getAllByRole('tab')[0]).toHaveFocus();
  expect(selected()).toEqual([]);
  await press('End');
  expect(selected()).toEqual(['Network']);
  await press('Enter');
  expect(selected()).toEqual([]);
});

it('the help dialog lists the registered shortcuts and restores focus on close', async () => {
  const opener = get('button', /^Search/);
  await focus(opener);
  await press('?');
  expect(within(get('dialog', 'Keyboard shortcuts')).getByText('Next commit')).toBeVisible();
  await press('Escape');
  expect(opener).toHaveFocus();
});

it('single-key shortcuts can be turned off', async () => {
  await selectBySearch('Settings');
  await click('checkbox', /^Single-key shortcuts/);
  await press('Escape', 's');
  expect(getAll('dialog')).toHaveLength(0);
});

it('the panel can be resized and closed', async () => {
  await openPanel('SQL');
  const splitter = get('separator', 'Panel width');
  await focus(splitter);
  const before = Number(splitter.ariaValueNow);
  await press('ArrowRight');
  expect(Number(splitter.ariaValueNow)).toBe(before + 2);
  await press('Enter');
  expect(getAll('complementary', 'Console')).toHaveLength(0);
  await press('t');
  expect(get('complementary', 'Console')).toBeVisible();
});

it('K and Space toggle playback, but Space on a focused button activates that button', async () => {
  const playback = get('contentinfo', 'Playback');
  await press('k');
  expect(get('button', 'Pause', playback)).toBeVisible();
  await press(' ');
  expect(get('button', 'Play', playback)).toBeVisible();
  await focus(get('button', 'Share'));
  await press(' ');
  expect(get('dialog', 'Share')).toBeVisible();
  await press('Escape');
  expect(get('button', 'Play', playback)).toBeVisible();
});

/** Sends the keys that an input method uses, as Chrome does during composition and Safari after it. */
async function pressInputMethodKeys(field: HTMLElement): Promise<void> {
  for (const isComposing of [true, false])
    for (const key of ['ArrowUp', 'Enter', 'Escape'])
      fireEvent.keyDown(field, { key, code: key, keyCode: 229, isComposing });
  await settle();
}

it('the keys of an input method do not recall SQL, run it, or close a dialog', async () => {
  await runSql('SELECT 1');
  await fill(sqlInput(), "SELECT 'にほん'");
  await pressInputMethodKeys(sqlInput());
  expect(sqlInput()).toHaveValue("SELECT 'にほん'");
  expect(getAll('article')).toHaveLength(1);

  await search('scenario settings');
  await pressInputMethodKeys(get('combobox', 'Commands and places'));
  await press('Enter');
  const settings = get('dialog', 'Scenario settings');
  await pressInputMethodKeys(settings.querySelector('input')!);
  expect(settings).toBeVisible();
  await press('Escape');
  expect(settings).not.toBeInTheDocument();
});

it('a view leaves Alt+Left to the browser', async () => {
  await press('3');
  for (const target of [document.querySelector('[data-pans]')!, get('tab', 'Space-time')]) {
    const isLeftToBrowser = fireEvent.keyDown(target, { key: 'ArrowLeft', altKey: true });
    expect(isLeftToBrowser).toBe(true);
  }
});

it('all four arrow keys move through the experiments of the Lab', async () => {
  // The experiments' results do not matter here, so their workers never reply.
  vi.stubGlobal(
    'Worker',
    class extends EventTarget {
      postMessage = vi.fn();
      terminate = vi.fn();
    },
  );
  await openView('Lab');
  const tabs = () => within(get('tablist', 'Experiments')).getAllByRole('tab');
  await user.click(tabs()[0]!);
  for (const [key, index] of Object.entries({ Right: 1, Down: 2, Left: 1, Up: 0 })) {
    await press(`Arrow${key}`);
    expect(tabs()[index]).toHaveAttribute('aria-selected', 'true');
  }
});
