import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import { ALL_FORMATS, BufferSource, Input } from 'mediabunny';
import { VIEW_TABS, type ViewTab } from '../../src/app/store/views.ts';
import { open } from '../../src/node/package/redoscope.ts';
import { HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { expect } from '../fixtures.ts';
import { namePublicSite, PUBLIC_SITE } from '../share-panel.ts';
import { type BrowserUser, expectPoll } from './browser-user.ts';
import { test } from './fixtures.ts';
import { ENTER_KEY, LEFT_KEY } from './tab.ts';

const HEALTHY_CAPTION = 'cluster.healthy';
const FIVE_NODES_CAPTION = 'cluster.nodes-down';

/**
 * Returns a link that opens the workbench at `view`. The lab is set to a small experiment so that
 * it finishes quickly.
 */
const workbenchLink = (view: ViewTab): string =>
  encodeLink({
    run: DEFAULT_RUN,
    at: { timeUs: 9_000, n: 0 },
    play: false,
    title: '',
    ui: { view, lab: 'rules?of=4/6,2/3&runs=20&ms=100&load=100' },
  });

/** Counts the distinct colors on the view's large canvases. Returns 1 if nothing is drawn. */
const countCanvasColors = (visitor: BrowserUser): Promise<number> =>
  visitor.evaluate(() => {
    const context = new OffscreenCanvas(320, 200).getContext('2d')!;
    for (const layer of document.querySelectorAll('main canvas'))
      if (layer instanceof HTMLCanvasElement && layer.width * layer.height > 100_000)
        context.drawImage(layer, 0, 0, 320, 200);
    return new Set(new Uint32Array(context.getImageData(0, 0, 320, 200).data.buffer)).size;
  });

test('writes continue with five nodes, stop with three, and resume when a node restarts', async ({
  visitor,
  site,
}) => {
  await visitor.open(site.url);
  await visitor.expectCaption(HEALTHY_CAPTION);
  expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
  for (const [action, caption] of [
    ['Kill A1', FIVE_NODES_CAPTION],
    ['Kill B1', 'cluster.bare-quorum'],
    ['Kill C1', 'cluster.writes-stop'],
    ['Restart B1', 'cluster.node-back'],
  ] as const) {
    if (action === 'Restart B1') await visitor.speedUpPlayback();
    await visitor.click(action);
    await visitor.expectCaption(caption);
  }
  await visitor.click('All tools');
  await visitor.expectText('[aria-label=Views] [aria-selected=true]', 'Cluster');
});

const readWordField = (visitor: BrowserUser) =>
  visitor.evaluate(() => {
    const { value, selectionStart, selectionEnd } = document.activeElement as HTMLInputElement;
    return [value, selectionStart, selectionEnd];
  });

test('a typed word is written, survives a crash and is read back', async ({ visitor, site }) => {
  await visitor.open(site.url);
  await visitor.click(/^Your word/);
  await visitor.tab.type('pineapple');
  await expectPoll(() => readWordField(visitor)).toEqual(['pineapple', 9, 9]);
  // The run has played for an unknown time, so return to a moment that gives the same write each time.
  await visitor.tab.evaluate(async (timeUs) => {
    await window.redoscope!.pause();
    await window.redoscope!.seek(timeUs);
  }, HOME_START_POSITION.timeUs);
  await visitor.speedUpPlayback();
  for (const caption of [
    ...['step.in-memory', 'step.sent', 'step.stored', 'step.quorum', 'step.committed'],
    ...['failover.writer-down', 'failover.reopened', 'read.reconstructed', 'result.survived'],
    'coalescing.merged-and-discarded',
  ]) {
    await visitor.click('#main-button');
    await visitor.expectCaption(caption);
    // A click during an animation would only finish it.
    await visitor.waitUntilSettled();
    if (caption === 'result.survived') await visitor.expectText('#headline', '“pineapple”');
  }
  await visitor.expectText('#main-button', 'Next part');
});

test('a full word field keeps its text and caret, and a click selects the word', async ({
  visitor,
  site,
}) => {
  await visitor.open(site.url);
  await visitor.click(/^Your word/);
  await visitor.tab.type(`abcdefghij${LEFT_KEY.repeat(10)}XY`);
  await expectPoll(() => readWordField(visitor)).toEqual(['abcdefghij', 0, 0]);
  await visitor.click('Pause');
  await visitor.click(/^Your word/);
  await visitor.tab.type('plum');
  await expectPoll(() => readWordField(visitor)).toEqual(['plum', 4, 4]);
});

test('a tap kills a node on a narrow screen', async ({ visitor, site }) => {
  await visitor.tab.resize(500, 844);
  await visitor.open(site.url);
  await visitor.tap('Kill A1');
  await visitor.expectCaption(FIVE_NODES_CAPTION);
  await expectPoll(() => visitor.textOf('[role=menu]')).toBe('');
});

test('a question can be completed and leads to the next question', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=write`);
  await visitor.expectText('#header > p', 'What does a write send?');
  await visitor.speedUpPlayback();
  const [action, answered] = ['#main-button', '[data-answered=true]'];
  for (let actions = 0; ; actions++) {
    await visitor.waitUntilSettled();
    await visitor.expectText(`${action}, ${answered}`, /\w/);
    if ((await visitor.count(answered)) > 0) break;
    expect(actions).toBeLessThan(16);
    const before = await visitor.textOf('#headline');
    await visitor.click(await visitor.textOf(action));
    await expectPoll(() => visitor.textOf('#headline')).not.toBe(before);
  }
  await visitor.click('Next lesson');
  await visitor.expectText('#header > p', 'How redo is batched');
});

test('a shared link reproduces the same state in the browser and in Node', async ({
  visitor,
  site,
}) => {
  await visitor.open(site.url);
  await visitor.click('Kill B1');
  await visitor.expectCaption(FIVE_NODES_CAPTION);
  await visitor.tab.evaluate(namePublicSite, PUBLIC_SITE);
  await visitor.click('Share');
  await visitor.click('Copy link');
  await visitor.expectText('[role=dialog] [role=status]', 'Copied.');
  await visitor.click('QR code');
  await expectPoll(() => visitor.count('[role=dialog] [role=img] svg')).toBe(1);
  const qrCodeSize = await visitor.evaluate(() => {
    const { width, height } = document
      .querySelector('[role=dialog] [role=img] svg')!
      .getBoundingClientRect();
    return Math.min(width, height);
  });
  expect(qrCodeSize).toBeGreaterThan(300);
  const link = await visitor.evaluate(
    () =>
      location.origin +
      new URL(document.querySelector<HTMLInputElement>('input[aria-label=Link]')!.value).hash,
  );
  const readFingerprint = () =>
    visitor.evaluate(() => [window.redoscope!.hash(), window.redoscope!.position()]);
  const shared = await readFingerprint();
  await visitor.click('Close');
  await expectPoll(() => visitor.count('[role=dialog] input')).toBe(0);
  await visitor.open(link);
  await visitor.expectText('[data-caption^="summary."]', /\w/);
  expect(await readFingerprint()).toEqual(shared);
  const inNode = open(link);
  expect([inNode.hash(), inNode.position()]).toEqual(shared);
});

test('the workbench renders every view and runs SQL', async ({ visitor, site }) => {
  await visitor.open(site.url + workbenchLink('lab'));
  for (const { title } of VIEW_TABS.toReversed()) {
    await visitor.click(title);
    await visitor.expectText('[aria-label=Views] [aria-selected=true]', title);
    await expectPoll(() => visitor.count('main [aria-busy=true]')).toBe(0);
    await expectPoll(() => countCanvasColors(visitor)).toBeGreaterThan(50);
  }
  await visitor.click('Play');
  await visitor.click('SQL');
  await expectPoll(() => visitor.count('#sql')).toBe(1);
  await visitor.tab.click('mouse', () => document.querySelector('#sql')!, null);
  await visitor.tab.type(`select id from orders where id = 1010${ENTER_KEY}`);
  await visitor.expectText('[role=log] td', '1010');
});

test('Share saves a PNG and a video with all of its frames', async ({ visitor, site }) => {
  await visitor.open(site.url + workbenchLink('cluster'));
  await visitor.click('Share');
  await visitor.click('More options');
  await visitor.click('Picture');
  const picture = await visitor.download('PNG', /\.png$/);
  expect(picture.toString('latin1', 1, 4)).toBe('PNG');
  expect(picture.toString('latin1')).toContain(site.url);
  await visitor.click('Video');
  await visitor.fill('From', '3 ms');
  await visitor.fill('To', '3.25 ms');
  const video = await visitor.download(/^Create video/, /\.(mp4|webm)$/);
  const file = new Input({ source: new BufferSource(video), formats: ALL_FORMATS });
  const track = await file.getPrimaryVideoTrack();
  expect(await track?.computePacketStats()).toMatchObject({ packetCount: 15 });
});

test('the page, the lab workers and the transcript work after the server stops', async ({
  visitor,
  offlineSite: site,
}) => {
  await visitor.open(site.url);
  await visitor.click('Pause');
  await expectPoll(() => visitor.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(
    true,
  );
  await site.close();
  await visitor.open(site.url + workbenchLink('lab'));
  await visitor.expectText('main', 'Simulated: 20 runs of 100 ms');
  await visitor.goto(`${site.url}transcript.html`);
  const underline = () => {
    const word = document.querySelector('.term');
    return word && getComputedStyle(word).textDecorationStyle;
  };
  await expectPoll(() => visitor.evaluate(underline)).toBe('dotted');
});

test('a run embedded in a cross-origin article responds to both scripts and clicks', async ({
  visitor,
  site,
}) => {
  const article = `<!doctype html><title>Article</title><script src="${site.url}redo-scope.js"></script>
    <redo-scope></redo-scope>`;
  const host = createServer((_, response) =>
    response.setHeader('Content-Type', 'text/html').end(article),
  );
  await once(host.listen(0, '127.0.0.1'), 'listening');
  try {
    await visitor.goto(`http://localhost:${(host.address() as AddressInfo).port}/`);
    await expectPoll(() => visitor.count('redo-scope:defined')).toBe(1);
    const caption = await visitor.evaluate(() => {
      type Scope = Element & { intervene(act: object): Promise<string> };
      return document.querySelector<Scope>('redo-scope')!.intervene({ op: 'crash', target: 'B1' });
    });
    expect(caption).toMatch(/^B1 killed at/);
    await visitor.tab.switchToFrame(
      () => document.querySelector('redo-scope')!.shadowRoot!.querySelector('iframe')!,
    );
    await visitor.expectCaption(FIVE_NODES_CAPTION);
    await visitor.click('Kill A1');
    await visitor.expectCaption('cluster.bare-quorum');
  } finally {
    host.close();
  }
});

