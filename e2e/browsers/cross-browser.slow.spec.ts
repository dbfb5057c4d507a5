import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pathToFileURL } from 'node:url';
import { ALL_FORMATS, BufferSource, Input } from 'mediabunny';
import type { ViewTab } from '../../src/app/store/views.ts';
import { VIEW_TABS } from '../../src/app/store/views.ts';
import { open } from '../../src/node/package/redoscope.ts';
import { ADD_PAIRED_REPLICA } from '../../src/scenario/acts/click-action.ts';
import { createHomeRun, HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { TERABYTE_START_POSITION } from '../../src/scenario/terabyte-run.ts';
import { millis, seconds } from '../../src/sim/engine/time.ts';
import { expect } from '../fixtures.ts';
import type { PageState, RunFingerprint } from '../page-api.ts';
import { namePublicSite, PUBLIC_SITE } from '../share-panel.ts';
import { type BrowserUser, expectPoll } from './browser-user.ts';
import { test } from './fixtures.ts';
import { ENTER_KEY, LEFT_KEY, TAB_KEY } from './tab.ts';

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

/** WebKit can compute a line's style and still draw no line. */
const expectDottedUnderline = (visitor: BrowserUser, selector: string): Promise<void> =>
  expectPoll(() =>
    visitor.tab.evaluate((query) => {
      const word = document.querySelector(query);
      const style = word && getComputedStyle(word);
      return `${style?.textDecorationLine} ${style?.textDecorationStyle}`;
    }, selector),
  ).toBe('underline dotted');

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
  await visitor.pauseAt(HOME_START_POSITION);
  await visitor.speedUpPlayback();
  for (const caption of [
    ...['step.in-memory', 'step.sent', 'step.stored', 'step.quorum', 'step.committed'],
    ...['failover.writer-down', 'failover.target-restart', 'failover.log-end', 'failover.reopened'],
    ...['read.reconstructed', 'result.survived', 'coalescing.merged-and-discarded'],
  ]) {
    await visitor.click('#main-button');
    await visitor.expectCaption(caption);
    // A click during an animation would only finish it.
    await visitor.waitUntilSettled();
    if (caption === 'result.survived') await visitor.expectText('#headline', '“pineapple”');
  }
  await visitor.expectText('#main-button', 'Next part');
  await visitor.click('Back to live');
  await expectPoll(() => visitor.count('[aria-label$="holds your word “pineapple”"]')).toBe(6);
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
  await visitor.open(`${site.url}#q=quorum`);
  await visitor.expectText('#header > p', 'The read quorum');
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
  await visitor.expectText('#header > p', 'How likely is data loss?');
});

const readFingerprint = (visitor: BrowserUser): Promise<RunFingerprint> =>
  visitor.evaluate(() => ({
    hash: window.redoscope!.hash(),
    position: window.redoscope!.position(),
  }));

type SharedMoment = RunFingerprint & { readonly link: string };

/** Opens Share, which pauses the run. Returns the link that it copies, moved to this test's site. */
async function copyLink(visitor: BrowserUser): Promise<SharedMoment> {
  await visitor.tab.evaluate(namePublicSite, PUBLIC_SITE);
  await visitor.click('Share');
  await visitor.click('Copy link');
  await visitor.expectText('[role=dialog] [role=status]', 'Copied.');
  const link = await visitor.evaluate(
    () =>
      location.origin +
      new URL(document.querySelector<HTMLInputElement>('input[aria-label=Link]')!.value).hash,
  );
  return { link, ...(await readFingerprint(visitor)) };
}

/** Opens a link in the browser and in Node. Both must reach the shared moment and state. */
async function expectToReopen(visitor: BrowserUser, { link, ...shared }: SharedMoment) {
  await visitor.open(link);
  await visitor.waitUntilSettled();
  expect(await readFingerprint(visitor)).toEqual(shared);
  const inNode = open(link);
  expect({ hash: inNode.hash(), position: inNode.position() }).toEqual(shared);
}

test('a shared kill has a QR code, and opens with its summary', async ({ visitor, site }) => {
  await visitor.open(site.url);
  await visitor.click('Kill B1');
  await visitor.expectCaption(FIVE_NODES_CAPTION);
  const shared = await copyLink(visitor);
  await visitor.click('QR code');
  await expectPoll(() => visitor.count('[role=dialog] [role=img] svg')).toBe(1);
  const qrCodeSize = await visitor.evaluate(() => {
    const { width, height } = document
      .querySelector('[role=dialog] [role=img] svg')!
      .getBoundingClientRect();
    return Math.min(width, height);
  });
  expect(qrCodeSize).toBeGreaterThan(300);
  await visitor.click('Close');
  await expectPoll(() => visitor.count('[role=dialog] input')).toBe(0);
  await expectToReopen(visitor, shared);
  await visitor.expectText('[data-caption^="summary."]', /\w/);
});

