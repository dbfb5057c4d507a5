import type { Page } from '@playwright/test';
import { ADD_PAIRED_REPLICA } from '../../src/scenario/acts/click-action.ts';
import { createHomeRun, HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { seconds } from '../../src/sim/engine/time.ts';
import {
  expect,
  expectAccessible,
  expectEventually,
  FAST_PLAYBACK,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';
import { captionRegion } from '../workbench-page.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const segment = (page: Page, control: RegExp, name: RegExp) =>
  page.getByRole('group', { name: control }).getByRole('button', { name });
const burst = (page: Page, rate: string) => segment(page, /^Burst/, new RegExp(`^${rate}`));
const appliers = (page: Page, count: string) => segment(page, /appliers$/, new RegExp(`^${count}`));
const expectCaption = (page: Page, text: string | RegExp) =>
  expectEventually(captionRegion(page)).toContainText(text);

async function openCompare(page: Page): Promise<void> {
  await openPage(page, '');
  await button(page, 'Other things to try').click();
  await page.getByRole('menuitem', { name: 'Compare with MySQL' }).click();
  await expectCaption(page, 'MySQL writes a chain.');
}

async function openReadyReplicas(page: Page): Promise<void> {
  const interventions = [{ at: HOME_START_POSITION, act: ADD_PAIRED_REPLICA }];
  const [run, at] = [
    { ...createHomeRun(), interventions },
    { timeUs: seconds(24), n: 0 },
  ];
  await openPage(page, encodeLink({ run, at, play: false, title: '', ui: { view: 'compare' } }));
  await expectCaption(page, 'Both replicas are ready.');
}

const addReplicas = (page: Page) =>
  page
    .getByRole('button', { name: /^Add a replica/ })
    .first()
    .press('Enter');

async function stepTo(page: Page, text: string | RegExp): Promise<void> {
  await button(page, 'Next step').click();
  await expectCaption(page, text);
}

test.describe('without motion', () => {
  test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

  test('a replica on each side leads through the copy and a burst to MySQL’s win', async ({
    page,
  }) => {
    await openCompare(page);
    await addReplicas(page);
    await expectCaption(page, 'A new replica is starting on each side.');
    await button(page, 'Skip the wait').click();
    await expectCaption(page, 'MySQL’s is still copying the database.');
    await expect(burst(page, '30')).toHaveCount(0);
    await button(page, 'Skip the copy').click();
    await expectCaption(page, 'Both replicas are ready.');
    await expect(appliers(page, 'four')).toHaveAttribute('aria-pressed', 'true');
    await appliers(page, 'one').press('Enter');
    await expectCaption(page, 'Both databases get “hello” for ');
    await burst(page, '1,000').press('Enter');
    await expectCaption(page, /\d+ earlier writes left/);
    await expect(burst(page, '1,000')).toBeFocused();
    await stepTo(page, 'Aurora has committed “hello”');
    await stepTo(page, 'because it writes no disk');
    await stepTo(page, 'MySQL’s still answers “rug”');
    await stepTo(page, /one at a time, makes about \d+ writes per second/);
    await expectAccessible(page);
    await expect(page.locator('#main-button')).toBeInViewport({ ratio: 1 });
    await button(page, 'Kill zones A and B').click();
    await expectCaption(page, 'both replicas still answer');
    await expect(burst(page, '30')).toHaveCount(0);
    await button(page, 'Skip to Aurora’s failover').click();
    await expectCaption(page, 'MySQL’s replica still answers “hello”. Aurora’s cannot answer.');
  });

  test('a phone reaches both controls, a link keeps them, and Undo removes the whole race', async ({
    page,
  }) => {
    await page.setViewportSize(PHONE);
    await openReadyReplicas(page);
    for (const control of [appliers(page, 'one'), burst(page, '600')]) {
      await expect(control).toBeInViewport({ ratio: 1 });
      const { width, height } = (await control.boundingBox())!;
      expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
      await control.click();
      await expectCaption(page, 'Both databases get “hello” for ');
    }
    // The first race's caption stays for a moment, and only the second race leaves a queue.
    await expectCaption(page, /earlier writes? left to apply/);
    await expect(burst(page, '600')).toHaveAttribute('aria-pressed', 'true');
    await expect(page.locator('#main-button')).toBeInViewport({ ratio: 1 });
    await stepTo(page, 'Aurora has committed “hello”');
    const link = await page.evaluate(() => window.redoscope!.url());
    await page.goto('about:blank');
    await page.goto(link);
    await expectCaption(page, 'Aurora has committed “hello”');
    await expect(burst(page, '600')).toHaveAttribute('aria-pressed', 'true');
    await expect(appliers(page, 'one')).toHaveAttribute('aria-pressed', 'true');
    await page.keyboard.press('ControlOrMeta+z');
    await expectCaption(page, 'Both replicas are ready.');
    await expect(burst(page, '30')).toHaveAttribute('aria-pressed', 'true');
  });
});

test.describe('in motion', () => {
  test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

  test('playback gets through the copy by itself, and a burst is shown before its word', async ({
    page,
  }) => {
    await openCompare(page);
    // These captions pass by themselves, sooner than a busy machine can poll for them.
    const shown = await captionRegion(page).evaluateHandle((region) => {
      const texts = new Set<string>();
      const changes = { characterData: true, childList: true, subtree: true };
      new MutationObserver(() => texts.add(region.textContent)).observe(region, changes);
      return texts;
    });
    await addReplicas(page);
    await expectCaption(page, 'Both replicas are ready.');
    await burst(page, '600').click();
    await expectEventually
      .poll(() => shown.evaluate((texts) => [...texts].join('\n')))
      .toMatch(
        /is still copying the database.*replicas are ready.*get 600 writes per second.*get “hello” for /s,
      );
  });
});
