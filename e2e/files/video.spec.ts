import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, expectAccessibleInBothThemes, test } from '../fixtures.ts';
import { readFingerprint, seek } from '../page-api.ts';
import { openWarmedUpRun } from '../workbench-page.ts';

const dialogOf = (page: Page) => page.getByRole('dialog', { name: 'Share' });
const maker = (page: Page) => dialogOf(page).getByRole('button', { name: /^Create video/ });

async function openVideo(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await dialogOf(page).getByRole('tab', { name: 'Video' }).click();
  await expect(maker(page)).toBeVisible();
}

async function ask(page: Page, from: string, to: string): Promise<void> {
  await dialogOf(page).getByRole('textbox', { name: 'From' }).fill(from);
  await dialogOf(page).getByRole('textbox', { name: 'To' }).fill(to);
}

async function saved(page: Page, name: string | RegExp) {
  const download = page.waitForEvent('download');
  await dialogOf(page).getByRole('button', { name }).click();
  const file = await download;
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

/** Levels of green of a small copy of the frame that the dialog shows first. */
async function frameAt(page: Page, clock: string): Promise<readonly number[]> {
  const frame = dialogOf(page).getByRole('img', { name: `at ${clock}` });
  await expect(frame).toHaveAttribute('aria-busy', 'false');
  return frame.locator('canvas').evaluate((whole: HTMLCanvasElement) => {
    const small = new OffscreenCanvas(160, 90).getContext('2d')!;
    small.imageSmoothingQuality = 'high';
    small.drawImage(whole, 0, 0, 160, 90);
    const { data } = small.getImageData(0, 0, 160, 90);
    return Array.from({ length: 160 * 90 }, (_, i) => data[4 * i + 1]!);
  });
}

/** The same of a video at some seconds, as any page would play it. */
async function played(page: Page, type: string, bytes: Buffer, atS: number) {
  await page.route('**/plain', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<title>Plain</title>' }),
  );
  await page.goto('/plain');
  return page.evaluate(
    async ({ type, base64, atS }) => {
      const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
      const video = document.createElement('video');
      const heard = (event: string) =>
        new Promise((resolve, reject) => {
          video.addEventListener(event, resolve, { once: true });
          video.addEventListener('error', () => reject(video.error), { once: true });
        });
      video.muted = true;
      video.src = URL.createObjectURL(new Blob([bytes], { type }));
      await heard('loadeddata');
      video.currentTime = atS;
      await heard('seeked');
      const small = new OffscreenCanvas(160, 90).getContext('2d')!;
      small.imageSmoothingQuality = 'high';
      small.drawImage(video, 0, 0, 160, 90);
      const { data } = small.getImageData(0, 0, 160, 90);
      const { duration, videoWidth, videoHeight } = video;
      const levels = Array.from({ length: 160 * 90 }, (_, i) => data[4 * i + 1]!);
      return { duration, videoWidth, videoHeight, levels };
    },
    { type, base64: bytes.toString('base64'), atS },
  );
}

/** How far two pictures are apart where they differ most: a thing that flies is small. */
const apart = (a: readonly number[], b: readonly number[]): number => {
  const differences = a.map((level, i) => Math.abs(level - b[i]!)).sort((x, y) => y - x);
  return differences.slice(0, 40).reduce((sum, each) => sum + each, 0) / 40;
};

for (const [kind, ending] of [
  ['H.264', 'mp4'],
  ['free codecs alone', 'webm'],
] as const) {
  test(`a second of a run becomes a video of just that, with ${kind}`, async ({ page }) => {
    if (ending === 'webm') {
      await page.addInitScript(() => {
        const { isConfigSupported } = VideoEncoder;
        VideoEncoder.isConfigSupported = async (config) =>
          config.codec.startsWith('avc')
            ? { supported: false, config }
            : isConfigSupported.call(VideoEncoder, config);
      });
    }
    await openWarmedUpRun(page, { id: 'first-write' });
    const before = await readFingerprint(page);
    await openVideo(page);
    for (const row of [/^Include/, /^Preview/])
      await dialogOf(page).locator('summary').filter({ hasText: row, visible: true }).click();
    await dialogOf(page).getByLabel('captions').uncheck();
    await ask(page, '4.2 ms', '5.2 ms');
    const first = await frameAt(page, '4.200 ms');
    await ask(page, '3.7ms', ' 4700 µs ');
    const begun = await frameAt(page, '3.700 ms');
    await expect(dialogOf(page)).toContainText('1.0 s long');
    const { name, bytes } = await saved(page, /^Create video/);
    expect(name).toBe(`redoscope-first-write-3.700-ms.${ending}`);
    // Nothing of it was felt by the run on the page.
    expect(await readFingerprint(page)).toEqual(before);
    const video = await played(page, `video/${ending}`, bytes, 0.51);
    expect(video).toMatchObject({ videoWidth: 1280, videoHeight: 720 });
    expect(video.duration).toBeCloseTo(1, 1);
    expect(apart(first, begun)).toBeGreaterThan(30);
    expect(apart(video.levels, first)).toBeLessThan(12);
  });
}

test('subtitles say what has happened, once it has', async ({ page }) => {
  await openWarmedUpRun(page, { id: 'first-write' });
  await seek(page, 9_000);
  await openVideo(page);
  await ask(page, '3 ms', '8 ms');
  const { name, bytes } = await saved(page, 'Save subtitles');
  expect(name).toBe('redoscope-first-write-3.000-ms.vtt');
  await dialogOf(page).getByRole('tab', { name: 'Data' }).click();
  const { events } = JSON.parse((await saved(page, 'Events as JSON')).bytes.toString('utf8'));
  const [head, note, ...cues] = bytes.toString('utf8').trimEnd().split('\n\n');
  expect([head, note]).toEqual(['WEBVTT', expect.stringContaining('#v1.')]);
  expect(cues.length).toBeGreaterThan(1);
  let endS = 0;
  for (const cue of cues) {
    const [, from, to, text] = /^00:00:(\S+) --> 00:00:(\S+)\n(.+)$/.exec(cue) ?? [];
    expect(Number(from)).toBe(endS);
    endS = Number(to);
    const nowUs = 3_000 + Number(from) * 1_000;
    const told = events.filter(({ sentence }: { sentence: string }) => sentence === text);
    expect(told.some(({ timeUs }: { timeUs: number }) => timeUs <= nowUs)).toBe(true);
  }
  expect(endS).toBe(5);
});

test('a video can be stopped, and goes on when the dialog is closed', async ({ page }) => {
  await openWarmedUpRun(page, { id: 'first-write' });
  await page.getByRole('button', { name: 'Simple view', exact: true }).click();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Picture' }).click();
  await dialogOf(page).getByRole('tab', { name: 'Video' }).click();
  await expectAccessibleInBothThemes(page);
  await ask(page, '2 ms', '60 ms');
  await maker(page).click();
  await expect(dialogOf(page).getByRole('progressbar')).toBeVisible();
  await dialogOf(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(maker(page)).toBeVisible();
  await ask(page, '2 ms', '3 ms');
  const download = page.waitForEvent('download');
  await maker(page).click();
  await page.keyboard.press('Escape');
  expect((await download).suggestedFilename()).toMatch(/^redoscope-first-write-2.000-ms/);
  await expect(page.getByText(/^Video saved/).first()).toBeVisible();
});

test('what cannot be filmed is said, and what can be done instead', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, 'VideoEncoder'));
  await openWarmedUpRun(page);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await dialogOf(page).getByRole('tab', { name: 'Video' }).click();
  await expect(dialogOf(page)).toContainText('This browser cannot create videos');
  await expect(maker(page)).toHaveCount(0);
  await ask(page, 'soon', '3 ms');
  await expect(dialogOf(page).getByRole('alert')).toContainText('“soon” is not a valid time');
  await ask(page, '3 ms', '9 s');
  await expect(dialogOf(page).getByRole('alert')).toContainText('the limit is 120');
});

