import type { Locator, Page } from '@playwright/test';
import { readingTimeMs } from '../../src/app/story/story-autoplay.ts';
import { escapeRegExp } from '../../src/escape-regexp.testkit.ts';
import { CHAPTERS } from '../../src/lessons/chapters/chapters.ts';
import { parseProse } from '../../src/lessons/glossary/prose.ts';
import { type Chapter, predictionFeedback, type StoryStep } from '../../src/lessons/steps/step.ts';
import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';

const panel = (page: Page) => page.getByRole('complementary', { name: 'Story' });
const article = (page: Page, chapter: Chapter, step: StoryStep) =>
  panel(page).getByRole('article', { name: `${chapter.title}: ${step.title}`, exact: true });

/**
 * Returns a pattern for story text as rendered, with a wildcard for each placeholder that the run
 * fills with a number.
 */
const prosePattern = (text: string): RegExp =>
  new RegExp(
    `^${parseProse(text)
      .map((piece) => (piece.kind === 'figure' ? '[^…{}]+' : escapeRegExp(piece.text)))
      .join('')}$`,
  );

/** Presses Tab, or Shift+Tab if the focus is past `target`, until `target` has the focus. */
async function tabTo(page: Page, target: Locator): Promise<void> {
  await expect(target).toBeVisible();
  for (let stop = 0; stop < 150; stop++) {
    const key = await target.evaluate((element) => {
      const position = element.compareDocumentPosition(document.activeElement!);
      if (position === 0) return null;
      return position === Node.DOCUMENT_POSITION_FOLLOWING ? 'Shift+Tab' : 'Tab';
    });
    if (key === null) return;
    await page.keyboard.press(key);
  }
  throw new Error('the target cannot be reached with Tab');
}

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

/**
 * A sample of two chapters: one with prediction questions, and one that uses a view other than
 * Cluster. The autoplay test below covers all chapters.
 */
const SAMPLE_CHAPTERS = CHAPTERS.filter(({ id }) => id === 's05' || id === 's14');

for (const chapter of SAMPLE_CHAPTERS) {
  test(`${chapter.id} can be read using only the keyboard: ${chapter.title}`, async ({ page }) => {
    await openPage(page, `#ch=${chapter.id}.${chapter.steps[0].id}`);
    for (const step of chapter.steps) {
      const stepArticle = article(page, chapter, step);
      await expect(stepArticle).toBeVisible();
      const correctChoice = step.prediction?.choices.find((choice) => choice.correct);
      if (correctChoice) {
        await tabTo(page, stepArticle.getByRole('button', { name: correctChoice.text }));
        await page.keyboard.press('Enter');
      }
      await tabTo(page, stepArticle.getByRole('button', { name: 'Show me' }));
      await page.keyboard.press('Enter');
      await expect(stepArticle.getByText(prosePattern(step.outcome))).toBeVisible();
      if (correctChoice)
        await expect(
          stepArticle.getByText(prosePattern(predictionFeedback(correctChoice))),
        ).toBeVisible();
      if (step === chapter.steps.at(-1)) break;
      await tabTo(page, stepArticle.getByRole('button', { name: 'Next' }));
      await page.keyboard.press('Enter');
    }
    await expectAccessible(page);
    await panel(page).getByRole('button', { name: 'Finish' }).press('Enter');
    await expect(page.getByRole('button', { name: 'All tools' })).toBeVisible();
    if (chapter.id === 's14')
      await expect(page.getByRole('button', { name: /^10 Why is Aurora faster/ })).toBeVisible();
  });
}

test('autoplay runs the story at reading speed, and a phone has Next in view at every step', async ({
  page,
}) => {
  test.setTimeout(600_000);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.clock.install();
  const [first] = CHAPTERS;
  await openPage(page, `#ch=${first!.id}.${first!.steps[0].id}`);
  await page.getByRole('button', { name: /^Autoplay/ }).click();
  for (const chapter of CHAPTERS) {
    for (const step of chapter.steps) {
      const stepArticle = article(page, chapter, step);
      await expect(stepArticle).toBeVisible();
      await expect(
        stepArticle.getByRole('button', { name: /^(Show me|Predict)$/ }),
      ).toBeInViewport();
      const next = stepArticle.getByRole('button', { name: /^(Next|Finish)$/ });
      await expect(next).toBeInViewport({ ratio: 1 });
      await page.clock.fastForward(readingTimeMs(step.intro));
      await expect(stepArticle.getByText(prosePattern(step.outcome))).toBeVisible();
      await expect(next).toBeInViewport({ ratio: 1 });
      await page.clock.fastForward(readingTimeMs(step.outcome));
    }
  }
  await expect(page.getByRole('button', { name: /^Autoplay/ })).toBeVisible();
});
