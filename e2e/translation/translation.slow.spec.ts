/**
 * Each test takes the same steps on an untranslated page and on translated ones, and requires the
 * same text on all of them after every step.
 */

import type { Page } from '@playwright/test';
import { describeCluster } from '../../src/analysis/drill/import/import.testkit.ts';
import { VIEW_TABS } from '../../src/app/store/views.ts';
import { test as base, expect } from '../fixtures.ts';
import { advanceUs, openPage, openRun, seek, waitUntilSettled } from '../page-api.ts';
import { actionButton, questionCaption } from '../sandbox/question-page.ts';
import {
  openPanel,
  selectAndPressKey,
  selectBySearch,
  waitForViewReady,
} from '../workbench-page.ts';
import { installTranslator, type TranslatorName } from './mock-translator.ts';

type Step = (page: Page) => Promise<unknown>;

interface Comparison {
  /** The translated pages. */
  readonly translated: readonly Page[];
  /** Takes the steps on every page, and compares the pages after each. */
  run(...steps: readonly Step[]): Promise<void>;
}

const readText = (page: Page) => page.evaluate(() => window.translator.read());
const readRequests = (page: Page) => page.evaluate(() => [...window.translator.requests]);
const readRequestedText = async (page: Page) =>
  (await readRequests(page)).map(([text]) => text).join('\n');

const test = base.extend<{ compare(...names: TranslatorName[]): Promise<Comparison> }>({
  compare: async ({ openInNewContext }, use) => {
    const open = async (name: TranslatorName): Promise<Page> => {
      const page = await openInNewContext('about:blank', {
        reducedMotion: 'reduce',
        storageState: { cookies: [], origins: [] },
      });
      await page.addInitScript(installTranslator, name);
      return page;
    };
    await use(async (...names) => {
      const original = await open('none');
      const translated = await Promise.all(names.map(open));
      const run = async (...steps: readonly Step[]): Promise<void> => {
        for (const step of steps) {
          await Promise.all([original, ...translated].map(step));
          for (const page of translated)
            await expect(async () =>
              expect(await readText(page)).toBe(await readText(original)),
            ).toPass({
              timeout: 20_000,
              intervals: [100],
            });
        }
      };
      return { translated, run };
    });
  },
});

/** Returns a step that also waits for the playback and rendering that it starts. */
const settled =
  (step: Step): Step =>
  async (page) => {
    await step(page);
    await waitUntilSettled(page);
  };

const open = (fragment: string): Step => settled((page) => openPage(page, fragment));
/**
 * A lesson loads and simulates while the player is paused, so the page can settle before it shows
 * the next caption. A press at that time would count on one page, and not on another.
 */
const toNextCaption = (step: Step): Step =>
  settled(async (page) => {
    const read = async () => (await questionCaption(page).allTextContents()).join().toUpperCase();
    const before = await read();
    await step(page);
    await expect.poll(read).not.toBe(before);
    await expect(questionCaption(page)).not.toHaveAttribute('aria-busy', 'true');
  });
const openLesson = (name: string): Step => toNextCaption(open(`#q=${name}`));
const advance = (us: number): Step => settled((page) => advanceUs(page, us));
const pressKey = (key: string): Step => settled((page) => page.keyboard.press(key));
const press = (name: string | RegExp, role: 'button' | 'link' | 'tab' = 'button'): Step =>
  settled((page) => page.getByRole(role, { name }).first().press('Enter'));

test('the first screen and the questions', async ({ compare }) => {
  const { run, translated } = await compare('chrome');
  await run(open(''), advance(3_000), press('Kill B2'), advance(3_000));
  await run(press('Step through a write'), pressKey('Enter'), press('Contents'));
  await run(press('Deeper: recovery and fencing'));
  const act = toNextCaption((page) => actionButton(page).press('Enter'));
  await run(
    openLesson('page'),
    act,
    openLesson('writer'),
    ...Array<Step>(8).fill(act),
    openLesson('odds'),
    act,
    act,
  );
  await run((page) => page.getByRole('slider', { name: 'Each node fails' }).press('ArrowLeft'));
  await run(open('#q=answers'), open('#q=own'));
  await run(settled((page) => page.getByRole('textbox', { name: 'SQL' }).press('Enter')));
  for (const page of translated) {
    const requests = await readRequestedText(page);
    expect(requests).toContain('Where recovery cuts the log');
    // Node names in captions and the clock are not translated.
    expect(requests).toMatch(/^ starts recovery\b/m);
    expect(requests).not.toMatch(/^\d+\.\d+ ms\n\d+\.\d+ ms\n\d+\.\d+ ms$/m);
  }
});

