import { readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { momentLink, tourFragment } from '../../src/app/tours/tour.testkit.ts';
import { executeHtmlCommand } from '../../src/node/cli/page/html.ts';
import { DEFAULT_LINK, encodeLink } from '../../src/scenario/links/link.ts';
import { findPreset } from '../../src/scenario/presets.ts';
import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';
import { evaluateWhenSettled, openPage, openRun, readFingerprint, seek } from '../page-api.ts';
import { namePublicSite, openShareTab, PUBLIC_SITE, shareDialog } from '../share-panel.ts';
import { expectInvariantsHold, selectBySearch } from '../workbench-page.ts';

test.use(REDUCED_MOTION);

const AT_US = 12_850;
/** A title with markup, to check that text is escaped in the saved page. */
const TITLE = '</script><b>“Six” & more';

interface OpenedFile {
  readonly page: Page;
  /** Console messages, uncaught errors and network requests. Expected to stay empty. */
  readonly pageErrors: readonly string[];
}

/** Opens a saved file in a new, offline browser context. */
async function openOffline(
  browser: Browser,
  path: string,
  options: BrowserContextOptions = {},
): Promise<OpenedFile> {
  const context = await browser.newContext({
    offline: true,
    reducedMotion: 'no-preference',
    ...options,
  });
  const page = await context.newPage();
  const pageErrors: string[] = [];
  page.on('console', (message) => pageErrors.push(message.text()));
  page.on('pageerror', (error) => pageErrors.push(error.message));
  page.on('request', (request) => {
    if (!/^(file|data|blob):/.test(request.url())) pageErrors.push(request.url());
  });
  await page.goto(pathToFileURL(path).href);
  return { page, pageErrors };
}

/** Returns the page that the CLI's `html` command generates, and also writes it to `out`. */
function runHtmlCommand(input: string, out: string | null = null) {
  const result = executeHtmlCommand({ name: 'html', input, ...(out && { out }) });
  if (!result.ok) throw new Error(result.problem);
  return result.value.file;
}

const nodeButton = (page: Page, name: string) =>
  page.getByRole('button', { name: new RegExp(`^(Kill|Restart) ${name}$`) });

/** Kills B1, saves the run as a web page from the Share dialog, and returns the file's path. */
async function saveWebPage(page: Page): Promise<string> {
  await openPage(page);
  await openRun(page, { id: 'six-copies', title: TITLE });
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'B1' }));
  await seek(page, AT_US);
  await openShareTab(page, 'Web page');
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await dialog.getByLabel('Shows').selectOption('only the run, in a smaller file');
  const saving = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save web page' }).click();
  const saved = await saving;
  expect(saved.suggestedFilename()).toBe('redoscope-six-copies-41-12.850-ms.html');
  const path = test.info().outputPath('run.html');
  await saved.saveAs(path);
  await page.keyboard.press('Escape');
  return path;
}

test('a typed word triggers no shortcut, and stays text in a link, an SVG and a saved page', async ({
  page,
  browser,
}) => {
  const word = `k 1<b>'&\\é`;
  const quoted = `“${word}”`;
  await openPage(page, '#q=1');
  const field = page.getByRole('textbox', { name: 'Your word' });
  await field.focus();
  await page.keyboard.type(`${word}?more`);
  await expect(field).toHaveValue(word);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'step.in-memory');
  await expect(page.locator('#headline')).toContainText(quoted);
  await expect(page.getByRole('button', { name: 'Next step' })).toBeFocused();
  await page.reload();
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'step.in-memory');
  await expect(page.locator('#headline')).toContainText(quoted);

  const firstStep = (await page.locator('#headline').textContent())!;
  const download = async (tab: 'Picture' | 'Web page', name: string): Promise<string> => {
    await openShareTab(page, tab);
    const saving = page.waitForEvent('download');
    await page.getByRole('button', { name }).click();
    const path = test.info().outputPath((await saving).suggestedFilename());
    await (await saving).saveAs(path);
    await page.keyboard.press('Escape');
    return path;
  };
  const svg = await openOffline(browser, await download('Picture', 'SVG'));
  await expect(svg.page.locator('text', { hasText: firstStep })).toHaveCount(1);
  await svg.page.context().close();

  const saved = await openOffline(browser, await download('Web page', 'Save web page'), {
    reducedMotion: 'reduce',
  });
  const headline = saved.page.locator('#headline');
  await expect(headline).toHaveAttribute('data-caption', 'step.in-memory');
  await expect(headline).toContainText(quoted);
  const steps = (count: number) => Array<string>(count).fill('Next step');
  for (const name of [...steps(4), 'Crash the writer', ...steps(3), 'Read it back', ...steps(1)]) {
    const before = (await headline.textContent())!;
    await saved.page.getByRole('button', { name }).click();
    await expect(headline).not.toHaveText(before);
  }
  await expect(headline).toContainText(quoted);
  await expect(headline).toHaveAttribute('data-caption', 'result.survived');
  await saved.page.getByRole('button', { name: 'Back to live' }).click();
  await expect(saved.page.getByRole('textbox', { name: 'Your word' })).toHaveValue(word);
  expect(saved.pageErrors).toEqual([]);
  await saved.page.context().close();
});