test('a click on a record changes the editable log', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=log`);
  await visitor.click('A2 has 502');
  await visitor.expectText('#headline', 'The log is durable up to 502.');
  expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
});

test('a lesson that is saved as a web page continues from disk', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=vdl&step=2`);
  const headline = await visitor.textOf('#headline');
  await visitor.click('Share');
  const path = test.info().outputPath('lesson.html');
  writeFileSync(path, await visitor.download('Save as a web page', /vdl\.html$/));
  await visitor.open(pathToFileURL(path).href);
  await visitor.expectText('#headline', headline);
  await visitor.click(await visitor.textOf('#main-button'));
  await expectPoll(() => visitor.textOf('#headline')).not.toBe(headline);
});

/** Drags a slider from near its start to a share of its width, where it must stay after the release. */
async function dragAndRelease(visitor: BrowserUser, label: string, share: number): Promise<void> {
  const selector = `[type=range][aria-label="${label}"]`;
  await expectPoll(() => visitor.count(selector)).toBe(1);
  const read = async () => {
    await visitor.waitUntilSettled();
    return visitor.tab.evaluate((query) => {
      const slider = document.querySelector(query)!;
      const { x, y, width } = slider.getBoundingClientRect();
      return { x, y, width, time: /[\d.]+\sms/.exec(slider.ariaValueText!)?.[0] };
    }, selector);
  };
  const { x, y, width, time } = await read();
  const pointAt = (at: number) => ({ x: Math.round(x + at * width), y: Math.round(y + 12) });
  let heldTime = time;
  await visitor.tab.drag([0.05, 0.1, share].map(pointAt), async () => {
    heldTime = (await read()).time;
  });
  expect(heldTime).not.toBe(time);
  expect((await read()).time).toBe(heldTime);
}

test('a dragged crash stays where it is released', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=sooner`);
  await dragAndRelease(visitor, 'Moment of the crash', 0.2);
  await visitor.expectCaption('sooner.lost');
});

test('a dragged write stays where it is released, and takes a kill there', async ({
  visitor,
  site,
}) => {
  await visitor.open(site.url);
  await visitor.click('Step through a write');
  await visitor.expectCaption('step.in-memory');
  await dragAndRelease(visitor, 'Simulated time since the UPDATE', 0.62);
  await visitor.expectCaption('between.awaiting-acks');
  await visitor.click('Kill C1');
  await visitor.expectCaption('step.can-commit');
});
