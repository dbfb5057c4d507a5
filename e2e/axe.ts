import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type Axe from 'axe-core';

declare const axe: typeof Axe;

const AXE_SOURCE = readFileSync(
  createRequire(import.meta.url).resolve('axe-core/axe.min.js'),
  'utf8',
);

const EXCLUDED = [
  // Event list rows all have the same structure, as do the steps of a transcript chapter, so only
  // the first few are checked.
  '[aria-label=Events] li:nth-child(n+7)',
  'main > section > article:nth-of-type(n+3)',
  // Screen readers read only the text alternative of an image, not the SVG inside it.
  'figure [role=img] > svg',
];

const CONFIG = {
  allowedOrigins: ['<unsafe_all_origins>'],
  rules: [
    // axe takes a route such as `#q=answers` for a skip link once it has scrolled out of view.
    { id: 'skip-link', selector: 'a[href^="#"]:not([href*="="])' },
    // These two show changing figures, which a screen reader would keep announcing from a name.
    {
      id: 'label-content-name-mismatch',
      selector: ':not([aria-label="Simulated time tools"], [aria-label^="Speed: "])',
    },
  ],
};

/** Loads axe once per document. `@axe-core/playwright` would load it twice for every check. */
async function loadAxe(page: Page): Promise<void> {
  for (const frame of page.frames()) {
    // A lazy frame has no document until it is scrolled into view.
    if (frame.url() === '' || (await frame.evaluate(() => 'axe' in window))) continue;
    await frame.evaluate(`${AXE_SOURCE};axe.configure(${JSON.stringify(CONFIG)})`);
  }
}

/** Describes each violation of the given axe rules, or of the default rules if none is given. */
export async function findAxeViolations(page: Page, rules: readonly string[]): Promise<string[]> {
  await loadAxe(page);
  return page.evaluate(
    async ({ exclude, runOnly }) => {
      const { violations } = await axe.run(
        { exclude },
        { reporter: 'no-passes', ...(runOnly.length > 0 && { runOnly }) },
      );
      return violations.flatMap(({ id, help, nodes }) =>
        nodes.map(({ target }) => `${id}: ${help} at ${target.join(' ')}`),
      );
    },
    { exclude: EXCLUDED, runOnly: [...rules] },
  );
}
