import {
  expect,
  expectAccessibleInBothThemes,
  FAST_PLAYBACK,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { expectWithinQuestionBudget, questionCaption } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

test('in presentation mode, Page Down kills nodes and then starts the story, and Escape exits', async ({
  page,
}) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await page.keyboard.press('p');
  await expect(page.locator('[data-presenting]')).toBeVisible();
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown');
  await expect(questionCaption(page)).toHaveAttribute('data-caption', 'cluster.writes-stop');
  await page.keyboard.press('PageDown');
  await expect(questionCaption(page)).toHaveAttribute('data-caption', 'step.in-memory');
  await expect(page.locator('[data-presenting]')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-presenting]')).toHaveCount(0);
});

test('a prediction survives a reload, and every step can be taken back, also while presenting', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#q=quorum');
  const press = async (key: string, id: string): Promise<void> => {
    await page.keyboard.press(key);
    await expect(questionCaption(page)).toHaveAttribute('data-caption', id);
  };
  await page.getByRole('button', { name: 'The first' }).click();
  await expect(questionCaption(page)).toHaveAttribute('data-caption', 'quorum.committed');
  await press('ArrowRight', 'quorum.writes-stop');
  await page.reload();
  await expect(page.getByText('Result: “The third”')).toBeVisible();
  await expectAccessibleInBothThemes(page);
  await page.getByRole('button', { name: 'Previous step' }).click();
  await expect(questionCaption(page)).toHaveAttribute('data-caption', 'quorum.committed');
  await page.keyboard.press('p');
  await expect(page.locator('[data-presenting]')).toBeVisible();
  await press('PageUp', 'quorum.prompt');
  await press('2', 'quorum.committed');
  await press('PageDown', 'quorum.writes-stop');
  await expect(page.getByText('You were right')).toBeVisible();
});

test('the volume grows in part 3, and a reload keeps the result', async ({ page }) => {
  await openPage(page, '#q=row');
  for (const id of ['row.groups', 'row.prompt', 'row.recipients', 'row.databases']) {
    await expect(questionCaption(page)).toHaveAttribute('data-caption', id);
    await expectWithinQuestionBudget(page, id);
    await page.keyboard.press('PageDown');
  }
  await expect(questionCaption(page)).toContainText('108 groups, and no write waited');
  await expectWithinQuestionBudget(page);
  await page.reload();
  await expect(questionCaption(page)).toContainText('108 groups, and no write waited');
  await expect(page.getByRole('img')).toHaveAccessibleName(/While the volume grew: \d+ commits/);
  await expectAccessibleInBothThemes(page);
});

test('pressing the client reads the row on the replica, before and after it catches up', async ({
  page,
}) => {
  await openPage(page, '#q=reader');
  const expectCaption = (id: string) =>
    expect(questionCaption(page)).toHaveAttribute('data-caption', id);
  await page.getByRole('button', { name: 'They stop' }).click();
  await expectCaption('reader.committed');
  await page.getByRole('button', { name: 'Read your row on R1' }).click();
  await expectCaption('reader.stale');
  await page.getByRole('button', { name: 'Let it catch up' }).click();
  await expectCaption('reader.fresh');
});