test('a run saved as a web page plays from disk and can be reopened in the app', async ({
  page,
  browser,
}) => {
  const path = await saveWebPage(page);
  expect(readFileSync(path).length).toBeLessThan(1_993_000);
  const link = await page.evaluate(() => window.redoscope!.url());
  expect(runHtmlCommand(link)).toBe(readFileSync(path, 'utf8'));
  const standalone = await openOffline(browser, path);
  await expect(standalone.page.locator('#headline')).toHaveAttribute('data-caption', /^summary\./);
  await expect(standalone.page).toHaveTitle(`${TITLE}: Redoscope`);
  expect(await readFingerprint(standalone.page)).toEqual(await readFingerprint(page));
  // The saved page has no server to link to, so it shows no links, Share button or All tools
  // button.
  await expect(standalone.page.getByRole('link')).toHaveCount(0);
  await expect(standalone.page.getByRole('button', { name: /Share|tools/ })).toHaveCount(0);

  await nodeButton(standalone.page, 'C1').focus();
  await standalone.page.keyboard.press('Enter');
  await expect(standalone.page.locator('#headline')).toHaveAttribute(
    'data-caption',
    'cluster.bare-quorum',
  );
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'C1' }));
  for (const each of [page, standalone.page]) await seek(each, 60_000);
  expect(await readFingerprint(standalone.page)).toEqual(await readFingerprint(page));
  await expectAccessibleInBothThemes(standalone.page);
  expect(standalone.pageErrors).toEqual([]);
  await standalone.page.context().close();

  await openRun(page, 'quiet');
  const choosing = page.waitForEvent('filechooser');
  await selectBySearch(page, 'Open a scenario file');
  await (await choosing).setFiles(path);
  await expect(page.getByText('Opened run.html')).toBeVisible();
  const { run, position } = await evaluateWhenSettled(page, () => {
    const { run, position } = window.redoscope!;
    return { run: run(), position: position() };
  });
  expect(run).toMatchObject({
    scenario: { title: TITLE },
    interventions: [{ act: { target: 'B1' } }],
  });
  expect(position.timeUs).toBe(AT_US);
});

test('a saved page warns about an older engine version and offers to replay with the current engine', async ({
  browser,
}) => {
  const preset = findPreset('quiet')!;
  const scenario = { ...preset, config: { ...preset.config, replicas: 0, engine: 6 as const } };
  const interventions = [
    { at: { timeUs: 1_000, n: 0 }, act: { op: 'crash-zone', az: 'A' } } as const,
  ];
  const run = { scenario, seed: 1, interventions };
  const path = test.info().outputPath('run.html');
  runHtmlCommand(encodeLink({ ...DEFAULT_LINK, run, at: { timeUs: 10_000_000, n: 0 } }), path);
  const { page, pageErrors } = await openOffline(browser, path);
  const notice = page.getByText('made with an older version');
  await page.getByText('Older engine', { exact: true }).click();
  await expect(notice).toBeVisible();
  await page.getByRole('button', { name: /^Replay with/ }).click();
  await expect(notice).toHaveCount(0);
  expect(pageErrors).toEqual([]);
  await page.context().close();
});