test('the workbench renders every view and runs SQL', async ({ visitor, site }) => {
  await visitor.open(site.url + workbenchLink('lab'));
  for (const { id, title } of VIEW_TABS.toReversed()) {
    if (id !== 'lab') await visitor.click(title);
    await visitor.expectText('#header [aria-selected=true]', title);
    await expectPoll(() => visitor.count('main [aria-busy=true]')).toBe(0);
    await expectPoll(() => countCanvasColors(visitor)).toBeGreaterThan(50);
    if (id === 'compare') await visitor.expectText('#main-button', 'Race “hello” on both');
  }
  await visitor.click('Play');
  await visitor.click('SQL');
  await expectPoll(() => visitor.count('#sql')).toBe(1);
  await visitor.tab.click('mouse', () => document.querySelector('#sql')!, null);
  await visitor.tab.type(`select id from orders where id = 1010${ENTER_KEY}`);
  await visitor.expectText('[role=log] td', '1010');
});

const readShareOf = (visitor: BrowserUser, instance: string): Promise<number> =>
  visitor.tab.evaluate((name) => {
    const { instances } = window.redoscope!.state() as PageState;
    const share = instances.find(({ id }) => id === name)?.readShare;
    return share ? share.reads / share.total : 0;
  }, instance);

test('a new replica opens, and answers reads after R1 is killed', async ({ visitor, site }) => {
  await visitor.open(site.url);
  await visitor.speedUpPlayback();
  await visitor.click(/^Add a replica/);
  await expectPoll(() => readShareOf(visitor, 'R2')).toBeGreaterThan(0);
  await visitor.click(/^Kill R1/);
  await expectPoll(() => readShareOf(visitor, 'R2')).toBe(1);
  expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
});

test('Compare races a word to both replicas, and a link reopens the race', async ({
  visitor,
  site,
}) => {
  const run = {
    ...createHomeRun(),
    interventions: [{ at: HOME_START_POSITION, act: ADD_PAIRED_REPLICA }],
  };
  const at = { timeUs: seconds(24), n: 0 };
  await visitor.open(
    site.url + encodeLink({ run, at, play: false, title: '', ui: { view: 'compare' } }),
  );
  await visitor.expectText('#caption', 'Both replicas are ready.');
  await visitor.speedUpPlayback();
  await visitor.click(/^1,000/);
  await visitor.expectText('#caption', 'Both databases get “hello” for');
  for (const text of ['Aurora has committed', 'it writes no disk', 'MySQL’s still answers “rug”']) {
    await visitor.waitUntilSettled();
    await visitor.click('Next step');
    await visitor.expectText('#caption', text);
  }
  await visitor.waitUntilSettled();
  expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
  await expectToReopen(visitor, await copyLink(visitor));
  await visitor.expectText('#caption', 'MySQL’s still answers “rug”');
});

test('the talk draws a failover beside MySQL’s, and a repair at 1 TB', async ({
  visitor,
  site,
}) => {
  await visitor.open(`${site.url}#q=talk&m=13`);
  await visitor.expectCaption('faster.load');
  await visitor.speedUpPlayback();
  for (const moment of [14, 15, 16, 17]) {
    await visitor.click('Next moment');
    await expectPoll(() => visitor.evaluate(() => location.hash)).toBe(`#q=talk&m=${moment}`);
    await visitor.waitUntilSettled();
    if (moment === 14) await visitor.expectCaption('faster.opened');
    expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
  }
  await visitor.expectCaption('repair.copying');
});

test('a question during the talk is a detour, which leads back', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=talk&m=3&present`);
  await visitor.expectText('#tour blockquote', /\w/);
  await visitor.tab.type(TAB_KEY);
  await visitor.click('Questions');
  await expectPoll(() => visitor.count('[role=option]')).toBeGreaterThan(20);
  await visitor.tab.click('mouse', () => document.querySelector('[role=option]')!, null);
  await expectPoll(() => visitor.count('[role=option]')).toBe(0);
  await visitor.expectText('#headline', /\?$/);
  await visitor.tab.type(TAB_KEY);
  await visitor.click('Back to the talk');
  await visitor.expectText('#tour blockquote', /\w/);
  expect(await visitor.evaluate(() => location.hash)).toBe('#q=talk&m=3&present');
});

test('the load changes with its slider, beside MySQL’s backlog', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=failover`);
  await visitor.speedUpPlayback();
  await visitor.click('They tie');
  await visitor.expectCaption('faster.load');
  await visitor.waitUntilSettled();
  const points = await visitor.pointsAlong('[aria-valuetext$="per second"]', [0.97, 0.6, 0.33]);
  await visitor.tab.drag(points, () => visitor.waitUntilSettled());
  await expectPoll(() => visitor.count('[aria-valuetext="150 writes per second"]')).toBe(1);
  expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
});

test('a second read is a cache hit', async ({ visitor, site }) => {
  await visitor.open(site.url);
  await visitor.click('Read it again');
  await visitor.expectCaption('result.cache-hit');
});

