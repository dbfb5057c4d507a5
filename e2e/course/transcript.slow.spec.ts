import type { Page } from '@playwright/test';
import { DEPTHS } from '../../src/lessons/course/outline.ts';
import { courseLink, openCourse } from '../course-page.ts';
import { expect, expectAccessibleInBothThemes, test } from '../fixtures.ts';
import { PHONE } from '../viewport-sizes.ts';

const openTranscript = async (page: Page, fragment = ''): Promise<void> => {
  await page.goto(`./transcript.html${fragment}`);
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
};

/** Returns the page's horizontal overflow in pixels. */
const horizontalOverflow = (page: Page): Promise<number> =>
  page.evaluate(() => document.documentElement.scrollWidth - innerWidth);

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: PHONE });

  test('the page links to the transcript, which is readable on a phone', async ({ page }) => {
    await page.goto('./');
    await page.getByRole('link', { name: 'the whole course' }).click();
    await expect(page.getByRole('main')).toHaveCount(1);
    const chapters = page.getByRole('navigation', { name: 'Contents' });
    await chapters.getByRole('link', { name: 'What a commit waits for', exact: true }).click();
    await expect(page.getByRole('article', { name: 'Only three acks' })).toBeInViewport();
    const step = page.getByRole('article', { name: 'Count the acks' });
    const correctAnswer = step.getByText('Any four of the six segments overlap with any three.');
    await expect(correctAnswer).toBeHidden();
    await step.getByText('Show the answer').click();
    await expect(correctAnswer).toBeVisible();
    await expect(step.getByText(/After \d+ µs, the writer replies/)).toBeVisible();
    await expect(step.getByRole('img', { name: /acks/ })).toBeVisible();
    await step.getByRole('link', { name: 'protection group (PG)' }).click();
    await expect(
      page.getByText('is the set of six segments that hold the same 10 GB'),
    ).toBeInViewport();
    expect(await horizontalOverflow(page)).toBeLessThanOrEqual(0);
  });
});

test('the transcript lists all depths, and a chapter link opens its first step in the app', async ({
  page,
}) => {
  await openTranscript(page);
  const contents = page.getByRole('navigation', { name: 'Contents' });
  for (const { title } of DEPTHS)
    await expect(contents.getByRole('link', { name: title, exact: true }).first()).toBeVisible();
  await page.getByRole('link', { name: 'Run “What a commit waits for” yourself' }).click();
  await expect(page.locator('#header')).toContainText('What a commit waits for');
  await openCourse(page);
  await courseLink(page, 'Read it as an article').click();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
});

test('the transcript is accessible on a phone, and prints dark on white with its answers and whole figures', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize(PHONE);
  await openTranscript(page);
  expect(await horizontalOverflow(page)).toBeLessThanOrEqual(0);
  // The figures' shapes are 80% of the page's elements. axe does not check them, but would lay out
  // and measure each.
  await page.evaluate(() => {
    for (const figure of document.querySelectorAll('figure [role=img] > svg, svg > defs'))
      figure.replaceChildren();
  });
  await expectAccessibleInBothThemes(page);

  await page.setViewportSize({ width: 1_440, height: 900 });
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  const answers = page.getByText('Any four of the six segments overlap with any three.');
  await expect(answers).toBeVisible();
  const styles = await page.evaluate(() => {
    const styleOf = (selector: string): CSSStyleDeclaration =>
      getComputedStyle(document.querySelector(selector) as Element);
    return {
      paper: styleOf('body').backgroundColor,
      textColor: styleOf('.step p').color,
      picture: styleOf('.passage:has(p + figure)').breakInside,
      chapter: styleOf('.chapter + .chapter').breakBefore,
      smallest: Math.min(
        ...[...document.querySelectorAll('p, li, dt, dd, th, td, figcaption, small')].map((each) =>
          Number.parseFloat(getComputedStyle(each).fontSize),
        ),
      ),
    };
  });
  expect(styles).toEqual({
    paper: 'rgb(255, 255, 255)',
    textColor: 'rgb(20, 26, 42)',
    picture: 'avoid',
    chapter: 'page',
    // 9 pt is 12 px.
    smallest: 12,
  });
});
