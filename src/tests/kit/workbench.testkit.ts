/** Operates the workbench in a component test. `e2e/workbench-page.ts` does so in a browser. */
import { File } from 'node:buffer';
import { act, type ByRoleMatcher, fireEvent, screen, within } from '@testing-library/react';
import { expect, vi } from 'vitest';
import { VIEW_TABS } from '../../app/store/views.ts';
import type { Position } from '../../sim/engine/time.ts';
import {
  currentPage,
  type PageOptions,
  renderPage,
  runFramesUntil,
  settle,
  settled,
  user,
} from './render.testkit.tsx';

type Name = string | RegExp;

/** Returns the only element with this role and accessible name. A string must match in full. */
export const get = (role: ByRoleMatcher, name?: Name, parent = document.body): HTMLElement =>
  within(parent).getByRole(role, name === undefined ? {} : { name });

export const getAll = (role: ByRoleMatcher, name?: Name, parent = document.body): HTMLElement[] =>
  within(parent).queryAllByRole(role, name === undefined ? {} : { name });

export const click = (role: ByRoleMatcher, name?: Name, parent?: HTMLElement): Promise<void> =>
  user.click(get(role, name, parent));

export const textsOf = (elements: readonly Element[]): string[] =>
  elements.map(({ textContent }) => textContent);

/** Returns the first alert that contains `text`, or null. */
export const alertWith = (text: string): HTMLElement | null =>
  getAll('alert').find(({ textContent }) => textContent.includes(text)) ?? null;

/** Replaces a field's text in one edit, which renders once instead of once per key. */
export async function fill(field: HTMLElement, text: string): Promise<void> {
  await user.clear(field);
  if (text !== '') await user.paste(text);
}

export async function focus(element: HTMLElement): Promise<void> {
  element.focus();
  await settle();
}

/** Presses each key in turn. Keys are named as in Playwright: `x`, `Enter` or `Control+k`. */
export async function press(...keys: readonly string[]): Promise<void> {
  for (const combination of keys) {
    const modifiers = combination.split(/\+(?=.)/);
    const key = modifiers.pop()!;
    const typed = key.length > 1 ? `{${key}}` : key.replace(/[{[]/, '$&$&');
    await user.keyboard(modifiers.reduce((rest, held) => `{${held}>}${rest}{/${held}}`, typed));
  }
}

export const readView = () => currentPage().player.view();
export const readCommitCount = (): number => readView().counters.commits;
export const seek = (timeUs: number): Promise<void> => settled(currentPage().api.api.seek(timeUs));
export const advanceMs = (ms: number): Promise<void> =>
  seek(currentPage().api.api.time() + ms * 1_000);

export const intervene = (action: object): Promise<string> =>
  settled(currentPage().api.api.intervene(action));

/** Returns what must be equal for two runs to be at the same moment. */
export function readFingerprint() {
  const { player } = currentPage();
  return { hash: player.hash(), position: player.position() };
}

/** Opens the link to the current moment in a new tab, as another user would. */
export const reopenLink = (options: PageOptions = {}) =>
  renderPage({ hash: new URL(currentPage().api.api.url()).hash, ...options });

/** Commits do not overlap, and seconds of simulated time are quick to compute. */
const LIGHT_LOAD = { id: 'first-write', config: { workload: { perSecond: 20 } } };

/** Renders a run, by default a lightly loaded cluster, and advances it by 500 ms. */
export async function renderWarmedUpRun(options: PageOptions = {}) {
  const page = await renderPage({ run: LIGHT_LOAD, ...options });
  await advanceMs(500);
  return page;
}

export const captionRegion = (): HTMLElement => get('region', 'Caption');
export const inspector = (): HTMLElement => get('complementary', 'Inspector');

/** Returns the cluster picture's buttons whose labels, a component and its status, match. */
export const clusterButtons = (name: RegExp): HTMLElement[] =>
  [...screen.getByRole('main').querySelectorAll<HTMLElement>('button[aria-label]')].filter(
    ({ ariaLabel }) => name.test(ariaLabel!),
  );

export function clusterButton(name: RegExp): HTMLElement {
  const buttons = clusterButtons(name);
  expect(buttons.length, `buttons named ${name}`).toBe(1);
  return buttons[0]!;
}

/** Focuses a component of the cluster picture, and presses keys. */
export async function pressOn(target: RegExp, ...keys: readonly string[]): Promise<void> {
  await focus(clusterButton(target));
  await press(...keys);
}

export async function chooseMenuItem(target: RegExp, item: Name): Promise<void> {
  await pressOn(target, 'm');
  if (getAll('menuitem', item).length === 0) await click('menuitem', 'More');
  await click('menuitem', item);
}

/** Selects a machine or a zone. */
export const inspect = (target: RegExp): Promise<void> => chooseMenuItem(target, 'Inspect');

export async function openPanel(
  name: 'What happened' | 'Inspect' | 'SQL' | 'Events',
): Promise<void> {
  const tab = get('tab', name, get('tablist', 'Panels'));
  if (tab.ariaSelected !== 'true') await user.click(tab);
}

/** Opens a view with its key. */
export async function openView(name: string): Promise<void> {
  await focus(document.getElementById('header')!);
  await press(String(1 + VIEW_TABS.findIndex(({ title }) => title === name)));
}

/** Opens Search and types before it has rendered, which saves rendering its full list. */
export async function search(text: string): Promise<void> {
  act(() => {
    fireEvent.keyDown(document.activeElement!, { key: 'k', ctrlKey: true });
    for (const key of text) fireEvent.keyDown(document.body, { key });
  });
  await settle();
}

/** Chooses the top result of Search. */
export async function selectBySearch(text: string): Promise<void> {
  await search(text);
  await press('Enter');
}

/** Opens the file chooser through Search, and chooses a file with this content. */
export async function openScenarioFile(content: string): Promise<void> {
  const showChooser = vi.spyOn(HTMLInputElement.prototype, 'click');
  await selectBySearch('Open a scenario file');
  // jsdom's own files cannot be read with `text()`.
  const files = [new File([content], 'scenario.json', { type: 'application/json' })];
  fireEvent.change(showChooser.mock.contexts[0] as HTMLInputElement, { target: { files } });
  await settle();
}

/** Asserts that the Events panel, filtered by `query`, lists these sentences in this order. */
export async function expectEventsListed(
  query: string,
  sentences: readonly RegExp[],
): Promise<void> {
  // Filtering first saves rendering the whole list.
  currentPage().store.getState().setFilter({ text: query });
  await openPanel('Events');
  await settle();
  let rows = [...get('group', 'Event list').querySelectorAll('li')].map((row) => row.textContent);
  for (const sentence of sentences) {
    expect(rows).toContainEqual(expect.stringMatching(sentence));
    rows = rows.slice(rows.findIndex((row) => sentence.test(row)) + 1);
  }
}

/** Lets the invariant checker catch up with the run, and asserts that it reports no violation. */
export async function expectInvariantsHold(): Promise<void> {
  const { api, player } = currentPage();
  await runFramesUntil(() => {
    const { upTo } = (api.api.state() as { checker: { upTo: Position } }).checker;
    return upTo.timeUs === player.edge().timeUs && upTo.n === player.edge().n;
  }, 100);
  expect(api.api.violations()).toEqual([]);
  expect(document.body).not.toHaveTextContent(/invariants? violated/);
}

export async function expectCommitsContinue(): Promise<void> {
  const before = readCommitCount();
  await advanceMs(500);
  expect(readCommitCount()).toBeGreaterThan(before);
}
