import { expectToggles, findStrayPoints, POINTERS, readKillPoints } from '../drawn-machines.ts';
import { expect, FAST_PLAYBACK, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { actionButton, waitForStep } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK, ...REDUCED_MOTION });

for (const [pointer, device] of Object.entries(POINTERS))
  test.describe(`by ${pointer}`, () => {
    const isTouch = device.hasTouch;
    test.use(device);

    test('a machine’s whole box kills or restarts it on every screen of the story', async ({
      page,
    }) => {
      await openPage(page);
      let step = await waitForStep(page);
      const links: string[] = [];
      while ((await actionButton(page).textContent()) !== 'Finish') {
        await page.keyboard.press('PageDown');
        step = await waitForStep(page, step);
        const machines = await readKillPoints(page, isTouch);
        expect.soft(await page.evaluate(findStrayPoints, machines), step.captionId).toEqual([]);
        if (machines.length > 0) links.push(await page.evaluate(() => window.redoscope!.url()));
      }
      expect(links.length).toBeGreaterThan(25);

      // A kill changes the rest of the story, so each screen is reopened from its link.
      for (const [k, link] of links.entries()) {
        await page.goto('about:blank');
        await page.goto(link);
        const { captionId = '' } = await waitForStep(page);
        const machines = await readKillPoints(page, isTouch);
        const { id, points } = machines[k % machines.length]!;
        await test.step(captionId, () =>
          expectToggles(page, id, points[(k * 13) % points.length]!, isTouch),
        );
      }
    });
  });