test('the volume grows by eight groups', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=terabyte`);
  await visitor.pauseAt(TERABYTE_START_POSITION);
  await visitor.click('Grow the volume');
  await visitor.pauseAt({ timeUs: TERABYTE_START_POSITION.timeUs + millis(805) });
  await visitor.expectText('#headline', 'grew to 108 groups');
  expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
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
  await expectDottedUnderline(visitor, '.term');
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

const TRACK_LABEL = 'Simulated time since the UPDATE';

const sliderNamed = (label: string): string => `[type=range][aria-label="${label}"]`;

async function readSliderTime(visitor: BrowserUser, label: string): Promise<string | undefined> {
  await expectPoll(() => visitor.count(sliderNamed(label))).toBe(1);
  await visitor.waitUntilSettled();
  return visitor.tab.evaluate(
    (query) => /[\d.]+\sms/.exec(document.querySelector(query)!.ariaValueText!)?.[0],
    sliderNamed(label),
  );
}

/** Drags a slider from near its start to a share of its width, where it must stay after the release. */
async function dragAndRelease(visitor: BrowserUser, label: string, share: number): Promise<void> {
  const time = await readSliderTime(visitor, label);
  let heldTime = time;
  const points = await visitor.pointsAlong(sliderNamed(label), [0.05, 0.1, share]);
  await visitor.tab.drag(points, async () => {
    heldTime = await readSliderTime(visitor, label);
  });
  expect(heldTime).not.toBe(time);
  expect(await readSliderTime(visitor, label)).toBe(heldTime);
}

test('a dragged crash stays where it is released', async ({ visitor, site }) => {
  await visitor.open(`${site.url}#q=sooner`);
  await dragAndRelease(visitor, 'Moment of the crash', 0.2);
  await visitor.expectCaption('sooner.lost');
});

test('a click on either half of an action’s number goes to that action', async ({
  visitor,
  site,
}) => {
  const [killUs, number] = [45_700, '[data-kind=action]'];
  await visitor.open(`${site.url}#q=terabyte`);
  await visitor.pauseAt({ timeUs: killUs });
  await visitor.click('Kill B6');
  await visitor.expectText(number, '1');
  for (const share of [0.15, 0.85]) {
    await visitor.pauseAt({ timeUs: 200_000 });
    await visitor.waitUntilSettled();
    const [point] = await visitor.pointsAlong(number, [share]);
    await visitor.tab.clickAt(point!);
    await visitor.waitUntilSettled();
    expect(await visitor.evaluate(() => window.redoscope!.time())).toBe(killUs);
  }
});

// `node` is one of the six that the stepped write goes to.
for (const { size, fragment, start, caption, node } of [
  { size: '10 GB', fragment: '', start: HOME_START_POSITION, caption: HEALTHY_CAPTION, node: 'C1' },
  {
    size: '1 TB',
    fragment: '#q=terabyte',
    start: TERABYTE_START_POSITION,
    caption: 'volume.healthy',
    node: 'C7',
  },
])
  test(`open, kill, step, drag and share at ${size}`, async ({ visitor, site }) => {
    await visitor.open(site.url + fragment);
    await visitor.expectCaption(caption);
    expect(await countCanvasColors(visitor)).toBeGreaterThan(50);
    await visitor.clickDrawn('B2.name');
    await visitor.expectCaption(FIVE_NODES_CAPTION);
    await expectPoll(() => visitor.count('[aria-label="Restart B2"]')).toBe(1);
    await expectDottedUnderline(visitor, '#caption [data-term]');
    await visitor.click('Undo');
    await visitor.expectCaption(caption);

    await visitor.pauseAt(start);
    await visitor.speedUpPlayback();
    for (const step of ['step.in-memory', 'step.sent']) {
      await visitor.click('#main-button');
      await visitor.expectCaption(step);
      await visitor.waitUntilSettled();
    }
    await dragAndRelease(visitor, TRACK_LABEL, 0.62);
    await visitor.expectCaption('between.awaiting-acks');
    await visitor.clickDrawn(`${node}.name`);
    await visitor.expectCaption('step.can-commit');
    await visitor.expectText('#headline', node);

    const time = await readSliderTime(visitor, TRACK_LABEL);
    await expectToReopen(visitor, await copyLink(visitor));
    await visitor.expectText('#headline', node);
    expect(await readSliderTime(visitor, TRACK_LABEL)).toBe(time);
  });

test('open, kill, pick a group, step and share', async ({ visitor, site }) => {
  const map = 'input[aria-label="Protection group"]';
  await visitor.open(`${site.url}#q=terabyte`);
  await visitor.pauseAt(TERABYTE_START_POSITION);
  await visitor.click('Kill B7');
  await visitor.clickDrawn('map.lost-count-20');
  await expectPoll(() => visitor.count(`${map}[aria-valuetext^="Group 20 "]`)).toBe(1);
  await visitor.click('Open group 20');
  await visitor.speedUpPlayback();
  for (const step of ['step.in-memory', 'step.sent']) {
    await visitor.click('#main-button');
    await visitor.expectCaption(step);
    await visitor.waitUntilSettled();
  }
  await expectToReopen(visitor, await copyLink(visitor));
  await visitor.expectText(`${map} + div`, 'Close group 20');
});