test('a saved page links back to its original URL, and works by touch in a sandboxed frame', async ({
  page,
  browser,
}) => {
  await openPage(page);
  await openRun(page, 'six-copies');
  await seek(page, AT_US);
  const link = await page.evaluate(() => window.redoscope!.url());
  const hostedLink = link.replace(/^[^#]*/, 'https://redoscope.example/path/');
  const path = test.info().outputPath('run.html');
  runHtmlCommand(hostedLink, path);
  const standalone = await openOffline(browser, path);
  const openLink = standalone.page.getByRole('link', { name: 'Open in Redoscope' });
  await expect(openLink).toHaveAttribute('href', /^https:\/\/redoscope\.example\/path\/#v1\./);
  expect(standalone.pageErrors).toEqual([]);
  await standalone.page.context().close();

  const hostPath = test.info().outputPath('around.html');
  writeFileSync(
    hostPath,
    '<iframe sandbox="allow-scripts" src="run.html" width="380" height="700">',
  );
  const framed = await openOffline(browser, hostPath, { hasTouch: true, isMobile: true });
  const frame = framed.page.frameLocator('iframe');
  await frame.getByRole('button', { name: 'Kill A1' }).tap();
  await expect(frame.locator('#headline')).toHaveAttribute('data-caption', 'cluster.nodes-down');
  // A sandboxed frame cannot open other pages, so the link is hidden.
  await expect(frame.getByRole('link')).toHaveCount(0);
  expect(framed.pageErrors).toEqual([]);
  await framed.page.context().close();
});

/** Saves the page that Share offers beside a link that others cannot open. */
async function saveFromNotice(page: Page): Promise<string> {
  const saving = page.waitForEvent('download');
  await shareDialog(page).getByRole('button', { name: 'Save as a web page' }).click();
  const path = test.info().outputPath((await saving).suggestedFilename());
  await (await saving).saveAs(path);
  return path;
}

/** The two dialogs and the workbench load after the first picture, so drawing proves little. */
async function expectUsableHeader(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(shareDialog(page)).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Contents', exact: true }).first().click();
  await expect(page.locator('#course')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'All tools' }).click();
  await expect(page.locator('[data-tools]')).toBeVisible();
}

async function steppedTour(page: Page): Promise<string> {
  await openPage(page, '#q=1');
  await page.locator('#main-button').click();
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', /^step\./);
  const { hash } = new URL(await page.evaluate(() => window.redoscope!.url()));
  await page.goto('about:blank');
  return tourFragment({ title: TITLE, moments: [{ link: hash, caption: 'Watch the write.' }] });
}

const SAVED_SCREENS = {
  'an opened node': momentLink(3_600, [], { open: 'A1' }),
  'a tour that starts with a stepped write': steppedTour,
  'a question': '#q=quorum',
  'a practice problem': '#q=practice-quorum&seed=7',
  'the list of incidents': '#q=incidents',
};

for (const [name, link] of Object.entries(SAVED_SCREENS))
  test(`a saved page of ${name} opens Share, Questions and All tools`, async ({
    page,
    browser,
  }) => {
    await openPage(page, typeof link === 'string' ? link : await link(page));
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const saved = await openOffline(browser, await saveFromNotice(page), {
      reducedMotion: 'reduce',
    });
    await expectUsableHeader(saved.page);
    expect(saved.pageErrors).toEqual([]);
    await saved.page.context().close();
  });

for (const [kind, ui] of [
  ['small', {}],
  ['whole', { view: 'cluster' }],
] as const)
  test(`the ${kind} saved page tells its scenario as Share announced it`, async ({
    page,
    browser,
  }) => {
    await openPage(page, momentLink(90_000, ['C1', 'C2', 'B1'], ui));
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const summary = (await shareDialog(page).locator('blockquote strong').textContent())!;
    const { page: saved, pageErrors } = await openOffline(browser, await saveFromNotice(page));
    const headline = saved.locator('#headline');
    await expect(headline).toHaveText(summary);
    await saved.getByRole('button', { name: 'Watch it happen' }).click();
    for (const [stop, key] of [
      ['Killed C1', 'PageUp'],
      ['Before the first action', 'PageDown'],
      ['Killed C1', 'Escape'],
    ] as const) {
      await expect(saved.locator('#caption')).toContainText(`Replay · ${stop}`);
      await saved.keyboard.press(key);
    }
    await expect(headline).toHaveText(summary);
    await saved
      .getByRole('button', { name: /^Without it/ })
      .first()
      .click();
    await expect(headline).toContainText('Without');
    expect(pageErrors).toEqual([]);
    await saved.context().close();
  });

test('the whole saved page checks all of a long run in its worker', async ({ page, browser }) => {
  await openPage(page, momentLink(10_000_000, ['C1'], { view: 'cluster' }));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const { page: saved, pageErrors } = await openOffline(browser, await saveFromNotice(page));
  await expect(saved.locator('#headline')).toHaveAttribute('data-caption', /^summary/);
  await expectInvariantsHold(saved);
  expect([saved.workers().length, pageErrors]).toEqual([1, []]);
  await saved.context().close();
});

test('on a local address, homework goes out and comes back as saved pages', async ({
  page,
  browser,
}) => {
  const links = [
    '#q=log&example=two-groups&ask=vdl',
    '#q=lose',
    momentLink(3_600, [], { open: 'B1' }),
  ];
  const moments = links.map((link, i) => ({ link, caption: `Task ${i + 1}` }));
  await openPage(page, tourFragment({ title: TITLE, moments }));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(shareDialog(page)).toContainText('Only this computer can open this link.');
  await expect(page.getByRole('button', { name: 'QR code' })).toHaveCount(0);
  const path = await saveFromNotice(page);
  expect(readFileSync(path).length).toBeLessThan(4_747_000);

  const { page: student, pageErrors } = await openOffline(browser, path, {
    reducedMotion: 'reduce',
  });
  await expect(student.locator('#tour')).toContainText('Task 1');
  await student.getByRole('form', { name: 'Your answer' }).getByRole('button').first().click();
  for (const caption of ['Task 2', 'Task 3']) {
    await student.locator('#tour').getByRole('button', { name: /^Next/ }).click();
    await expect(student.locator('#tour')).toContainText(caption);
  }
  await expect(student.getByRole('button', { name: 'Close B1' })).toBeVisible();
  await student.getByRole('button', { name: 'Share my answers' }).click();
  // The link must not reveal the file's path.
  await expect(student.getByRole('textbox', { name: 'Link' })).toHaveValue(/^#tour=/);
  const teacher = await openOffline(browser, await saveFromNotice(student));
  await expect(teacher.page.locator('#tour')).toContainText('Shared answers: 0 of 1 right');
  expect([...pageErrors, ...teacher.pageErrors]).toEqual([]);
  for (const each of [student, teacher.page]) await each.context().close();
});

test('a saved lesson plays in a sandboxed frame, and opens in the app again', async ({
  page,
  browser,
}) => {
  await openPage(page, '#q=vdl&step=2');
  const headline = (await page.locator('#headline').textContent())!;
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const path = await saveFromNotice(page);
  const hostPath = test.info().outputPath('around.html');
  writeFileSync(
    hostPath,
    '<iframe sandbox="allow-scripts" src="redoscope-vdl.html" width="900" height="700">',
  );
  const framed = await openOffline(browser, hostPath);
  const frame = framed.page.frameLocator('iframe');
  await expect(frame.locator('#headline')).toHaveText(headline);
  await frame.getByRole('button', { name: 'Contents', exact: true }).last().click();
  await frame.getByRole('link', { name: 'Glossary' }).click();
  await expect(frame.getByText(/^A saved page does not include/).first()).toBeVisible();
  expect(framed.pageErrors).toEqual([]);
  await framed.page.context().close();

  await page.goto('/#q=incidents');
  await expect(page.locator('#headline')).not.toHaveText(headline);
  await openShareTab(page, 'Web page');
  await expect(shareDialog(page).getByRole('tab')).toHaveText(['Link', 'Web page']);
  const choosing = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open a file' }).click();
  await (await choosing).setFiles(path);
  await expect(page.locator('#headline')).toHaveText(headline);
});

test('forms work by button and by Enter in a frame that only allows scripts', async ({
  page,
  browser,
}) => {
  await openPage(page, '#q=practice-quorum&seed=7');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const name = basename(await saveFromNotice(page));
  const hostPath = test.info().outputPath('sandbox.html');
  writeFileSync(
    hostPath,
    `<iframe sandbox="allow-scripts" src="${name}" width="1300" height="800">`,
  );
  const framed = await openOffline(browser, hostPath, {
    reducedMotion: 'reduce',
    viewport: { width: 1_400, height: 900 },
  });
  const frame = framed.page.frameLocator('iframe');
  const button = (name: string) => frame.getByRole('button', { name, exact: true });
  await frame.getByRole('checkbox', { name: /^Read/ }).first().check();
  await button('Check').click();
  await expect(button('Try another')).toBeVisible();

  await button('Change seed').click();
  await frame.getByRole('textbox', { name: 'Seed' }).fill('12');
  await framed.page.keyboard.press('Enter');
  await expect(frame.locator('#problem')).toHaveText('Practice problem 12');

  await button('All tools').click();
  await button('Search').click();
  await frame.getByRole('combobox', { name: 'Commands and places' }).fill('Open the SQL console');
  await framed.page.keyboard.press('Enter');
  await frame.getByRole('textbox', { name: 'SQL' }).fill('SELECT 6 * 7');
  await button('Run').click();
  await expect(frame.getByRole('cell', { name: '42' })).toBeVisible();

  // The run's seed has no button, so Enter takes another path.
  await frame.getByRole('button', { name: /^Scenario/ }).click();
  await frame.getByRole('textbox', { name: 'Seed' }).fill('x');
  await framed.page.keyboard.press('Enter');
  await expect(frame.getByText(/^The seed must be a whole number/).first()).toBeVisible();
  expect(framed.pageErrors).toEqual([]);
  await framed.page.context().close();
});

test('another computer’s link opens when it is pasted, and is shared at the public site', async ({
  page,
}) => {
  await openPage(page, '#q=log');
  await page.evaluate(namePublicSite, PUBLIC_SITE);
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', 'http://laptop.example:4173/#q=vdl&step=2');
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await expect(page).toHaveURL('/#q=vdl&step=2');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(
    `${PUBLIC_SITE}#q=vdl&step=2`,
  );
  await expect(page.getByRole('button', { name: 'QR code' })).toBeVisible();
  await expect(shareDialog(page)).not.toContainText('Only this computer');
});
