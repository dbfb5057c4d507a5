import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import {
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  expectEventually,
  FIRST_VISIT,
  speedUpPlayback,
  test,
} from '../fixtures.ts';
import type { PageState } from '../page-api.ts';
import { readStateWhilePlaying, waitUntilSettled } from '../page-api.ts';
import { namePublicSite, openShareTab, PUBLIC_SITE } from '../share-panel.ts';
import { PHONE } from '../viewport-sizes.ts';
import { countVisibleWords } from '../visible-counts.ts';
import { countControls, headerPlace, questionsButton } from './question-page.ts';

test.use(FIRST_VISIT);

const caption = (page: Page) => page.locator('#headline');
const nodeButton = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^(Kill|Restart|Reconnect) ${name}(,|$)`) });

const FIRST_STEP = 'step.in-memory';

test('the first screen labels its picture and stays within 13 controls and 147 words', async ({
  page,
}) => {
  await page.goto('/');
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.healthy');
  await expect(
    page.getByRole('main').getByText('How Amazon Aurora stores your data', { exact: true }),
  ).toBeVisible();
  await expect(page.locator('[data-term]')).toHaveCount(1);
  await page.evaluate(() => window.redoscope!.ready);
  expect(await countControls(page)).toBeLessThanOrEqual(13);
  const wordsAround = await countVisibleWords(page);
  expect(wordsAround).toBeGreaterThan(0);
  expect(wordsAround).toBeLessThanOrEqual(70);
  // Sample a frame every 100 µs during one write and one read, so that the frame with the most text is included.
  const frames = await page.evaluate(async (startUs) => {
    const { pause, seek, displayList, state } = window.redoscope!;
    await pause();
    const texts: (readonly string[])[] = [];
    for (let us = startUs; us < startUs + 50_000; us += 100) {
      await seek(us);
      const { flights, rebuilds } = state() as PageState;
      if (flights.length + rebuilds.length === 0 && us > startUs + 4_000) continue;
      const items = displayList() as readonly { readonly text?: string }[];
      // Skip the buttons over the picture, whose labels are transparent until hovered.
      const parts = document.querySelectorAll<HTMLElement>(
        'header > :not([data-skip]), #stage > section, footer, [data-playback] > button',
      );
      // biome-ignore lint/performance/useDomNodeTextContent: only visible text should be counted
      const written = [...parts].map((part) => part.innerText);
      texts.push([...written, ...items.flatMap(({ text }) => text ?? [])]);
    }
    return texts;
  }, HOME_START_POSITION.timeUs);
  const labels = ['Writer', 'Storage nodes', 'Availability Zone', 'ack', 'current'];
  expect(frames.flat()).toEqual(expect.arrayContaining([...labels, 'acks', 'needs 4']));
  // One label names the replica's stream, and another the records on their way to storage.
  const redoLabels = frames.map((texts) => texts.filter((text) => /^redo( records)?$/.test(text)));
  expect(Math.max(...redoLabels.map(({ length }) => length))).toBeGreaterThan(1);
  const wordsIn = (texts: readonly string[]) => texts.join(' ').match(/\S*[a-z]\S*/gi) ?? [];
  expect(Math.max(...frames.map((texts) => wordsIn(texts).length))).toBeLessThanOrEqual(147);
});

test('the playback bar has its labels before the first frame', async ({ page }) => {
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const buttons = [
        ...document.querySelectorAll(':is(footer, [data-playback]) button:not([hidden])'),
      ];
      if (buttons.length === 0) return;
      observer.disconnect();
      const labels = buttons.map((button) => button.ariaLabel ?? button.textContent);
      document.body.dataset['firstLabels'] = labels.join();
    }).observe(document, { subtree: true, childList: true });
  });
  await page.goto('/');
  await expect(page.locator('body')).toHaveAttribute(
    'data-first-labels',
    /^(Play|Pause),Step through a write,Step through a read,Other things to try$/,
  );
});

test('a click on the first picture works before the rest of the app has loaded', async ({
  page,
}) => {
  // Delay every script that index.html does not reference, so that only the sandbox is loaded.
  let release = (): void => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  const document = await (await page.request.get('/')).text();
  await page.route('**/*.js', async (route) => {
    const [name = ''] = new URL(route.request().url()).pathname.split('/').slice(-1);
    if (!document.includes(name)) await held;
    await route.continue();
  });
  await page.goto('/', { waitUntil: 'commit' });
  await nodeButton(page, 'A1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await page.getByRole('button', { name: 'Look inside B1' }).click();
  release();
  await page.evaluate(() => window.redoscope!.ready);
  await expect(page.getByRole('button', { name: 'Close B1' })).toBeVisible();
  await expect(nodeButton(page, 'A1')).toHaveAccessibleName('Restart A1');
  const { hosts } = await readStateWhilePlaying(page);
  expect(hosts.find(({ id }) => id === 'A1')?.state).toBe('down');
});

test('with the mouse, writes continue with five nodes, stop with three, and resume after a restart', async ({
  page,
}) => {
  await page.goto('/');
  await nodeButton(page, 'A1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await nodeButton(page, 'B1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.bare-quorum');
  await nodeButton(page, 'C1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writes-stop');
  await speedUpPlayback(page);
  await nodeButton(page, 'B1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.node-back');
  await nodeButton(page, 'A1').click();
  await nodeButton(page, 'C1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.all-back');
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', FIRST_STEP);
});

test('a published link without a run keeps the run that it had', async ({ page }) => {
  const runOf = () => {
    const { scenario, seed } = window.redoscope!.run();
    return [scenario.id, seed];
  };
  await page.goto('/#q=1');
  await page.evaluate(() => window.redoscope!.ready);
  expect(await page.evaluate(runOf)).toEqual(['six-copies', 114]);
  await page.getByRole('link', { name: /^Redoscope/ }).click();
  await expect.poll(() => page.evaluate(runOf)).toContain('one-row');
});

test('killing a node while paused takes effect immediately', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Pause' }).click();
  await nodeButton(page, 'A1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.healthy');
});

test('nodes can be killed by keyboard, and Ctrl+Z undoes a kill', async ({ page }) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  for (const name of ['A2', 'B2', 'C2']) {
    await nodeButton(page, name).focus();
    await page.keyboard.press('Enter');
    await expect(nodeButton(page, name)).toHaveAccessibleName(`Restart ${name}`);
    await expect(nodeButton(page, name)).toBeFocused();
  }
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writes-stop');
  await page.keyboard.press('Control+z');
  await expect(nodeButton(page, 'C2')).toHaveAccessibleName('Kill C2');
});

test('an AZ and the writer can be killed by clicking their labels', async ({ page }) => {
  await page.goto('/');
  await nodeButton(page, 'A1').hover();
  await page.getByRole('button', { name: 'Kill Availability Zone C' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.zone-down');
  await page.getByRole('button', { name: 'Kill the writer' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writer-away');
  await speedUpPlayback(page);
  await expectEventually(caption(page)).toHaveAttribute('data-caption', /promoted|zone-down/);
});

test('the main button skips a failover’s waits, and a second replica keeps the reads going', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  const main = page.locator('#main-button');
  await page.getByRole('button', { name: 'Kill the writer' }).click();
  await page.getByRole('button', { name: 'Skip the wait' }).click();
  await expect(caption(page)).toContainText('reads stop');
  await expect(page.getByRole('img', { name: /restarting as the writer/ })).toBeVisible();
  await page.getByRole('button', { name: 'Try a second replica' }).press('Enter');
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writer-away');
  await expect(main).toBeFocused();
  await main.press('Enter');
  await expect(caption(page)).toContainText('reads continue');
});

const WRITE_STAGES = [FIRST_STEP, 'step.sent', 'step.stored', 'step.quorum', 'step.committed'];
const PAGE_READ_STAGES = ['read.request', 'read.old-version', 'read.reconstructed'];

test('steps forward and back through the five stages of a write, then reconstructs a page from the log', async ({
  page,
}) => {
  // The page then opens paused, just before a write to a page that the replica has not cached.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await speedUpPlayback(page);
  const step = page.getByRole('button', {
    name: /^(Step through a write|Next step|Crash the writer|Read it back)$/,
  });
  const { x } = (await step.boundingBox())!;
  for (const expected of WRITE_STAGES) {
    await step.click();
    await expect(caption(page)).toHaveAttribute('data-caption', expected);
  }
  // The button must not move, so that repeated clicks in the same place keep stepping forward.
  expect((await step.boundingBox())!.x).toBe(x);
  await questionsButton(page).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  const back = page.getByRole('button', { name: 'Previous step' });
  for (const expected of WRITE_STAGES.slice(0, -1).reverse()) {
    await back.click();
    await expect(caption(page)).toHaveAttribute('data-caption', expected);
  }
  for (const expected of [...WRITE_STAGES.slice(1), ...PAGE_READ_STAGES]) {
    const sidePath = page.getByRole('button', { name: 'Read without a crash' });
    await (expected === PAGE_READ_STAGES[0] ? sidePath : step).click();
    await expect(caption(page)).toHaveAttribute('data-caption', expected);
  }
  await page
    .getByRole('button', { name: /^Show which redo record wrote row/ })
    .first()
    .click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'origin.row');
  await expect(page.getByText(/^UPDATE shop\.orders/)).toBeVisible();
});

test('K resumes playback after a step, and Undo moves the focus to the caption', async ({
  page,
}) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', FIRST_STEP);
  await page.keyboard.press('k');
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.healthy');
  await nodeButton(page, 'A1').click();
  await page.getByRole('button', { name: 'Undo' }).focus();
  await page.keyboard.press('Enter');
  await expect(nodeButton(page, 'A1')).toHaveAccessibleName(/^Kill A1\b/);
  await expect(caption(page)).toBeFocused();
});

test('changing the write quorum shows the same simulated time under the new quorum', async ({
  page,
}) => {
  await page.goto('/');
  await nodeButton(page, 'A1').click();
  await nodeButton(page, 'B1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.bare-quorum');
  const quorumSelect = page.getByLabel('Write quorum', { exact: true });
  await page.getByRole('button', { name: 'Other things to try' }).click();
  await page.getByRole('menuitemradio', { name: '6 of 6' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writes-stop');
  await quorumSelect.selectOption('3 of 6');
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await quorumSelect.selectOption('4 of 6 (Aurora)');
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.bare-quorum');
});

test('Share shows a link beside the picture, and the link opens the same state', async ({
  page,
  context,
  openInNewContext,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/');
  await nodeButton(page, 'B2').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await page.getByRole('button', { name: 'Share' }).click();
  const card = page.getByRole('dialog', { name: 'Share' });
  await card.getByRole('button', { name: 'Copy link' }).click();
  await expect(card).toContainText('This link opens this moment, with B2 down.');
  await expect(
    page.getByRole('button', { name: 'Play', exact: true, includeHidden: true }),
  ).toBeVisible();
  const picture = (await page.locator('#stage canvas').first().boundingBox())!;
  expect(picture.x + picture.width).toBeLessThanOrEqual((await card.boundingBox())!.x);
  const link = await card.getByLabel('Link').inputValue();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(link);
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  await expect(card).toBeHidden();
  await expect(page.getByRole('button', { name: 'Share' })).toBeFocused();
  // Closing the dialog resumes playback, because the run was playing before it opened.
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await card.getByRole('button', { name: 'Close' }).click();
  await expect(card).toBeHidden();
  const other = await openInNewContext(link);
  await expect(nodeButton(other, 'B2')).toHaveAccessibleName('Restart B2');
});

test('switching to All tools and back keeps the position in the run, and the chosen view survives a reload', async ({
  page,
}) => {
  await page.goto('/');
  await nodeButton(page, 'C1').click();
  await page.getByRole('button', { name: 'Pause' }).click();
  await waitUntilSettled(page);
  const clock = await page.getByRole('timer').textContent();
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(page.getByRole('button', { name: /^Storage node C1, down/ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Simulated time tools' })).toContainText(clock!);
  await expect(page.getByRole('button', { name: 'Fewer tools', exact: true })).toBeFocused();
  await page.reload();
  const simple = page.getByRole('button', { name: 'Fewer tools', exact: true });
  await simple.click();
  await expect(caption(page)).toBeVisible();
  await expect(page.getByRole('button', { name: 'All tools' })).toBeFocused();
  await page.reload();
  await expect(caption(page)).toBeVisible();
});

test('stepping and the questions are still offered once writes stop', async ({ page }) => {
  await page.goto('/');
  for (const name of ['A1', 'B1', 'C1']) await nodeButton(page, name).click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writes-stop');
  await expect(page.getByText('A read quorum (3 of 6)')).toBeVisible();
  await page.evaluate(() => window.redoscope!.ready);
  await expect
    .poll(() => page.evaluate(() => JSON.stringify(window.redoscope!.displayList())))
    .toContain('"no quorum"');
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible();
  await page.locator('#stage').getByRole('button', { name: 'Restart B1' }).click();
  await expect(page.getByRole('button', { name: 'Next step' })).toBeEnabled();
  await questionsButton(page).click();
  await page.getByRole('link', { name: 'Why only the log?' }).click();
  await expect(headerPlace(page)).toContainText('Why only the log?');
  await expect(caption(page)).not.toHaveAttribute('data-caption', /^cluster/);
});

test('after a pause between two events, the slider announces the time on the clock', async ({
  page,
}) => {
  await page.goto('./');
  await page.waitForFunction(() => window.redoscope?.ready.then(() => true));
  await page.evaluate(async () => {
    await window.redoscope!.seek(10_000);
    await window.redoscope!.play(10);
  });
  await page.waitForFunction(() => window.redoscope!.time() > 10_002);
  await page.getByRole('button', { name: 'Pause' }).click();
  await waitUntilSettled(page);
  const text = await page.getByRole('slider').getAttribute('aria-valuetext');
  await expect(page.getByRole('timer')).toHaveText(`${text!.split(' ')[0]} ms`);
});

test('Share keeps the current step, and its link opens that step', async ({
  page,
  openInNewContext,
}) => {
  // Hold back the workbench, so that it takes over a run that the user is already stepping through.
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route('**/assets/app-*.js', (route) => released.then(() => route.continue()));
  await page.goto('/', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  await page.getByRole('button', { name: 'Share' }).click();
  release();
  const panel = page.getByRole('dialog', { name: 'Share' });
  await expect(panel).toContainText('This link opens this step.');
  await waitUntilSettled(page);
  const headline = (await page.locator('#headline').textContent())!;
  const link = await panel.getByLabel('Link').inputValue();
  await page.keyboard.press('Escape');
  for (const each of [page, await openInNewContext(link)]) {
    await expect(each.getByRole('button', { name: 'Next step' })).toBeVisible();
    await expect(caption(each)).toHaveText(headline);
  }
});

test('Share cuts a step’s animation short, so that its link opens the same caption', async ({
  page,
  openInNewContext,
}) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await page.getByRole('button', { name: 'Next step' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'step.sent');
  await page.getByRole('button', { name: 'Next step' }).click();
  await page.getByRole('button', { name: 'Share' }).click();
  const panel = page.getByRole('dialog', { name: 'Share' });
  await expect(panel).toContainText('This link opens this step.');
  await expect(caption(page)).toHaveAttribute('data-caption', 'step.stored');
  await waitUntilSettled(page);
  const opened = await openInNewContext(await panel.getByLabel('Link').inputValue());
  await expect(caption(opened)).toHaveAttribute('data-caption', 'step.stored');
});

test('an exported picture of the sandbox includes its caption', async ({ page }) => {
  await page.goto('/');
  await nodeButton(page, 'A1').click();
  await openShareTab(page, 'Picture');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG' }).click();
  const picture = readFileSync(await (await saved).path(), 'utf8');
  expect(picture).toContain(await caption(page).textContent());
  expect(picture).toContain('down');
});

test('presentation mode shows the sandbox in larger type', async ({ page }) => {
  await page.goto('/');
  const fontPx = () =>
    caption(page).evaluate((each) => Number.parseFloat(getComputedStyle(each).fontSize));
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.healthy');
  const before = await fontPx();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('present');
  await page.keyboard.press('Enter');
  await expect.poll(fontPx).toBeGreaterThan(before * 1.2);
  await nodeButton(page, 'A1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await page.getByRole('button', { name: 'All tools' }).click();
  await page.getByRole('button', { name: 'Fewer tools', exact: true }).click();
  // Above the list of actions, the headline is smaller.
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(fontPx).toBe(before);
});

test('right-clicking a node opens its menu', async ({ page }) => {
  await page.goto('/');
  await nodeButton(page, 'A1').click({ button: 'right' });
  const menu = page.getByRole('menu');
  await expect(menu).toBeVisible();
  await expect(menu.getByRole('menuitem').first()).toBeVisible();
});

test('an AZ can be partitioned and reconnected from its menu', async ({ page }) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await nodeButton(page, 'A1').hover();
  const choose = async (name: RegExp) => {
    await nodeButton(page, 'Availability Zone C').click({ button: 'right' });
    await page.getByRole('menuitem', { name }).click();
  };
  await choose(/^Cut it off/);
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.partitioned');
  await choose(/^Reconnect it/);
  await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.all-back');
});

test('has no accessibility violations, initially or while stepping', async ({ page }) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await expectAccessibleInBothThemes(page);
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await expect(caption(page)).toHaveAttribute('data-caption', FIRST_STEP);
  await expectAccessibleInBothThemes(page);
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  for (const [name, part, expectedCaption] of [
    ['the writer', 'W.name', 'cluster.writer-away'],
    ['the replica', 'R1.name', 'cluster.replica-away'],
    ['Availability Zone C', 'zone:C.name', 'cluster.zone-down'],
  ] as const) {
    test(`the first tap on ${name} kills it`, async ({ page }) => {
      await page.goto('/');
      await page.evaluate(() => window.redoscope!.ready);
      const { x, y } = await page.evaluate((id) => {
        const items = window.redoscope!.displayList() as readonly {
          id: string;
          x: number;
          y: number;
        }[];
        return items.find((item) => item.id === id)!;
      }, part);
      await page.locator('[data-frame=picture]').tap({ position: { x: x + 4, y: y - 4 } });
      await expect(page.locator('#headline')).toHaveAttribute('data-caption', expectedCaption);
    });
  }

  test('killing and stepping work by touch, and every control is at least 24 px', async ({
    page,
  }) => {
    await page.goto('/');
    await page.getByRole('button', { name: 'Step through a write' }).tap();
    await expect(caption(page)).toHaveAttribute('data-caption', FIRST_STEP);
    await page.getByRole('button', { name: 'Back to live' }).tap();
    for (const name of ['A1', 'B1', 'C1']) await nodeButton(page, name).tap();
    await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.writes-stop');
    await speedUpPlayback(page);
    await expect(page.getByText('Tap a failed node to restart it.')).toBeVisible();
    // A second tap that came sooner would be part of a double tap, which kills a node only once.
    await page.waitForTimeout(700);
    await nodeButton(page, 'C1').tap();
    await expect(caption(page)).toHaveAttribute('data-caption', 'cluster.node-back');
    const sizes = await page.locator('button:visible, select:visible').evaluateAll((controls) =>
      controls.flatMap((control) => {
        const { width, height } = control.getBoundingClientRect();
        return [width, height];
      }),
    );
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(24);
    const overflowPx = await page
      .locator('html')
      .evaluate((html) => html.scrollWidth - html.clientWidth);
    expect(overflowPx).toBe(0);
  });

  test('Share passes the link to the native share sheet', async ({ page }) => {
    await page.addInitScript(() => {
      Object.assign(navigator, {
        share: async ({ url }: ShareData) => {
          document.title = url ?? '';
        },
      });
    });
    await page.goto('/');
    await nodeButton(page, 'A1').tap();
    await page.evaluate(namePublicSite, PUBLIC_SITE);
    await page.getByRole('button', { name: 'Share' }).tap();
    await page.getByRole('button', { name: 'Send to…' }).tap();
    await expect(page).toHaveTitle(/#v1\..*simple=1$/);
  });
});

test('after the last step, the course’s logo returns to the running cluster, and a kill keeps the write', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  const stepToCommit = async () => {
    for (const expected of WRITE_STAGES) {
      await page.getByRole('button', { name: /^(Step through a write|Next step)$/ }).click();
      await expect(caption(page)).toHaveAttribute('data-caption', expected);
    }
  };
  await stepToCommit();
  await questionsButton(page).click();
  await page
    .getByRole('dialog')
    .getByRole('link', { name: /^Redoscope/ })
    .click();
  await expect(page.getByText('Click any node to kill it.')).toBeVisible();
  await stepToCommit();
  await nodeButton(page, 'A1').click();
  await expect(caption(page)).toHaveAttribute('data-caption', 'step.stays-durable');
});

// Creating the first formatter loads locale data, which would delay the first picture by about 10%.
test('no Intl formatter is created before the first picture', async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ['NumberFormat', 'PluralRules', 'ListFormat'] as const) {
      const watched = new Proxy(Intl[name], {
        construct(target, args) {
          if (performance.getEntriesByName('redoscope:first-picture').length === 0)
            performance.mark('early-intl');
          return Reflect.construct(target, args);
        },
      });
      Object.assign(Intl, { [name]: watched });
    }
  });
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  expect(await page.evaluate(() => performance.getEntriesByName('early-intl').length)).toBe(0);
});
