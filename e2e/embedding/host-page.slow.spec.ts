import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import type { FrameLocator, Page } from '@playwright/test';
import { test as base, expect, expectEventually, FIRST_VISIT } from '../fixtures.ts';

/**
 * Serves host pages from another origin. Each page's HTML is taken from the query string, and is
 * served with the strictest Content Security Policy that still allows embedded runs.
 */
const test = base.extend({
  host: async ({ baseURL }, use) => {
    const server = createServer(({ url = '' }, response) => {
      if (url.startsWith('/moved/')) {
        response.writeHead(302, { Location: baseURL + url.slice('/moved'.length) }).end();
        return;
      }
      const sources = url.includes('moved') ? `${baseURL} 'self'` : baseURL;
      const policy = `default-src 'none'; script-src ${sources}; frame-src ${sources}`;
      response.writeHead(200, { 'Content-Type': 'text/html', 'Content-Security-Policy': policy });
      response.end(decodeURIComponent(url.slice('/?'.length)));
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    server.close();
  },
});
test.use(FIRST_VISIT);

const openArticle = (page: Page, host: string, body: string) =>
  page.goto(`${host}/?${encodeURIComponent(`<!doctype html><title>Article</title>${body}`)}`);

const scriptTag = (baseURL: string | undefined): string =>
  `<script src="${baseURL}/redo-scope.js"></script>`;
const captionOf = (frame: FrameLocator) => frame.getByRole('heading');
const HEALTHY_CAPTION = 'cluster.healthy';

interface RedoScopeElement extends HTMLElement {
  seek(at: unknown): Promise<unknown>;
  play(): Promise<unknown>;
  pause(): Promise<unknown>;
  intervene(act: unknown): Promise<unknown>;
}

test('an article with a strict CSP can embed and control two runs', async ({
  page,
  baseURL,
  host,
}) => {
  await openArticle(
    page,
    host,
    `${scriptTag(baseURL)}
    <redo-scope src="#v1.j.eyJzYyI6InNpeC1jb3BpZXMiLCJzZWVkIjo3LCJldiI6M30" t="3ms"></redo-scope>
    <iframe src="${baseURL}/#embed=1&show=sentence" width="600" height="400"></iframe>`,
  );
  const element = page.frameLocator('redo-scope iframe');
  const frame = page.frameLocator('body > iframe');
  await expect(captionOf(element)).toHaveAttribute('data-caption', HEALTHY_CAPTION);
  await expect(captionOf(frame)).toHaveAttribute('data-caption', HEALTHY_CAPTION);

  // Control the first run through the custom element's methods and events.
  const received = await page.evaluate(async () => {
    const scope = document.querySelector<RedoScopeElement>('redo-scope')!;
    const events: unknown[] = [];
    for (const type of ['at', 'step', 'act', 'select'])
      scope.addEventListener(type, (event) => events.push([type, (event as CustomEvent).detail]));
    await scope.seek(12_000);
    const says = await scope.intervene({ op: 'crash', target: 'B1' });
    const refused = await scope.intervene({ op: 'explode' }).catch(({ message }) => message);
    const nowhere = await scope.seek('soon').catch(({ message }) => message);
    return { events, says, refused, nowhere };
  });
  expect(received.says).toBe('B1 killed at 12.000 ms');
  expect(received.refused).toMatch(/explode/);
  expect(received.nowhere).toMatch(/^"soon" is not a valid time/);
  expect(received.events).toContainEqual([
    'act',
    {
      at: { timeUs: 12_000, n: expect.any(Number) },
      act: { op: 'crash', target: 'B1' },
      says: 'B1 killed at 12.000 ms',
      undone: false,
    },
  ]);
  await expect(captionOf(element)).toHaveAttribute('data-caption', 'cluster.nodes-down');
  expect(received.events).toContainEqual([
    'step',
    { says: await captionOf(element).textContent(), write: expect.anything(), page: null },
  ]);

  // Control the plain iframe with `postMessage` only.
  const reply = await page.evaluate((origin) => {
    const { contentWindow } = document.querySelector<HTMLIFrameElement>('body > iframe')!;
    return new Promise((resolve) => {
      addEventListener('message', ({ data, source, origin: from }) => {
        if (source === contentWindow && data.type === 'answer') resolve({ data, from });
      });
      const act = { op: 'crash-zone', az: 'C' };
      contentWindow!.postMessage({ redoscope: 1, type: 'intervene', id: 'mine', act }, origin);
    });
  }, baseURL!);
  const says = 'Availability Zone C killed at 2.450 ms';
  expect(reply).toEqual({
    data: { redoscope: 1, type: 'answer', id: 'mine', says },
    from: baseURL,
  });
  await expect(captionOf(frame)).toHaveAttribute('data-caption', 'cluster.zone-down');
});

test('an embedded run accepts messages only from its parent, and the element rejects a foreign src', async ({
  page,
  baseURL,
  host,
}) => {
  const runs = `<iframe src="${baseURL}/#embed=1"></iframe>`.repeat(2);
  const others = ['https://example.org/#v1.j.e30', 'javascript:alert(1)', '../elsewhere/#v1.j.e30'];
  const elements = others.map((src) => `<redo-scope src="${src}"></redo-scope>`).join('');
  await openArticle(page, host, scriptTag(baseURL) + runs + elements);
  const refused = `redo-scope: src must be a link to ${baseURL}/`;
  for (const index of others.keys()) {
    const element = page.locator('redo-scope').nth(index);
    // An element loads only when it comes into view.
    await element.scrollIntoViewIfNeeded();
    await expect(element).toHaveText(refused);
  }

  const [first, second] = [0, 1].map((nth) => page.frameLocator('body > iframe').nth(nth));
  await expect(captionOf(first!)).toHaveAttribute('data-caption', HEALTHY_CAPTION);
  await captionOf(second!).evaluate(() => {
    const act = { op: 'crash', target: 'A1' };
    parent.frames[0]!.postMessage({ redoscope: 1, type: 'intervene', act }, '*');
  });
  const answer = await page.evaluate(
    (origin) =>
      new Promise((resolve) => {
        addEventListener('message', ({ data }) => {
          if (data.type === 'answer') resolve(data);
        });
        frames[0]!.postMessage({ redoscope: 1, type: 'stop', id: 1 }, origin);
      }),
    baseURL!,
  );
  const problem = 'Unknown request type "stop". Use seek, play, pause, intervene, or ready.';
  expect(answer).toEqual({ redoscope: 1, type: 'answer', id: 1, problem });
  await expect(captionOf(first!)).toHaveAttribute('data-caption', HEALTHY_CAPTION);
});

test('an invalid attribute or link shows an error inside the embed', async ({
  page,
  baseURL,
  host,
}) => {
  const elements = '<redo-scope show="all"></redo-scope><redo-scope src="#v1.j.e"></redo-scope>';
  await openArticle(page, host, scriptTag(baseURL) + elements);
  const [run, brokenFrame] = [0, 1].map((nth) => page.frameLocator('redo-scope iframe').nth(nth));
  await expect(run!.getByRole('alert')).toHaveText(
    'show: "all" is not a valid value. Use controls, steps, sentence, or picture.',
  );
  await expect(captionOf(run!)).toHaveAttribute('data-caption', HEALTHY_CAPTION);
  await expect(brokenFrame!.getByRole('alert')).toHaveText(/^This link /);
  const errorMessage = await page
    .locator('redo-scope')
    .nth(1)
    .evaluate((scope: RedoScopeElement) => scope.play().catch(({ message }) => message));
  expect(errorMessage).toMatch(/^This link /);
});

test('an embedded run loads lazily, pauses off screen, and leaves no history entries or storage', async ({
  page,
  baseURL,
  host,
  context,
}) => {
  const filler = '<p>…</p>'.repeat(100);
  const run = '<redo-scope autoplay></redo-scope>';
  await openArticle(page, host, `${scriptTag(baseURL)}${run}${filler}${run}`);
  const [near, below] = [page.locator('redo-scope').first(), page.locator('redo-scope').last()];
  const clock = page.frameLocator('redo-scope iframe').first().getByRole('status').last();
  await expect(clock).not.toHaveText('2.450 ms');
  await expect(below.locator('iframe')).toHaveCount(0);
  await below.scrollIntoViewIfNeeded();
  await expect(captionOf(page.frameLocator('redo-scope iframe').last())).toHaveAttribute(
    'data-caption',
    HEALTHY_CAPTION,
  );
  const before = await clock.textContent();
  await page.evaluate(async () => {
    for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
  });
  await expect(clock).toHaveText(before!);

  // Changing the element's attributes must not add entries to the article's history.
  const historyLength = await page.evaluate(() => history.length);
  await near.evaluate((scope) => scope.setAttribute('theme', 'dark'));
  await expect(page.frameLocator('redo-scope iframe').first().locator('html')).toHaveAttribute(
    'data-theme',
    'dark',
  );
  await near.evaluate((scope) => scope.setAttribute('show', 'picture'));
  await expect(
    page.frameLocator('redo-scope iframe').first().locator('[data-show=picture]'),
  ).toBeAttached();
  expect(await page.evaluate(() => history.length)).toBe(historyLength);

  await page.goto('/');
  await expect(page.locator(`[data-caption="${HEALTHY_CAPTION}"]`)).toBeVisible();
  expect((await context.storageState()).origins).toEqual([]);
});

test('an article can control its run when opened as a file or when the script URL redirects', async ({
  page,
  baseURL,
  host,
}, testInfo) => {
  const run =
    '<redo-scope src="#v1.j.eyJzYyI6ImZpcnN0LXdyaXRlIiwic2VlZCI6NDEsImV2IjozfQ" t="2s"></redo-scope>';
  const file = testInfo.outputPath('article.html');
  writeFileSync(file, `<!doctype html>${scriptTag(baseURL)}${run}`);
  const playAndReadTime = () =>
    page.locator('redo-scope').evaluate(async (scope: RedoScopeElement) => {
      const received = new Promise<number>((resolve) =>
        scope.addEventListener('at', (event) => {
          const { timeUs, playing } = (event as CustomEvent).detail;
          if (playing) resolve(timeUs);
        }),
      );
      await scope.play();
      return received;
    });
  await page.goto(pathToFileURL(file).href);
  // Playback starts at the `t` attribute's time, even if `play` is called before the run has
  // loaded.
  expect(await playAndReadTime()).toBeGreaterThanOrEqual(2_000_000);
  await openArticle(page, host, scriptTag(`${host}/moved`) + run);
  expect(await playAndReadTime()).toBeGreaterThanOrEqual(2_000_000);
});

test('a command that cannot be cloned rejects, and an unchanged attribute does not reload the run', async ({
  page,
  baseURL,
  host,
}) => {
  await openArticle(page, host, `${scriptTag(baseURL)}<redo-scope></redo-scope>`);
  const scope = page.locator('redo-scope');
  const errorMessage = await scope.evaluate(async (run: RedoScopeElement) => {
    const unsent = run.seek(() => {}).catch(({ message }) => message);
    await run.intervene({ op: 'crash', target: 'B1' });
    return unsent;
  });
  expect(errorMessage).toMatch(/could not be cloned/);

  // Setting an attribute to its current value must not reload the run.
  await scope.evaluate((run) => run.setAttribute('show', 'steps'));
  const frame = page.frameLocator('redo-scope iframe');
  await expect(captionOf(frame)).toHaveAttribute('data-caption', HEALTHY_CAPTION);
  await scope.evaluate((run: RedoScopeElement) => run.intervene({ op: 'crash', target: 'B1' }));
  await scope.evaluate((run) => run.setAttribute('show', 'steps'));
  await expect(captionOf(frame)).toHaveAttribute('data-caption', 'cluster.nodes-down');
});

test('slide navigation keys reach the host deck after a click inside the run', async ({
  page,
  baseURL,
  host,
}) => {
  await openArticle(page, host, `${scriptTag(baseURL)}<redo-scope></redo-scope>`);
  await page.evaluate(() =>
    document.addEventListener('keydown', ({ key, keyCode }) => {
      document.title += ` ${key} ${keyCode}`;
    }),
  );
  const frame = page.frameLocator('redo-scope iframe');
  await captionOf(frame).click();
  for (const key of ['x', 'b', '.', 'PageDown']) await page.keyboard.press(key);
  await frame.getByRole('slider').focus();
  for (const key of ['ArrowRight', 'Escape']) await page.keyboard.press(key);
  await expect(page).toHaveTitle('Article b 66 . 190 PageDown 34 Escape 27');
});

test('a deck that adds its listener late can control a run on a hidden slide', async ({
  page,
  baseURL,
  host,
}) => {
  const run = `<iframe src="${baseURL}/#t=12.850ms&embed=1" width="900" height="480"></iframe>`;
  await openArticle(page, host, `<section hidden>${run}</section>`);
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('#headline')).toHaveAttribute('data-caption', HEALTHY_CAPTION);
  const received = await page.evaluateHandle((origin) => {
    const all: unknown[] = [];
    addEventListener('message', ({ data }) => all.push(data));
    const act = { op: 'crash', target: 'B1' };
    for (const request of [
      { type: 'ready' },
      { type: 'intervene', act },
      { type: 'seek', at: 14_000 },
    ])
      frames[0]!.postMessage({ redoscope: 1, id: request.type, ...request }, origin);
    return all;
  }, baseURL!);
  const expectReceived = (message: Record<string, unknown>) =>
    expect.poll(() => received.jsonValue()).toContainEqual(expect.objectContaining(message));
  await expectReceived({ type: 'ready', problems: [] });
  await expectReceived({ id: 'intervene', says: 'B1 killed at 12.850 ms' });
  await expect(frame.locator('#headline')).toHaveAttribute('data-caption', 'cluster.nodes-down');
  await expectReceived({ id: 'seek', says: await frame.locator('#headline').textContent() });

  // A click that changes only the caption, and not the run, must also send a step message.
  await page.locator('section').evaluate((slide: HTMLElement) => slide.removeAttribute('hidden'));
  await frame.getByRole('button', { name: 'Step through a write' }).click();
  await frame
    .getByRole('button', { name: 'Show where A1 got its latest redo record' })
    .press('Enter');
  await expect(captionOf(frame)).toHaveText(/A1/);
  await expectReceived({ type: 'step', says: await captionOf(frame).textContent() });
});

test('reports the stages that a press plays through', async ({ page, baseURL, host }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openArticle(
    page,
    host,
    `<iframe src="${baseURL}/#embed=1" width="800" height="560"></iframe>`,
  );
  const frame = page.frameLocator('iframe');
  const stages = await page.evaluateHandle(() => {
    const all: unknown[] = [];
    addEventListener('message', ({ data }) => {
      if (data.type === 'step' && data.page !== all.at(-1)) all.push(data.page);
    });
    return all;
  });
  await expect(captionOf(frame)).toHaveAttribute('data-caption', HEALTHY_CAPTION);
  for (let press = 0; press < 11; press++) {
    const before = (await captionOf(frame).textContent())!;
    await frame.locator('#main-button').click();
    await expectEventually(captionOf(frame)).not.toHaveText(before);
  }
  await expect(captionOf(frame)).toHaveAttribute('data-caption', 'result.survived');
  expect((await stages.jsonValue()).slice(-4)).toEqual(['asked', 'base', 'built', 'returned']);
});

test('an embed in a scaled slide draws at the size at which it is shown', async ({
  page,
  baseURL,
  host,
}) => {
  await openArticle(page, host, `${scriptTag(baseURL)}<div><redo-scope></redo-scope></div>`);
  const canvas = page.frameLocator('iframe').locator('canvas[data-surface]');
  for (const scale of [1.95, 1.25]) {
    await page.locator('div').evaluate((slide, k) => {
      Object.assign(slide.style, {
        width: '640px',
        transform: `scale(${k})`,
        transformOrigin: '0 0',
      });
    }, scale);
    await expect
      .poll(() => canvas.evaluate((each: HTMLCanvasElement) => each.width / each.clientWidth))
      .toBeCloseTo(scale, 1);
  }
});
