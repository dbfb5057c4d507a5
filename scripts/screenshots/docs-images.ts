/**
 * Regenerates the images in `docs/images` from the built page: `npm run shots -- [NAME...]`.
 * Without names, it regenerates all of them. The README's animation is named `loop`.
 */

import type { Page } from '@playwright/test';
import { SAMPLE_OUTPUTS } from '../../src/analysis/drill/samples.ts';
import { HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { TERABYTE_START_POSITION } from '../../src/scenario/terabyte-run.ts';
import { exampleTourFragment } from '../example-tour.ts';
import { captureBuiltPage } from './built-page.ts';
import { recordReadmeLoop } from './readme-loop.ts';

interface DocsImage {
  readonly name: string;
  /** The URL fragment that selects a question. */
  readonly fragment: string;
  readonly heightPx?: number;
  /** Advances the run to the simulated moment that the image shows. */
  readonly prepare: (page: Page) => Promise<void>;
}

/** Pauses while acks are returning and one redo record is still in flight. */
const pauseDuringWrite = (page: Page): Promise<void> =>
  page.evaluate(async (timeUs) => {
    await window.redoscope?.ready;
    await window.redoscope?.pause();
    await window.redoscope?.seek(timeUs);
  }, HOME_START_POSITION.timeUs + 940);

async function openNode(page: Page): Promise<void> {
  await pauseDuringWrite(page);
  await page.getByRole('button', { name: 'Look inside B1' }).press('Enter');
  await page.getByRole('button', { name: 'Close B1' }).waitFor();
  // The node grows for a moment.
  await page.waitForTimeout(1_000);
}

/** Waits until playback has paused and the next frame has been painted. */
async function waitUntilPaused(page: Page): Promise<void> {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.waitForFunction(() => Object(window.redoscope?.state()).state === 'paused');
  await page.locator('#headline[aria-busy]').waitFor({ state: 'detached' });
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/**
 * Performs each suggested action until the question is answered. Playback pauses at the same event
 * on every run, so the image is reproducible.
 */
async function answerQuestion(page: Page): Promise<void> {
  const nextButton = page.locator('#playback button[data-answered]');
  await nextButton.waitFor();
  await waitUntilPaused(page);
  while ((await nextButton.getAttribute('data-answered')) !== 'true') {
    await page.locator('#main-button').press('Enter');
    await waitUntilPaused(page);
  }
}

/** No image is this many steps into its lesson, so a reworded headline fails instead of hanging. */
const MAX_STEPS = 30;

const stepTo =
  (headline: string) =>
  async (page: Page): Promise<void> => {
    for (let count = 0; count < MAX_STEPS; count++) {
      if ((await page.locator('#headline').textContent())?.includes(headline)) return;
      await page.locator('#main-button').press('Enter');
      await waitUntilPaused(page);
    }
    throw new Error(`No step had a headline with “${headline}”.`);
  };

async function recoverFromFourCopies(page: Page): Promise<void> {
  await stepTo('only some nodes have')(page);
  await page.getByRole('button', { name: 'Crash at four copies' }).press('Enter');
  await waitUntilPaused(page);
  await stepTo('highest SCL')(page);
}

/** Tries a fix that fails and then one that works, so that the image compares three attempts. */
async function fixReadOnlyIncident(page: Page): Promise<void> {
  await page.getByText('ERROR 1290:').waitFor();
  await page.getByRole('button', { name: 'Shorten the DNS cache' }).press('Enter');
  await page.getByText('The pool reconnected before DNS changed').waitFor();
  await page.getByRole('button', { name: 'Choose another fix' }).press('Enter');
  await page.getByRole('button', { name: /^Discard/ }).press('Enter');
  await page.getByText('RejectReadOnly = true').waitFor();
  await waitUntilPaused(page);
}

async function drillSampleCluster(page: Page): Promise<void> {
  await page.getByRole('button', { name: SAMPLE_OUTPUTS['three-tiers'].label }).press('Enter');
  await page.getByRole('link', { name: 'Watch: Planned failover' }).waitFor();
}

async function showSecondMoment(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Next moment' }).press('Enter');
  await waitUntilPaused(page);
}

async function updateRowInWorkbench(page: Page): Promise<void> {
  await pauseDuringWrite(page);
  await page.getByRole('button', { name: 'All tools' }).click();
  await page.getByRole('tab', { name: 'SQL' }).click();
  const field = page.getByRole('textbox', { name: 'SQL' });
  await field.fill("UPDATE shop.orders SET item = 'mango' WHERE id = 2000");
  await field.press('Enter');
  await page.getByText('Simulated cost').waitFor();
  await page.mouse.move(0, 0);
  await waitUntilPaused(page);
}

async function openSharedScenario(page: Page): Promise<void> {
  await pauseDuringWrite(page);
  await page.evaluate(async () => {
    const acts = [
      { op: 'crash-zone', az: 'C' },
      { op: 'slow', target: 'A1', on: true },
      { op: 'crash', target: 'B2' },
      { op: 'restore', target: 'B2' },
    ];
    for (const [i, act] of acts.entries()) {
      await window.redoscope?.seek(350_000 * (i + 1));
      await window.redoscope?.intervene(act);
    }
    // Every page on disk is old here. One fresh page would seem to follow from the slowdown.
    await window.redoscope?.seek(2_000_000);
  });
  await page.reload();
  await page.locator('#headline', { hasText: 'No commit was lost' }).waitFor();
  await waitUntilPaused(page);
}

/** Stops about halfway through the copies that replace a dead node. */
async function repairTerabyte(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Kill B6' }).waitFor();
  await page.evaluate(async (at) => {
    await window.redoscope?.ready;
    await window.redoscope?.pause();
    await window.redoscope?.seek(at);
    await window.redoscope?.intervene({ op: 'crash', target: 'B6' });
    await window.redoscope?.seek(at.timeUs + 40_000_000);
  }, TERABYTE_START_POSITION);
  await page.getByText('Aurora began to replace B6').first().waitFor({ timeout: 120_000 });
  await waitUntilPaused(page);
}

async function openCompare(page: Page): Promise<void> {
  await pauseDuringWrite(page);
  await page.getByRole('button', { name: 'Other things to try' }).click();
  await page.getByRole('menuitem', { name: 'Compare with MySQL' }).click();
}

/** Stops at Aurora's commit, while MySQL's write is still on its chain. */
async function raceBothDatabases(page: Page): Promise<void> {
  await openCompare(page);
  await page.getByRole('button', { name: /^Race/ }).click();
  await page.locator('#headline', { hasText: 'Both databases get' }).waitFor();
  await stepTo('Aurora has committed')(page);
  await page.mouse.move(0, 0);
}

/** Stops while the word waits in the queue of MySQL's replica. */
async function raceBothReplicas(page: Page): Promise<void> {
  await openCompare(page);
  await page.getByRole('button', { name: 'Add a replica to MySQL and to Aurora' }).press('Enter');
  await page.getByRole('button', { name: 'Skip the wait' }).press('Enter');
  await page.getByRole('button', { name: 'Skip the copy' }).press('Enter');
  await page.locator('#headline', { hasText: 'Both replicas are ready' }).waitFor();
  await page.getByRole('button', { name: '1,500 writes/s' }).press('Enter');
  await page.locator('#headline', { hasText: 'Both databases get “hello”' }).waitFor();
  await stepTo('MySQL’s still answers')(page);
  await page.mouse.move(0, 0);
}

async function waitForMysqlReplay(page: Page): Promise<void> {
  await page.getByText('MySQL’s replay took').first().waitFor({ timeout: 120_000 });
  await waitUntilPaused(page);
}

const IMAGES: readonly DocsImage[] = [
  { name: 'talk', fragment: '#q=talk&m=14', heightPx: 720, prepare: waitForMysqlReplay },
  { name: 'inside-node', fragment: '', prepare: openNode },
  { name: 'received', fragment: '', heightPx: 680, prepare: openSharedScenario },
  { name: 'terabyte', fragment: '#q=terabyte', heightPx: 720, prepare: repairTerabyte },
  { name: 'compare', fragment: '', prepare: raceBothDatabases },
  { name: 'replicas', fragment: '', heightPx: 885, prepare: raceBothReplicas },
  { name: 'workbench', fragment: '', prepare: updateRowInWorkbench },
  { name: 'page-reconstruction', fragment: '#q=page', prepare: stepTo('reconstructs the page') },
  { name: 'failover', fragment: '#q=writer', prepare: recoverFromFourCopies },
  { name: 'repair', fragment: '#q=failures', prepare: answerQuestion },
  { name: 'edit-log', fragment: '#q=log', prepare: (page) => page.getByRole('grid').waitFor() },
  { name: 'incident', fragment: '#q=read-only', prepare: fixReadOnlyIncident },
  { name: 'drill', fragment: '#q=drill', heightPx: 825, prepare: drillSampleCluster },
  { name: 'tour', fragment: exampleTourFragment(), prepare: showSecondMoment },
];

const names = process.argv.slice(2);
const isRequested = (name: string): boolean => names.length === 0 || names.includes(name);
const images = IMAGES.filter(({ name }) => isRequested(name));

await captureBuiltPage(async (browser, url) => {
  if (isRequested('loop')) await recordReadmeLoop(browser, url, 'docs/images/loop.gif');
  for (const { name, fragment, heightPx = 800, prepare } of images) {
    const page = await browser.newPage({
      viewport: { width: 1_280, height: heightPx },
      // With reduced motion, questions skip their animations. The first screen needs motion to show
      // messages in flight.
      reducedMotion: fragment === '' ? 'no-preference' : 'reduce',
    });
    await page.goto(`${url}${fragment}`);
    await prepare(page);
    await page.evaluate(async () => {
      if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
      await document.fonts.ready;
    });
    await page.screenshot({ path: `docs/images/${name}.png`, animations: 'disabled' });
    await page.close();
  }
});
