import { MAIN_QUESTIONS } from '../../src/lessons/course/order.ts';
import { course } from '../course-page.ts';
import { expect, FAST_PLAYBACK, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage, waitUntilSettled } from '../page-api.ts';
import {
  actionButton,
  answerQuestion,
  headerPlace,
  questionCaption,
  questionsButton,
} from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

/** The other kinds of screen that have a bar, with what their header says. */
const SCREENS = {
  '#ch=s05': 'Chapter',
  '#ch=s15.stop-commits': 'Puzzle',
  '#q=lose': 'Try to lose',
  '#q=vdl': 'How much is durable?',
  '#q=practice-vdl': 'Practice',
  '#q=log': 'Your own log',
  '#q=own': 'Try your own',
  '#q=read-only': 'Read-only after failover',
};

for (const [device, viewport, hasTouch] of [
  ['a laptop', { width: 1_280, height: 720 }, false],
  ['a phone', { width: 390, height: 844 }, true],
] as const)
  test.describe(`on ${device}`, () => {
    test.use({ viewport, hasTouch, isMobile: hasTouch });

    test('one spot finishes the main path, and is the main button on every screen', async ({
      page,
    }) => {
      test.slow();
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto('/');
      await actionButton(page).click();
      await expect(headerPlace(page)).toHaveText('Follow a write');
      const box = (await actionButton(page).boundingBox())!;
      const press = async (): Promise<void> => {
        expect(await actionButton(page).boundingBox()).toEqual(box);
        // The mouse is used on the phone too, because fast taps would count as double taps.
        await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
      };
      while ((await actionButton(page).textContent()) !== 'Start the questions') {
        const headline = (await questionCaption(page).textContent())!;
        await press();
        await expect(questionCaption(page)).not.toHaveText(headline);
        await waitUntilSettled(page);
      }
      if (!hasTouch) await page.emulateMedia({ reducedMotion: 'no-preference' });
      for (const [index, { question }] of MAIN_QUESTIONS.entries()) {
        await press();
        await expect(headerPlace(page)).toHaveText(`Part ${index + 1} of 6 ${question}`);
        await answerQuestion(page, press);
        await expect(page.locator('#playback li').last()).toHaveAttribute('aria-current', 'step');
      }
      await press();
      await expect(page.getByText('You have finished the course.')).toBeVisible();

      for (const [fragment, place] of Object.entries(SCREENS)) {
        await page.goto(`/${fragment}`);
        await expect(headerPlace(page)).toContainText(place);
        await expect(questionsButton(page)).toBeInViewport({ ratio: 1 });
        expect.soft(await actionButton(page).boundingBox(), fragment).toEqual(box);
      }
    });
  });

test('the keyboard skips the picture, and only steps and opened machines are announced', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/');
  await expect(page.getByRole('timer')).toBeVisible();
  await expect(page.locator('#playback').locator('output, [aria-live]')).toHaveCount(0);
  for (const key of ['Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  const announced = (hasText: RegExp) => page.locator('[aria-live=polite]').filter({ hasText });
  await expect(announced(/ran an UPDATE/)).toHaveCount(1);
  await page.getByRole('button', { name: 'Look inside B1' }).press('Enter');
  await expect(announced(/^Inside B1, in memory: .* On disk/)).toHaveCount(1);
});

test('the workbench leads to the questions, and their header leads back', async ({ page }) => {
  await openPage(page, '#q=zone');
  await page.getByRole('button', { name: 'All tools' }).click();
  const simpleView = page.getByRole('button', { name: 'Simple view', exact: true });
  await expect(simpleView).toBeVisible();
  await questionsButton(page).click();
  await course(page).getByRole('button', { name: 'All tools' }).click();
  await expect(course(page)).toBeHidden();
  await expect(simpleView).toBeVisible();
});
