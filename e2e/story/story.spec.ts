import type { Page } from '@playwright/test';
import { GLOSSARY } from '../../src/lessons/glossary/glossary.ts';
import { courseLink, openLesson } from '../course-page.ts';
import { expect, expectAccessible, FAST_PLAYBACK, FIRST_VISIT, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage } from '../page-api.ts';
import { openPanel, openWarmedUpRun } from '../workbench-page.ts';

test.use(FAST_PLAYBACK);

const panel = (page: Page) => page.getByRole('complementary', { name: 'Story' });
const step = (page: Page, name: string) => panel(page).getByRole('article', { name });

/**
 * Opens a chapter with reduced motion turned off, because reduced motion makes playback pause at
 * every key event.
 */
async function openChapter(page: Page, title: RegExp): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openLesson(page, title);
}

test('a chapter works by keyboard: predict, Show me, read the result, and move between steps', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  await openChapter(page, /When a write commits/);
  await expect(step(page, 'When a write commits: Count the acks')).toBeVisible();
  await panel(page)
    .getByRole('button', { name: /^Any two/ })
    .press('Enter');
  await expect(panel(page).getByText(/overlap with any three/)).toHaveCount(0);
  await panel(page).getByRole('button', { name: 'Show me' }).press('Enter');
  await expect(
    panel(page).getByText(/^Your prediction was right.*overlap with any three/),
  ).toBeVisible();
  await expect(panel(page).getByText(/^The fourth ack/)).toBeVisible();
  // The result text includes numbers from the run.
  await expect(panel(page).getByText(/commit returned after \d+ µs/)).toBeVisible();
  await expect(panel(page).getByRole('heading', { name: 'Result' })).toBeFocused();
  await expect(page.getByRole('status', { name: 'Simulation' })).toHaveText(
    /^The fourth ack made the commit record durable/,
  );
  await page.keyboard.press('PageDown');
  await expect(step(page, 'When a write commits: Count the acks')).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await expect(
    step(page, 'When a write commits: Count the acks').getByText(/^The fourth ack/),
  ).toBeInViewport();
  await expectAccessible(page);
});

test('a step can be completed by hand, and the story can resume after another run is opened', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#ch=s00.kill');
  const first = panel(page).getByRole('article');
  await expect(first).toBeVisible();
  await page.getByRole('button', { name: 'Kill C2' }).first().click();
  await page.keyboard.press('Space');
  await expect(first.getByRole('button', { name: 'Finish' })).toBeVisible();
  await page.evaluate(() => window.redoscope!.open('busy'));
  await expect(first.getByText('The simulation no longer matches this step.')).toBeVisible();
  await first.getByRole('button', { name: 'Return to the story' }).press('Enter');
  await expect(first.getByRole('heading', { level: 2 })).toBeFocused();
  await first.getByRole('button', { name: 'Show me' }).press('Enter');
  await expect(
    first.getByText('Skipped the animation because reduced motion is on.'),
  ).toBeVisible();
  await expect(first.getByRole('heading', { name: 'Result' })).toBeFocused();
});

test('a link created at a story step opens the same step and run', async ({
  page,
  openInNewContext,
}) => {
  await openWarmedUpRun(page);
  await openChapter(page, /When a write commits/);
  await panel(page).getByRole('button', { name: 'Show me' }).click();
  await expect(panel(page).getByText(/^The fourth ack/)).toBeVisible();
  const otherPage = await openInNewContext(
    await evaluateWhenSettled(page, () => window.redoscope!.url()),
  );
  await expect(panel(otherPage).getByText(/^The fourth ack/)).toBeVisible();
  const hashes = await Promise.all(
    [page, otherPage].map((each) => evaluateWhenSettled(each, () => window.redoscope!.hash())),
  );
  expect(hashes[0]).toBe(hashes[1]);
});

test('story progress persists across page loads', async ({ page }) => {
  await openWarmedUpRun(page);
  await openChapter(page, /When a write commits/);
  await expect(panel(page).getByRole('article')).toBeVisible();
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await openPanel(page, 'Story');
  await panel(page).getByRole('button', { name: 'Continue chapter 5' }).click();
  await expect(step(page, 'When a write commits: Count the acks')).toBeVisible();
});

test('if the chapters fail to load, an error is shown and a second try works', async ({
  page,
  pageErrors,
}) => {
  await page.route('**/assets/chapters-*.js', (route) => route.abort());
  await openWarmedUpRun(page);
  await openPanel(page, 'Story');
  const open = panel(page).getByRole('button', { name: 'Open the course' });
  await open.click();
  await expect(page.getByText(/could not be loaded/).first()).toBeVisible();
  await expectAccessible(page);
  await page.unroute('**/assets/chapters-*.js');
  await open.click();
  await expect(courseLink(page, /When a write commits/)).toBeVisible();
  // The only expected errors are the browser's own messages about the aborted request.
  expect(pageErrors.filter((each) => !/ERR_FAILED/.test(each))).toEqual([]);
  pageErrors.length = 0;
});

test('a question opens in the simple view, and All tools returns to the story', async ({
  page,
}) => {
  await openWarmedUpRun(page);
  // Open a chapter first. The question that the user clicks must then open, not the question linked
  // to that chapter.
  await openChapter(page, /When a write commits/);
  await panel(page).getByRole('button', { name: 'All chapters' }).click();
  await courseLink(page, 'What if an Availability Zone fails?').click();
  await expect(
    page.getByRole('button', { name: 'What if an Availability Zone fails?' }),
  ).toBeVisible();
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(panel(page)).toBeVisible();
});

test.describe('on a first visit', () => {
  test.use(FIRST_VISIT);

  test('a chapter defines the terms it needs', async ({ page }) => {
    await page.goto('/#q=writer');
    await openLesson(page, /^12\. Failover/);
    const first = page.getByRole('article', { name: /^Failover: / });
    await first.getByText('Terms from earlier chapters').click();
    await expect(first.getByRole('term').getByText('Volume durable LSN (VDL)')).toBeVisible();
    await expect(first.getByText(GLOSSARY.VDL.definition)).toBeVisible();
    await expectAccessible(page);
    await first.getByRole('button', { name: 'Next' }).click();
    // The step's source does not mark "writer" as a term, so this checks that terms are linked
    // automatically.
    await panel(page).locator('[data-term="writer"]').focus();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name: 'Definition: Writer' })).toBeVisible();
  });

  test('the simple view shows the definitions in place of the step, and the outcome after its text', async ({
    page,
  }) => {
    await openPage(page, '#ch=s10.lose');
    await page.getByRole('button', { name: 'Simple view' }).click();
    const first = page.getByRole('article', { name: 'Repairing a segment: Detecting the failure' });
    await first.getByRole('button', { name: /^Terms from earlier chapters/ }).click();
    await expect(first.getByText(GLOSSARY.segment.definition)).toBeVisible();
    await expectAccessible(page);
    await first.getByRole('button', { name: 'Back to the step' }).click();
    await first.getByRole('button', { name: 'Show me' }).click();
    await expect(first.getByText(/^The row committed/)).toBeInViewport();
    await expect(first.getByText('No repair has started')).toBeVisible();
  });
});