test('an incident and the drill, whose identifiers are never translated', async ({ compare }) => {
  const { run, translated } = await compare('chrome');
  await run(open('#q=incidents'), async (page) => {
    await page.getByRole('link', { name: /error 1290/i }).press('Enter');
    await page.getByRole('slider', { name: 'Time' }).fill('120');
    await waitUntilSettled(page);
  });
  await run(press('SELECT @@innodb_read_only'), pressKey('Escape'), press(/^Discard/i));
  await run((page) => page.getByRole('slider', { name: 'Time' }).fill('22'), open('#q=drill'));
  const outputs = describeCluster(
    ['a 1 r6g.xlarge', 'b 1 r6g.xlarge', 'c 0 r6g.large'],
    {},
    'canary',
  );
  const files = [...outputs, 'no output'].map((output, i) => ({
    name: `canary-${i}.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(output).replaceAll('us-east', 'canary-east')),
  }));
  const finishDrills: Step = (page) => expect(page.getByText('drills finished')).toBeVisible();
  await run(async (page) => {
    await page.locator('input[type=file]').first().setInputFiles(files);
    await expect(page.getByText('canary-2.json')).toBeVisible();
  });
  await run(press('Run the drills'), finishDrills, press('Rerun with'), finishDrills);
  for (const page of translated) {
    const requests = await readRequestedText(page);
    expect(requests).toContain('A failover would promote a smaller instance.');
    expect(requests).not.toMatch(/canary|aws rds|RejectReadOnly = true/);
    // Playback must not discard the translation of a label that has not changed.
    expect(new Map(await readRequests(page)).get('Play') ?? 0).toBeLessThan(10);
  }
});

test('an embed reports its caption to the host page in English', async ({ page }) => {
  await page.addInitScript(installTranslator, 'chrome' as const);
  await page.goto('/glossary.html');
  await page.evaluate(() => {
    addEventListener('message', ({ data }) => {
      if (data.type === 'step') document.title = data.says;
    });
    const frame = Object.assign(document.createElement('iframe'), { width: 800, height: 600 });
    document.body.replaceChildren(Object.assign(frame, { src: '/#embed=1' }));
  });
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Kill B2' }).press('Enter');
  await expect(frame.getByRole('heading')).toHaveText('FIVE NODES LEFT: WRITES CONTINUE.');
  await frame.getByRole('button', { name: 'Kill A1' }).press('Enter');
  await expect(page).toHaveTitle('Four nodes left: just enough for a write quorum.');
});

test('the workbench: panels, views, dialogs and a chapter', async ({ compare }) => {
  const { run, translated } = await compare('chrome', 'firefox');
  await run(open(''), press('All tools'));
  await run(
    settled((page) => openRun(page, 'one-group')),
    settled((page) => seek(page, 5_000)),
  );
  await run(
    settled((page) => selectAndPressKey(page, /^Storage node B2/i, 'x')),
    advance(3_000),
  );
  await run(press('Details', 'tab'), advance(3_000), press('Network', 'tab'));
  await run(
    settled((page) => openPanel(page, 'Events')),
    advance(3_000),
  );
  await run(
    settled((page) => openPanel(page, 'SQL')),
    async (page) => {
      await page
        .getByRole('textbox', { name: 'SQL' })
        .fill('SELECT item FROM orders WHERE id = 1010');
      await page.keyboard.press('Enter');
      // The statement joins the run only after the parser has loaded.
      const readRun = () => page.evaluate(() => JSON.stringify(window.redoscope!.run()));
      await expect.poll(readRun).toContain('SELECT item');
      await waitUntilSettled(page);
    },
  );
  await run(settled((page) => seek(page, 20_000)));
  for (const { title } of VIEW_TABS.filter(({ id }) => id !== 'lab'))
    await run(press(title, 'tab'), waitForViewReady, advance(2_000));
  await run(
    press('Cluster', 'tab'),
    (page) => selectBySearch(page, 'Keyboard shortcuts'),
    pressKey('Escape'),
  );
  await run(open('#ch=s05'), pressKey('PageDown'), pressKey('PageDown'), press('Next step'));
  for (const page of translated) {
    const requests = await readRequestedText(page);
    expect(requests).toContain('Keyboard shortcuts');
    expect(requests).not.toMatch(/^(: )?SELECT |^item$|^B2$|^(Ctrl|Cmd)\+K$/m);
  }
});
