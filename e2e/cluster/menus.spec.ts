import { expect, expectAccessible, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage } from '../page-api.ts';
import { expandVolumeDetails, selectBySearch } from '../workbench-page.ts';

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page);
});

test('Fail over is disabled while the control plane is down and enabled after it restarts', async ({
  page,
}) => {
  await selectBySearch(page, 'Control plane');
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  const actions = inspector.getByRole('group', { name: 'Actions' });
  await actions.getByRole('button', { name: 'Kill' }).click();
  await expect(page.getByRole('button', { name: 'Control plane, down' })).toBeVisible();
  const failover = actions.getByRole('button', { name: 'Fail over' });
  await expect(failover).toHaveAttribute('aria-disabled', 'true');
  await expectAccessible(page);
  await actions.getByRole('button', { name: 'Restart' }).click();
  await expect(failover).toHaveAttribute('aria-disabled', 'false');
});

test('a node menu explains its less obvious actions, and Destroy can be undone', async ({
  page,
}) => {
  const node = page.getByRole('button', { name: /^Storage node B2/ });
  await node.click({ position: { x: 20, y: 10 } });
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await inspector.getByRole('button', { name: /^More/ }).click();
  const replace = page.getByRole('menuitem', { name: /^Replace B2/ });
  await expect(replace).toContainText('from its peers, while writes continue');
  await expect(page.getByRole('menuitem', { name: /^Patch B2/ })).toBeVisible();
  await expectAccessible(page);
  await page.getByRole('menuitem', { name: /^Destroy B2/ }).click();
  await expect(page.getByText(/^B2 destroyed at/)).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(node).toHaveAccessibleName(/healthy/);
});

test('replicas, the writer and AZs each have a menu with their own actions', async ({ page }) => {
  const cases = [
    [/^Replica R1/, /^Promote R1 to writer/],
    [/^Writer/, /^Fail over/],
    [/^Availability Zone C/, /^Exclude AZ C from the quorum/],
  ] as const;
  const grid = page.getByRole('toolbar', { name: 'Cluster' });
  for (const [target, item] of cases) {
    const button = grid.getByRole('button', { name: target });
    await button.focus();
    await page.keyboard.press('Enter');
    await page.keyboard.press('m');
    await expect(page.getByRole('menuitem', { name: item })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('menu')).toHaveCount(0);
    await expect(button).toBeFocused();
  }
});

test('a deliberately broken invariant is reported as expected, with links to its time and component', async ({
  page,
}) => {
  const details = await expandVolumeDetails(page);
  await expect(details.getByText(/^All \d+ invariants hold$/)).toBeVisible();
  await page.evaluate(async () => {
    await window.redoscope?.open({ id: 'busy', config: { mutations: ['three-writes'] } });
    await window.redoscope?.seek(20_000);
  });
  const card = page.getByRole('alert', { name: 'Invariant violations' });
  await expect(card.getByText(/^I28: /)).toBeVisible();
  await expect(card.getByText(/^As expected, .*: “Write quorum 3 of 6”/)).toBeVisible();
  await expectAccessible(page);
  await card
    .getByRole('button', { name: /^Go to / })
    .first()
    .click();
  const timeUs = await evaluateWhenSettled(page, () => window.redoscope!.time());
  expect(timeUs).toBeLessThan(20_000);
  await card.getByRole('button', { name: 'segment 0/a' }).click();
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector.getByRole('heading', { name: 'PG 0 on A1' })).toBeVisible();
  await card.getByRole('button', { name: 'Dismiss' }).click();
  await expect(card).toHaveCount(0);
  await page.getByRole('button', { name: /invariants? violated$/ }).click();
  await expect(card).toBeVisible();
});

test('an unmodified run reports no invariant violations', async ({ page }) => {
  await page.evaluate(() => window.redoscope?.open('busy'));
  const details = await expandVolumeDetails(page);
  await expect(details.getByText(/^All \d+ invariants hold$/)).toBeVisible();
  await expect(page.getByRole('alert', { name: 'Invariant violations' })).toHaveCount(0);
});
