import { center, contains, insetRect, right } from '../../src/graphics/scene/drawing/geometry.ts';
import {
  drawnBox,
  expectToggles,
  findStrayPoints,
  POINTERS,
  pressAt,
  readDrawn,
  readKillPoints,
} from '../drawn-machines.ts';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, type PageState, waitUntilSettled } from '../page-api.ts';
import { questionCaption, waitForStep } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

for (const [pointer, device] of Object.entries(POINTERS))
  test.describe(`by ${pointer}`, () => {
    const isTouch = device.hasTouch;
    test.use(device);

    for (const screen of ['the sandbox', 'the tools'])
      test(`a machine’s whole box kills and restarts it in ${screen}`, async ({ page }) => {
        await openPage(page);
        if (screen === 'the tools') {
          await page.getByRole('button', { name: 'All tools' }).click();
          await expect(
            page.getByRole('toolbar', { name: 'Cluster' }).locator('canvas').first(),
          ).toBeVisible();
        }
        await waitUntilSettled(page);
        const machines = await readKillPoints(page, isTouch);
        expect(machines).toHaveLength(8);
        expect(await page.evaluate(findStrayPoints, machines)).toEqual([]);
        for (const part of ['C2.page', 'R1.plate', 'C2.plate', 'W.plate']) {
          await expectToggles(
            page,
            part.split('.')[0]!,
            center(await drawnBox(page, part)),
            isTouch,
          );
          await waitUntilSettled(page);
        }
      });

    test('a record in flight leaves the machine beside it its clicks', async ({ page }) => {
      await openPage(page);
      let step = await waitForStep(page);
      const drops = page.locator('[data-tone=drop]');
      do {
        await page.keyboard.press('PageDown');
        step = await waitForStep(page, step);
      } while ((await drops.count()) === 0);
      await page.evaluate(() => {
        const { seek, state } = window.redoscope!;
        const redo = (state() as PageState).flights.filter(({ kind }) => kind === 'redo');
        return seek(Math.min(...redo.map(({ dueUs }) => dueUs)) - 1);
      });
      await waitUntilSettled(page);
      const drawn = await readDrawn(page);
      const isFlight = ({ role }: { role: string }) => role === 'flight';
      const first = drawn.filter(isFlight).toSorted((a, b) => right(b) - right(a))[0]!;
      const at = { x: right(first) + 16, y: center(first).y };
      const row = drawn.find(
        (each) => each.id.endsWith('.plate') && contains(insetRect(each, 2), at),
      )!;
      await expectToggles(page, row.id.split('.')[0]!, at, isTouch);
    });
  });

test('a magnifier appears under the mouse or with the focus', async ({ page }) => {
  await openPage(page);
  const shown = page.locator('[data-tone=open]:has(svg:visible)');
  await expect(shown).toHaveCount(0);
  await page.getByRole('button', { name: 'Kill A1' }).press('ArrowDown');
  await expect(shown).toHaveAccessibleName('Look inside A2');
  await page.locator(':focus').blur();
  const { x, y } = center(await drawnBox(page, 'B1.plate'));
  await page.mouse.move(x, y);
  await shown.click();
  await expect(page.getByRole('button', { name: 'Close B1' })).toBeVisible();
});

test.describe('with both a mouse and a touch screen', () => {
  test.use({ ...POINTERS.mouse, hasTouch: true });

  test('a logged record takes a click, and leaves a tap to its node', async ({ page }) => {
    await openPage(page);
    let step = await waitForStep(page);
    for (let k = 0; k < 4; k++) {
      await page.keyboard.press('PageDown');
      step = await waitForStep(page, step);
    }
    const chip = (await readDrawn(page)).findLast(({ id }) => /^A1\.record-\d+$/.test(id))!;
    await pressAt(page, { ...center(chip), x: chip.x + 2 }, false);
    await expect(questionCaption(page)).toHaveAttribute('data-caption', 'origin.writer');
    await expectToggles(page, 'A1', center(await drawnBox(page, chip.id)), true);
    const row = await drawnBox(page, 'A2.plate');
    await expectToggles(page, 'A2', { x: right(row) - 70, y: row.y + row.h - 8 }, false);
  });
});
