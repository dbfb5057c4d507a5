import { expect, expectAccessible, test } from '../fixtures.ts';
import { openPage, readState, seek } from '../page-api.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

for (const [device, size] of [
  ['a desktop', { width: 1440, height: 900 }],
  ['a phone', { width: 390, height: 844 }],
] as const) {
  test(`playback can be set to pause on the fourth acknowledgment, on ${device}`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.getByRole('button', { name: 'Time tools' }).click();
    await page.getByRole('menuitem', { name: /^Pause on/ }).click();
    const pauseConditions = page.getByRole('menuitemcheckbox');
    await expect(pauseConditions).toHaveText([
      'The ack that completes a write quorum',
      'A commit',
      'A lost write quorum',
      'A gap in a segment’s log',
      'Any failure',
      'An event that matches the filter',
    ]);
    await pauseConditions.filter({ hasText: 'The ack that completes a write quorum' }).click();
    await expect(
      pauseConditions.filter({ hasText: 'The ack that completes a write quorum' }),
    ).toBeChecked();
    await expectAccessible(page);
    await page.keyboard.press('Escape');
    await seek(page, 1_250);
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    expect((await readState(page)).groups[0]!.meter!.acked).toBe(4);
  });
}

test('hovering over the timeline shows the event at that time', async ({ page }) => {
  await seek(page, 10_000);
  await seek(page, 1_150);
  const slider = page.getByRole('slider', { name: 'Time' });
  const box = await slider.boundingBox();
  await slider.hover({ position: { x: (box!.width * 1_100) / 20_000, y: 12 } });
  await expect(slider).toContainText(/1\.\d{3} ms.*acks LSN 1003/);
});
