import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, expectAccessibleInBothThemes, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, openRun, readFingerprint, seek } from '../page-api.ts';
import { openShareTab, shareDialog } from '../share-panel.ts';

test.use(REDUCED_MOTION);

async function openRunAt9Ms(page: Page): Promise<void> {
  await openPage(page);
  await openRun(page, 'first-write');
  await seek(page, 9_000);
}

const createButton = (page: Page) =>
  shareDialog(page).getByRole('button', { name: /^Create video/ });

async function openVideo(page: Page): Promise<void> {
  await openShareTab(page, 'Video');
  await expect(createButton(page)).toBeVisible();
}

async function setTimeRange(page: Page, from: string, to: string): Promise<void> {
  await shareDialog(page).getByRole('textbox', { name: 'From' }).fill(from);
  await shareDialog(page).getByRole('textbox', { name: 'To' }).fill(to);
}

async function downloadFile(page: Page, name: string | RegExp) {
  const download = page.waitForEvent('download');
  await shareDialog(page).getByRole('button', { name }).click();
  const file = await download;
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

/** Returns the green channel of the dialog's preview frame at `clock`, scaled down to 160 × 90. */
async function readPreviewFrame(page: Page, clock: string): Promise<Uint8Array> {
  const frame = shareDialog(page).getByRole('img', { name: `at ${clock}` });
  await expect(frame).toHaveAttribute('aria-busy', 'false');
  return frame.locator('canvas').evaluate((canvas: HTMLCanvasElement) => {
    const small = new OffscreenCanvas(160, 90).getContext('2d')!;
    small.imageSmoothingQuality = 'high';
    small.drawImage(canvas, 0, 0, 160, 90);
    const { data } = small.getImageData(0, 0, 160, 90);
    return Uint8Array.from({ length: 160 * 90 }, (_, i) => data[4 * i + 1]!);
  });
}

/**
 * Loads a video in a blank page. Returns its duration, its size, and the green channel of the frame
 * at `atS` seconds, scaled down to 160 × 90.
 */
async function readVideo(page: Page, type: string, bytes: Buffer, atS: number) {
  await page.route('**/plain', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<title>Plain</title>' }),
  );
  await page.goto('/plain');
  return page.evaluate(
    async ({ type, base64, atS }) => {
      const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
      const video = document.createElement('video');
      const waitForEvent = (event: string) =>
        new Promise((resolve, reject) => {
          video.addEventListener(event, resolve, { once: true });
          video.addEventListener('error', () => reject(video.error), { once: true });
        });
      video.muted = true;
      video.src = URL.createObjectURL(new Blob([bytes], { type }));
      await waitForEvent('loadeddata');
      video.currentTime = atS;
      await waitForEvent('seeked');
      const small = new OffscreenCanvas(160, 90).getContext('2d')!;
      small.imageSmoothingQuality = 'high';
      small.drawImage(video, 0, 0, 160, 90);
      const { data } = small.getImageData(0, 0, 160, 90);
      const { duration, videoWidth, videoHeight } = video;
      const levels = Uint8Array.from({ length: 160 * 90 }, (_, i) => data[4 * i + 1]!);
      return { duration, videoWidth, videoHeight, levels };
    },
    { type, base64: bytes.toString('base64'), atS },
  );
}

/**
 * Returns the mean of the 40 largest pixel differences between two frames. A mean over all pixels
 * would miss in-flight messages, which are small.
 */
const frameDistance = (a: Uint8Array, b: Uint8Array): number => {
  const differences = a.map((level, i) => Math.abs(level - b[i]!)).sort((x, y) => y - x);
  return differences.slice(0, 40).reduce((sum, each) => sum + each, 0) / 40;
};

/** Some builds of Chromium have no H.264 encoder. */
const supportsH264 = (page: Page): Promise<boolean> =>
  page.evaluate(async () => {
    const config = { codec: 'avc1.64001f', width: 1280, height: 720 };
    return (await VideoEncoder.isConfigSupported(config)).supported === true;
  });

for (const kind of ['the browser’s codecs', 'only royalty-free codecs']) {
  test(`exports a video whose frames match the run, with ${kind}`, async ({ page }) => {
    if (kind === 'only royalty-free codecs') {
      await page.addInitScript(() => {
        const { isConfigSupported } = VideoEncoder;
        VideoEncoder.isConfigSupported = async (config) =>
          config.codec.startsWith('avc')
            ? { supported: false, config }
            : isConfigSupported.call(VideoEncoder, config);
      });
    }
    await openRunAt9Ms(page);
    const extension = (await supportsH264(page)) ? 'mp4' : 'webm';
    const before = await readFingerprint(page);
    await openVideo(page);
    for (const row of [/^Include/, /^Preview/])
      await shareDialog(page).locator('summary').filter({ hasText: row, visible: true }).click();
    await shareDialog(page).getByLabel('captions').uncheck();
    await setTimeRange(page, '4.2 ms', '5.2 ms');
    const middleFrame = await readPreviewFrame(page, '4.200 ms');
    await setTimeRange(page, '3.7ms', ' 4300 µs ');
    const startFrame = await readPreviewFrame(page, '3.700 ms');
    await expect(shareDialog(page)).toContainText('0.6 s long');
    const { name, bytes } = await downloadFile(page, /^Create video/);
    expect(name).toBe(`redoscope-first-write-3.700-ms.${extension}`);
    // Exporting must not affect the run on the page.
    expect(await readFingerprint(page)).toEqual(before);
    const video = await readVideo(page, `video/${extension}`, bytes, 0.51);
    expect(video).toMatchObject({ videoWidth: 1280, videoHeight: 720 });
    expect(video.duration).toBeCloseTo(0.6, 1);
    expect(frameDistance(middleFrame, startFrame)).toBeGreaterThan(30);
    expect(frameDistance(video.levels, middleFrame)).toBeLessThan(12);
  });
}

test('subtitles describe only events that have already happened', async ({ page }) => {
  await openRunAt9Ms(page);
  await openVideo(page);
  await setTimeRange(page, '3 ms', '8 ms');
  const { name, bytes } = await downloadFile(page, 'Save subtitles');
  expect(name).toBe('redoscope-first-write-3.000-ms.vtt');
  await shareDialog(page).getByRole('tab', { name: 'Data' }).click();
  const { events } = JSON.parse(
    (await downloadFile(page, 'Events as JSON')).bytes.toString('utf8'),
  );
  const [head, note, ...cues] = bytes.toString('utf8').trimEnd().split('\n\n');
  expect([head, note]).toEqual(['WEBVTT', expect.stringContaining('#v1.')]);
  expect(cues.length).toBeGreaterThan(1);
  let endS = 0;
  for (const cue of cues) {
    const [, from, to, text] = /^00:00:(\S+) --> 00:00:(\S+)\n(.+)$/.exec(cue) ?? [];
    expect(Number(from)).toBe(endS);
    endS = Number(to);
    const nowUs = 3_000 + Number(from) * 1_000;
    const matchingEvents = events.filter(({ sentence }: { sentence: string }) => sentence === text);
    expect(matchingEvents.some(({ timeUs }: { timeUs: number }) => timeUs <= nowUs)).toBe(true);
  }
  expect(endS).toBe(5);
});

test('a video export can be canceled, and continues when the dialog is closed', async ({
  page,
}) => {
  await openRunAt9Ms(page);
  await page.getByRole('button', { name: 'Fewer tools', exact: true }).click();
  await openShareTab(page, 'Video');
  await expectAccessibleInBothThemes(page);
  await setTimeRange(page, '2 ms', '60 ms');
  await createButton(page).click();
  await expect(shareDialog(page).getByRole('progressbar')).toBeVisible();
  await shareDialog(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(createButton(page)).toBeVisible();
  await setTimeRange(page, '2 ms', '2.2 ms');
  const download = page.waitForEvent('download');
  // Hold the last frames back, so that the export cannot finish before the dialog has closed.
  await page.evaluate(() => {
    const { flush } = VideoEncoder.prototype;
    const released = new Promise((resolve) => addEventListener('release-encoder', resolve));
    VideoEncoder.prototype.flush = function () {
      return released.then(() => flush.call(this));
    };
  });
  await createButton(page).click();
  await page.keyboard.press('Escape');
  await expect(shareDialog(page)).toBeHidden();
  await page.evaluate(() => dispatchEvent(new Event('release-encoder')));
  expect((await download).suggestedFilename()).toMatch(/^redoscope-first-write-2.000-ms/);
  await expect(page.getByText(/^Video saved/).first()).toBeVisible();
});

test('a codec is skipped if its support check throws', async ({ page }) => {
  await page.addInitScript(() => {
    const { isConfigSupported } = VideoEncoder;
    VideoEncoder.isConfigSupported = async (config) => {
      if (config.codec.startsWith('avc')) throw new TypeError('Unknown codec');
      return isConfigSupported.call(VideoEncoder, config);
    };
  });
  await openRunAt9Ms(page);
  await openVideo(page);
  await setTimeRange(page, '2 ms', '2.1 ms');
  expect((await downloadFile(page, /^Create video/)).name).toMatch(/\.webm$/);
});

test('Safari uses the H.264 profile that does not stall its encoder', async ({ page }) => {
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
  await openRunAt9Ms(page);
  await openVideo(page);
  await setTimeRange(page, '2 ms', '2.1 ms');
  await downloadFile(page, /^Create video/);
  // The prefix 4240 identifies the Constrained Baseline profile.
  const codec = (await supportsH264(page)) ? /^avc1\.4240/ : /^(vp|av01)/;
  await expect(page.locator('body')).toHaveAttribute('data-codec', codec);
});

/**
 * Stubs `VideoEncoder` so that it produces no output. `fault` selects how it fails. Intervals run 50
 * times as fast, so that the export's watchdog gives up sooner. They stop after the export, or the
 * error message would expire 50 times as fast too.
 */
const breakEncoder = (page: Page, fault: string): Promise<void> =>
  page.evaluate((mode) => {
    const { setInterval } = window;
    const isExporting = () => document.querySelector('[role=dialog] progress') !== null;
    Object.assign(window, {
      setInterval: (callback: () => void, ms: number) =>
        setInterval(() => isExporting() && callback(), ms / 50),
    });
    const { prototype } = VideoEncoder;
    prototype.encode = () => {};
    if (mode === 'accepts no frames')
      Object.defineProperty(prototype, 'encodeQueueSize', { value: 4 });
    if (mode === 'never finishes flushing') prototype.flush = () => new Promise(() => {});
  }, fault);

for (const fault of ['accepts no frames', 'never finishes flushing', 'produces no output'])
  test(`a video export fails with an error if the encoder ${fault}`, async ({ page }) => {
    await openRunAt9Ms(page);
    await openVideo(page);
    await breakEncoder(page, fault);
    await setTimeRange(page, '2 ms', '2.1 ms');
    await createButton(page).click();
    const errorMessage = page.getByText(
      /^The video could not be created\. .* not producing frames/,
    );
    await expect(errorMessage.first()).toBeVisible();
    await expect(createButton(page)).toBeVisible();
  });

test('a video export with a stalled encoder can be canceled without an error', async ({ page }) => {
  await openRunAt9Ms(page);
  await openVideo(page);
  await page.evaluate(() => {
    VideoEncoder.prototype.flush = () =>
      new Promise(() => document.body.setAttribute('data-stalled', ''));
  });
  await setTimeRange(page, '2 ms', '2.1 ms');
  await createButton(page).click();
  await expect(page.locator('body')).toHaveAttribute('data-stalled');
  await shareDialog(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(createButton(page)).toBeVisible();
  await expect(page.getByText('could not be created')).toHaveCount(0);
});

test('shows an error if the video library fails to load', async ({ page, pageErrors }) => {
  await page.route('**/assets/src-*.js', (route) => route.abort());
  await openRunAt9Ms(page);
  await openShareTab(page, 'Video');
  await expect(page.getByText('The dialog could not be opened. Reload').first()).toBeVisible();
  expect(pageErrors.splice(0).filter((each) => !/ERR_FAILED|Failed to fetch/.test(each))).toEqual(
    [],
  );
});