test('a codec of which the browser will not even speak is passed over', async ({ page }) => {
  await page.addInitScript(() => {
    const { isConfigSupported } = VideoEncoder;
    VideoEncoder.isConfigSupported = async (config) => {
      if (config.codec.startsWith('avc')) throw new TypeError('Unknown codec');
      return isConfigSupported.call(VideoEncoder, config);
    };
  });
  await openWarmedUpRun(page);
  await openVideo(page);
  await ask(page, '2 ms', '2.1 ms');
  expect((await saved(page, /^Create video/)).name).toMatch(/\.webm$/);
});

test('Safari is asked for the kind of H.264 on which it does not stall', async ({ page }) => {
  await page.addInitScript(() => {
    const userAgent = 'Mozilla/5.0 (Macintosh) AppleWebKit/605.1.15 Version/18.0 Safari/605.1.15';
    Object.defineProperty(navigator, 'userAgent', { value: userAgent });
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
    const { configure } = VideoEncoder.prototype;
    VideoEncoder.prototype.configure = function (config) {
      document.body.dataset['codec'] = config.codec;
      configure.call(this, config);
    };
  });
  await openWarmedUpRun(page);
  await openVideo(page);
  await ask(page, '2 ms', '2.1 ms');
  await saved(page, /^Create video/);
  // Constrained Baseline.
  await expect(page.locator('body')).toHaveAttribute('data-codec', /^avc1\.4240/);
});

