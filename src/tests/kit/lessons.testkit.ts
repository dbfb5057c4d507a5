/** Operates the first screen and the lessons in a component test. */
import { within } from '@testing-library/react';
import type { MemoryTab } from '../../app/url/memory-tab.testkit.ts';
import { renderPage, settle, user } from './render.testkit.tsx';
import { click, focus, get, press } from './workbench.testkit.ts';

export const headline = (): HTMLElement => document.querySelector('#headline')!;
export const captionId = (): string | undefined => headline().dataset['caption'];
export const mainButton = (): HTMLElement => document.querySelector('#main-button')!;
export const pageText = (): string => document.body.textContent;

export async function clickButtons(...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await click('button', name);
}

/** Focuses a button and presses Enter. */
export async function activate(name: string | RegExp): Promise<void> {
  await focus(get('button', name));
  await press('Enter');
}

/** Expands the collapsed section whose summary contains this text. */
export const expand = (text: string | RegExp, parent = document.body): Promise<void> =>
  user.click(within(parent).getByText(text, { selector: 'summary, summary *' }));

export async function follow(tab: MemoryTab, hash: string): Promise<void> {
  tab.type(hash);
  await settle();
}

export function reload(tab: MemoryTab) {
  tab.unload();
  return renderPage({ tab });
}
