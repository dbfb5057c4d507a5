import type { Page } from '@playwright/test';
import { CHAPTERS } from '../../src/lessons/chapters/chapters.ts';
import { proseToPlainText } from '../../src/lessons/glossary/prose.ts';
import { courseLink, openLesson } from '../course-page.ts';
import { expect, expectAccessible, FAST_PLAYBACK, FIRST_VISIT, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage } from '../page-api.ts';
import { headerPlace, questionsButton } from '../sandbox/question-page.ts';
import { PHONE } from '../viewport-sizes.ts';
import { selectBySearch } from '../workbench-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

const headline = (page: Page) => page.locator('#headline');
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const plain = (text: string): string => proseToPlainText(text, new Map());

const CHAPTER = CHAPTERS.find(({ id }) => id === 's05')!;
const [FIRST_STEP] = CHAPTER.steps;

/** Presses Page Down, and waits until the next screen has arrived. */
async function stepForward(page: Page): Promise<void> {
  const shown = page.locator('section:has(#headline)');
  const before = await shown.textContent();
  await page.keyboard.press('PageDown');
  await expect(shown).not.toHaveText(before ?? '');
  await expect(headline(page)).not.toHaveAttribute('aria-busy');
}

test('a step works by keyboard: predict, read the verdict and the details, share, and go on', async ({
  page,
  openInNewContext,
}) => {
  await openPage(page, '#ch=s05');
  await expect(headline(page)).toHaveText(plain(FIRST_STEP.intro.headline));
  await button(page, 'Next step').press('Enter');
  const right = FIRST_STEP.prediction!.choices.find(({ correct }) => correct)!;
  await button(page, plain(right.text)).press('Enter');
  await expect(page.getByText(/^You were right/)).toBeVisible();
  const outcome = (await headline(page).textContent()) ?? '';
  await page.getByText('Details', { exact: true }).press('Enter');
  await expect(page.getByRole('group', { name: 'Details' })).toContainText(plain(right.feedback));
  await expectAccessible(page);
  await page.keyboard.press('Escape');
  const other = await openInNewContext(
    await evaluateWhenSettled(page, () => window.redoscope!.url()),
  );
  await expect(headline(other)).toHaveText(outcome);
  const hash = (each: Page) => evaluateWhenSettled(each, () => window.redoscope!.hash());
  expect(await hash(other)).toBe(await hash(page));
  await stepForward(page);
  await expect(headline(page)).toHaveText(plain(CHAPTER.steps[1]!.intro.headline));
  await page.keyboard.press('PageUp');
  await expect(headline(page)).toHaveText(outcome);
});

test('the last chapter can be continued after a reload', async ({ page }) => {
  const title = 'What a commit waits for';
  await openPage(page);
  await openLesson(page, title);
  await expect(headerPlace(page)).toContainText(title);
  await openPage(page);
  await selectBySearch(page, 'Continue the last chapter');
  await expect(headerPlace(page)).toContainText(title);
});

test('if the chapters fail to load, an error is shown and a second try works', async ({
  page,
  pageErrors,
}) => {
  await page.route('**/assets/chapters-*.js', (route) => route.abort());
  await openPage(page, '#q=writer');
  const open = questionsButton(page);
  await open.click();
  await expect(page.getByText(/could not be loaded/).first()).toBeVisible();
  await page.unroute('**/assets/chapters-*.js');
  await open.click();
  await expect(courseLink(page, 'Continue')).toBeVisible();
  // The only expected errors are the browser's own messages about the aborted request.
  expect(pageErrors.filter((each) => !/ERR_FAILED/.test(each))).toEqual([]);
  pageErrors.length = 0;
});

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, reducedMotion: 'reduce' });

  test('each view that a chapter needs takes the picture’s place, above the caption', async ({
    page,
  }) => {
    const steps = CHAPTERS.flatMap(({ id, steps }) =>
      steps.map(({ id: step, view }) => [view, `#ch=${id}.${step}`] as const),
    );
    await openPage(page);
    for (const [view, fragment] of new Map(steps)) {
      if (!view) continue;
      await page.goto(`/${fragment}`);
      await expect(page.locator('[data-lesson-view] canvas').first()).toBeVisible();
      await expect(page.locator('#main-button')).toBeInViewport({ ratio: 1 });
      await expectAccessible(page);
    }
  });

  test('Page Down reads a chapter to its end, and leads on to the next depth', async ({ page }) => {
    await openPage(page, '#ch=s04');
    const title = headerPlace(page).getByText('Inside a storage node');
    await expect(title).toBeVisible();
    for (let presses = 0; presses < 30 && (await title.count()) > 0; presses++) {
      await expect(page.locator('#playback button').last()).toBeInViewport({ ratio: 1 });
      await stepForward(page);
    }
    await expect(headerPlace(page)).toContainText('How redo is batched');
  });
});