/** Has the browser's encoder give nothing, in one of the ways in which it can. */
const silence = (page: Page, fault: string): Promise<void> =>
  page.evaluate((given) => {
    const { prototype } = VideoEncoder;
    prototype.encode = () => {};
    if (given === 'takes no frames')
      Object.defineProperty(prototype, 'encodeQueueSize', { value: 4 });
    if (given === 'never ends') prototype.flush = () => new Promise(() => {});
  }, fault);

for (const fault of ['takes no frames', 'never ends', 'gives nothing back'])
  test(`a video whose encoder ${fault} is given up, and that is said`, async ({ page }) => {
    await page.clock.install();
    await openWarmedUpRun(page);
    await openVideo(page);
    await silence(page, fault);
    await ask(page, '2 ms', '2.1 ms');
    await maker(page).click();
    const said = page.getByText(/^The video could not be created\. .* not producing frames/);
    await expect
      .poll(
        async () => {
          await page.clock.runFor(5_000);
          return said.count();
        },
        { intervals: [0] },
      )
      .toBeGreaterThan(0);
    await expect(maker(page)).toBeVisible();
  });

test('a video whose encoder stalls can be stopped without a complaint', async ({ page }) => {
  await openWarmedUpRun(page);
  await openVideo(page);
  await page.evaluate(() => {
    VideoEncoder.prototype.flush = () =>
      new Promise(() => document.body.setAttribute('data-stalled', ''));
  });
  await ask(page, '2 ms', '2.1 ms');
  await maker(page).click();
  await expect(page.locator('body')).toHaveAttribute('data-stalled');
  await dialogOf(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(maker(page)).toBeVisible();
  await expect(page.getByText('could not be created')).toHaveCount(0);
});

test('when what makes videos cannot be loaded, that is said', async ({ page, complaints }) => {
  await page.route('**/assets/src-*.js', (route) => route.abort());
  await openWarmedUpRun(page);
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await dialogOf(page).getByRole('tab', { name: 'Video' }).click();
  await expect(page.getByText('The dialog could not be opened. Reload').first()).toBeVisible();
  expect(complaints.splice(0).filter((each) => !/ERR_FAILED|Failed to fetch/.test(each))).toEqual(
    [],
  );
});
