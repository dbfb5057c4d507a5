/** Regenerates every image in `docs/images` from the built page: `npm run shots:docs`. */
import type { Page } from '@playwright/test';
import { deed, onward } from '../../e2e/landing/question-page.ts';
import { rest } from '../../e2e/page-api.ts';
import { captureBuiltPage } from './built-page.ts';

interface DocsImage {
  readonly name: string;
  /** The URL fragment that selects a question. */
  readonly fragment: string;
  /** Advances the run to the simulated moment that the image shows. */
  readonly prepare: (page: Page) => Promise<void>;
}

/** Pauses while acks are returning and one redo record is still in flight. */
const pauseDuringWrite = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await window.redoscope?.ready;
    await window.redoscope?.pause();
    await window.redoscope?.seek(3_458);
  });

/** Takes each action that the question suggests. Playback pauses at the same event every time. */
async function answerQuestion(page: Page): Promise<void> {
  await onward(page).waitFor();
  await rest(page);
  while ((await onward(page).getAttribute('data-answered')) !== 'true') {
    await deed(page).press('Enter');
    await rest(page);
  }
}

const IMAGES: readonly DocsImage[] = [
  { name: 'first-screen', fragment: '', prepare: pauseDuringWrite },
  { name: 'page-reconstruction', fragment: '#q=page', prepare: answerQuestion },
  { name: 'failover', fragment: '#q=writer', prepare: answerQuestion },
  { name: 'repair', fragment: '#q=repair', prepare: answerQuestion },
];

await captureBuiltPage(async (browser, url) => {
  for (const { name, fragment, prepare } of IMAGES) {
    const page = await browser.newPage({
      viewport: { width: 1_280, height: 800 },
      // Questions then skip their animations. The first screen needs its messages in flight.
      reducedMotion: fragment === '' ? 'no-preference' : 'reduce',
    });
    // tsx wraps named functions in `__name`, including those that `rest` runs in the page.
    await page.addInitScript('globalThis.__name = (fn) => fn');
    await page.goto(`${url}${fragment}`);
    await prepare(page);
    await page.evaluate(async () => {
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
      await document.fonts.ready;
    });
    await page.screenshot({ path: `docs/images/${name}.png`, animations: 'disabled' });
    await page.close();
  }
});
