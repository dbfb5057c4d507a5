import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { runDrills } from '../../src/analysis/drill/drill-runner.ts';
import { listDrills } from '../../src/analysis/drill/drills.ts';
import { describeCluster, importOne } from '../../src/analysis/drill/import/import.testkit.ts';
import { encodeDrillLink } from '../../src/analysis/drill/links.ts';
import { decodeLink } from '../../src/scenario/links/link.ts';
import { expect, expectAccessibleInBothThemes, FIRST_VISIT, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';

test.use(FIRST_VISIT);

const CANARY = 'canary<img src=x onerror=alert(1)>';
const [CLUSTERS = '', INSTANCES = ''] = describeCluster(
  ['a 1 r6g.xlarge', 'b 1 r6g.xlarge', 'c 0 r6g.large'],
  {},
  CANARY,
).map((output) => JSON.stringify(output, null, 4).replaceAll('us-east', 'canary-east'));

const headline = (page: Page) => page.locator('#headline');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const crashRow = (page: Page) => page.getByRole('row', { name: /^The writer crashes/ });

const paste = (page: Page, text: string): Promise<void> =>
  page.evaluate((value) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', value);
    const init = { clipboardData, bubbles: true, cancelable: true };
    document.activeElement?.dispatchEvent(new ClipboardEvent('paste', init));
  }, text);

const drop = (page: Page, text: string, repeat = 1): Promise<void> =>
  page.locator('#header').evaluate(
    (header, file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([file.text.repeat(file.repeat)], 'canary.json'));
      header.dispatchEvent(
        new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }),
      );
    },
    { text, repeat },
  );

/** Returns the run and the settings that a link holds, as text. */
function decoded(link: string): string {
  const result = decodeLink(link);
  if (!result.ok) throw new Error(result.problem);
  return link + JSON.stringify(result.value);
}

/** Returns everything that the browser would keep, and the console API's output. */
async function readTraces(page: Page): Promise<string> {
  const traces = await page.evaluate(async () => [
    document.title,
    history.state,
    { ...sessionStorage },
    [...document.querySelectorAll('textarea')].map(({ value }) => value),
    window.redoscope!.run(),
    window.redoscope!.displayList(),
  ]);
  const stored = await page.context().storageState({ indexedDB: true });
  return JSON.stringify([traces, stored, decoded(page.url())]);
}

test('the form keeps what it has received when an input is refused', async ({ page }) => {
  await openPage(page, '#q=incidents');
  await drop(page, INSTANCES);
  await expect(page.getByRole('heading', { name: 'Found three instances' })).toBeVisible();
  await expect(page.locator('footer')).toContainText('Without the first output');

  await paste(page, 'DBClusters:\n- Engine: aurora-mysql');
  await expect(page.getByRole('alert').filter({ hasText: 'This is YAML' })).toContainText(
    'aws rds describe-db-clusters --output json',
  );
  await drop(page, ' ', 5_000_000);
  await expect(page.getByText('canary.json: The input is larger than 4 MB')).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Found three instances' })).toBeVisible();

  const other = JSON.stringify(describeCluster(['a 1 r6g.large'], {}, 'wiki'));
  const field = page.getByRole('textbox', { name: 'Paste the second output' });
  await field.fill(other);
  await expect(field).toHaveValue('');
  await expect(field).toHaveAttribute('autocomplete', 'off');
  await expect(field).toHaveAttribute('spellcheck', 'false');
  await expect(field).toHaveAttribute('translate', 'no');
  await expect(page.getByText('One writer and no reader.', { exact: true })).toBeVisible();
  await page.getByLabel('Choose one of 2 clusters').selectOption({ index: 0 });
  await expectAccessibleInBothThemes(page);

  await button(page, 'Run the drills').click();
  await expect(headline(page)).toHaveText(
    'Could not check whether a failover would promote a smaller instance.',
  );
  await expect(page.getByText('Add the full output of')).toContainText('describe-db-clusters');
  await expect(page.getByText('The input does not say which instance is the writer')).toBeVisible();
  await button(page, 'Add the missing output').click();
  const buffer = Buffer.from(`\ufeff${CLUSTERS}`, 'utf16le');
  const file = { name: 'clusters.json', mimeType: 'application/json', buffer };
  await page.locator('input[type=file]').first().setInputFiles(file);
  await expect(page.getByText('One writer and two readers.', { exact: true })).toBeVisible();
});

test('identifiers appear in the report, and nowhere else', async ({ page, context }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#q=incidents');
  const requests: string[] = [];
  context.on('request', (request) => {
    const { protocol, pathname, search } = new URL(request.url());
    if (protocol === 'http:') requests.push(`${request.method()} ${pathname}${search}`);
  });
  await paste(page, CLUSTERS);
  await expect(page.getByRole('heading', { name: 'Found an Aurora MySQL cluster' })).toBeVisible();
  await drop(page, INSTANCES);
  await expect(page.getByRole('heading', { name: 'Found three instances' })).toBeVisible();
  await button(page, 'Run the drills').click();
  await expect(headline(page)).toHaveText('A failover would promote a smaller instance.');
  await expect(headline(page)).toBeFocused();
  await expect(page.getByRole('status').filter({ hasText: '6 drills finished' })).toBeVisible();
  await expect(crashRow(page)).toContainText(`${CANARY}-2`);
  await expect(page.locator('img')).toHaveCount(0);
  await expectAccessibleInBothThemes(page);
  const traces = [await readTraces(page)];

  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog', { name: 'Share' });
  const sharedLink = await dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  const download = async (name: string): Promise<string> => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
    return file.suggestedFilename() + (await readFile(await file.path(), 'latin1'));
  };
  await expect(dialog).toContainText('This link opens this report.');
  await expect(dialog).toContainText('Your cluster’s identifiers are left out.');
  await dialog.getByRole('button', { name: 'More options' }).click();
  await dialog.getByRole('tab', { name: 'Picture' }).click();
  const svg = await download('SVG');
  expect(svg).toContain('first in line');
  traces.push(decoded(sharedLink), svg, await download('PNG'));
  await dialog.getByRole('tab', { name: 'Data' }).click();
  traces.push(await download('Save this run as a file'));
  await page.keyboard.press('Escape');

  const watch = page.getByRole('link', { name: 'Watch: The writer crashes' });
  await watch.click();
  await expect(headline(page)).toHaveText(/^Writes resumed after \d+ s\.$/);
  traces.push(await readTraces(page), await page.content());
  await page.getByRole('link', { name: 'Back to the report' }).click();
  await expect(watch).toBeFocused();

  await button(page, 'Rerun with R2 in tier 15').click();
  await expect(headline(page)).toHaveText('With R2 in tier 15, no finding remains.');
  await expect(page.locator('code')).toContainText(`='${CANARY}-2' --promotion-tier 15`);
  await expect(page.getByText(/until its next maintenance window/)).toBeVisible();
  await expect(crashRow(page)).toContainText(/R1 · r6g\.xlarge.*Before: R2 · r6g\.large/);
  await button(page, 'Back to the original').click();
  await button(page, 'Open in the workbench').click();
  await expect(page.getByRole('tablist', { name: 'Views' })).toBeVisible();
  const { deployment } = await page.evaluate(() => window.redoscope!.run().scenario.config);
  expect(deployment?.instances.map(({ tier }) => tier)).toEqual([1, 1, 0]);
  traces.push(await readTraces(page), await page.content());

  await page.goto(sharedLink);
  await page.reload();
  await expect(crashRow(page)).toContainText('R2 · r6g.large');
  traces.push(await page.content());

  expect(traces.filter((trace) => /canary|onerror=alert/.test(trace))).toEqual([]);
  // The only requests are for the app's own static files, which load on demand.
  const staticFile = /^GET \/(assets\/)?([\w.-]+\.(js|css|woff2|svg|webmanifest))?$/;
  expect(requests.filter((each) => !staticFile.test(each) || /canary/.test(each))).toEqual([]);
});

test('the drills stop when the user leaves, and resume on return', async ({ page }) => {
  await openPage(page, '#q=drill');
  // Leave from inside the page, so that the drills cannot finish first on a fast machine.
  const [onLeaving, later] = await button(page, 'Mixed sizes').evaluate(async (sample) => {
    const nextFrame = () => new Promise(requestAnimationFrame);
    sample.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    const findProgress = () => document.querySelector<HTMLProgressElement>('#stage progress');
    while (!findProgress()?.value) await nextFrame();
    const progress = findProgress()!;
    location.hash = '#q=incidents';
    while (progress.isConnected) await nextFrame();
    const { position } = progress;
    for (let frame = 0; frame < 30; frame++) await nextFrame();
    return [position, progress.position];
  });
  expect(onLeaving).toBeLessThan(1);
  expect(later).toBe(onLeaving);
  await page.goBack();
  await expect(page.getByRole('status').filter({ hasText: '6 drills finished' })).toBeVisible();
});

test('Stop holds the drills, and Continue finishes them', async ({ page }) => {
  await openPage(page, '#q=drill');
  const [onStop, later] = await button(page, 'Mixed sizes').evaluate(async (sample) => {
    const nextFrame = () => new Promise(requestAnimationFrame);
    sample.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    const findProgress = () => document.querySelector<HTMLProgressElement>('#stage progress');
    while (!findProgress()?.value) await nextFrame();
    const progress = findProgress()!;
    progress.parentElement!.querySelector('button')!.click();
    await nextFrame();
    const { position } = progress;
    for (let frame = 0; frame < 30; frame++) await nextFrame();
    return [position, progress.position];
  });
  expect(onStop).toBeLessThan(1);
  expect(later).toBe(onStop);
  await expect(page.getByRole('status').filter({ hasText: 'drills are stopped' })).toBeVisible();
  await button(page, 'Continue').click();
  await expect(page.getByRole('status').filter({ hasText: '6 drills finished' })).toBeVisible();
  await expect(button(page, 'Stop')).toBeHidden();
  await expect(page.getByRole('status').filter({ hasText: '6 drills finished' })).toBeFocused();
});

test('a link to one drill plays without an import, and its nodes can be killed', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const [drill] = listDrills(importOne(CLUSTERS, INSTANCES).topology);
  await openPage(page, encodeDrillLink(runDrills([drill!])[0]!.run));
  await expect(page.getByText('R2 is now the writer.', { exact: true })).toBeVisible();
  await page.locator('#stage').hover();
  await page.getByRole('button', { name: /^Kill/ }).first().click();
  await expect(button(page, 'Undo')).toBeVisible();
  await page.getByRole('link', { name: 'Back to the report' }).click();
  await expect(headline(page)).toHaveText('A failover would promote a smaller instance.');
  await expect(page.getByText('Anonymous cluster')).toBeVisible();
});
