/**
 * Tests every kind of screen against every output. An output shows the same, says beforehand what it
 * leaves out, or is not offered. A picture's pixels and printing are tested in `e2e/files`.
 */
import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { assert, beforeAll, describe, expect, it } from 'vitest';
import { createTestApp, type TestApp } from '../../app/app.testkit.ts';
import { type RunScreen, SANDBOX_SCREEN } from '../../app/store/navigation/screen.ts';
import { momentLink } from '../../app/tours/tour.testkit.ts';
import { fragmentOf } from '../../app/url/fragment.ts';
import { formatRoute } from '../../app/url/route.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { parseScenarioFile } from '../../scenario/files/file.ts';
import { comparePositions } from '../../sim/engine/time.ts';
import { LESSON_HEIGHT_PX } from '../../web/embed/embed-code.ts';
import { parseEmbedParams } from '../../web/embed/embed-params.ts';
import { parseEmbedLink } from '../../web/embed/embed-route.ts';
import { ViewExportRegistry } from '../../web/kit/hooks/view-export.ts';
import { currentExportCaption } from '../../web/share/export/export-caption.ts';
import { coverageOf, type Output } from '../../web/share/outputs/coverage.ts';
import { embedLinks } from '../../web/share/outputs/embed-links.ts';
import {
  captureSavedPage,
  needsWholeApp,
  type PageSubject,
  readSavedPage,
} from '../../web/share/outputs/saved-screen.ts';
import { findMomentHeadline } from '../../web/share/tours/moment-headline.ts';
import { captureMoment } from '../../web/share/tours/moments.ts';
import { createOffscreenPlayer } from '../../web/share/video/offscreen-player.ts';
import { currentVideoSteps, currentViewOptions } from '../../web/share/video/screen-video.ts';
import { VIDEO_SIZES } from '../../web/share/video/video-options.ts';
import {
  FRAMES_PER_SECOND,
  VideoRenderer,
  type VideoSpec,
} from '../../web/share/video/video-renderer.ts';
import { STEP_DURATION_S } from '../../web/share/video/video-steps.ts';
import { AppScreens } from './sequences/app-screens.testkit.ts';

const TEMPLATE = readFileSync('src/web/standalone/standalone.html', 'utf8');
const OUTPUTS: readonly Output[] = ['link', 'page', 'embed', 'image', 'video', 'data'];
const MARKS = { same: '=', partial: '~', 'not offered': '-' };

type Tab = TestApp & { readonly screens: AppScreens };

async function settle({ app, frames }: TestApp): Promise<void> {
  await app.links.settled();
  for (let idle = 0; idle < 2; idle = app.player.state() === 'paused' ? idle + 1 : 0) {
    await setImmediate();
    if (app.player.isPlaying() && !app.player.isWaiting()) app.player.pause();
    frames.advance(500, 500);
  }
}

async function open(hash: string): Promise<Tab> {
  const test = await createTestApp({ hash, reducedMotion: true });
  await settle(test);
  return { ...test, screens: new AppScreens(test.app, () => {}) };
}

function contentOf({ screens }: Tab) {
  const { picture = [], ...content } = screens.render();
  return { ...content, labels: picture.flatMap((item) => ('text' in item ? item.text : [])) };
}

async function repeat(tab: Tab, count: number, action: () => unknown): Promise<void> {
  for (let i = 0; i < count; i++) await Promise.all([action(), settle(tab)]);
}

const takeSteps = (count: number) => (tab: Tab) => repeat(tab, count, tab.app.lessons.next);

const stepWord = (count: number) => (tab: Tab) => {
  tab.app.playing.word.setState('plum');
  return repeat(tab, count, () => tab.screens.presenter.controls.forward());
};

async function selectRecord(tab: Tab): Promise<void> {
  await stepWord(5)(tab);
  tab.screens.presenter.controls.showRecordOrigin('log:A1', tab.app.player.view().groups[0]!.pgcl!);
  expect(tab.app.playing.recordSelection.current()).not.toBeNull();
}

async function failCheck(tab: Tab): Promise<void> {
  tab.app.player.executeAct({ op: 'slow', target: 'A1', on: true });
  await settle(tab);
  await takeSteps(1)(tab);
  expect(tab.app.questions.guide.step().caption?.id).toMatch(/^puzzle\.(broken|unsolved)$/);
}

/** `coverage` has one of `MARKS` for each of `OUTPUTS`. */
type Case = readonly [name: string, coverage: string, hash: string, use?: (tab: Tab) => unknown];

/** The type demands a case for each new kind of screen. */
const CASES: Readonly<Record<RunScreen['kind'], readonly Case[]>> = {
  first: [
    ['the first screen', '======', momentLink(3_600, ['C1'])],
    ['a stepped word', '======', '#q=home', stepWord(8)],
    ['an opened node', '======', momentLink(3_600, ['C1'], { open: 'B1' })],
    ['a selected record', '====~=', '#q=home', selectRecord],
    ['the list of questions', '~~----', '#q=course'],
  ],
  question: [
    ['a question', '====~=', '#q=page', takeSteps(2)],
    ['“Try to lose a write”', '====~=', '#q=lose', takeSteps(2)],
  ],
  chapter: [['a chapter', '====~=', '#ch=s04', takeSteps(1)]],
  puzzle: [['a puzzle after a failed Check', '====~=', '#ch=s15.two-slow-nodes', failCheck]],
  practice: [['practice', '====~=', '#q=practice-vdl&seed=7', ({ app }) => app.lessons.choose(1)]],
  log: [
    [
      'an edited log',
      '====--',
      '#q=log&example=two-groups&ask=vdl',
      ({ app }) => app.lessons.choose(1),
    ],
    ['the lesson on the VDL', '====--', '#q=vdl', takeSteps(3)],
  ],
  answers: [['the answers', '~~----', '#q=answers']],
  incidents: [['the list of incidents', '==----', '#q=incidents']],
  incident: [['an incident', '===~~=', '#q=read-only']],
  drill: [['the drill’s form', '~~----', '#q=drill']],
  workbench: [
    ['the Cluster view', '==~===', momentLink(3_600, ['A1'], { view: 'cluster', open: 'B1' })],
    ['another view', '==~=~=', momentLink(3_600, ['A1'], { view: 'log' })],
  ],
};

function savePage({ app }: Tab, subject: PageSubject): string {
  const page = captureSavedPage(app, subject)(TEMPLATE);
  assert(page.ok);
  return page.value;
}

async function openSavedPage(html: string): Promise<Tab> {
  const tab = await open('#q=1');
  const saved = readSavedPage(html, tab.address);
  assert(saved?.ok);
  tab.app.links.openRoute(saved.value.route);
  await settle(tab);
  return tab;
}

/** Returns what the small page shows, which reads only its scenario file. */
async function openSmallPage(html: string): Promise<Tab> {
  const file = parseScenarioFile(html);
  assert(file.ok);
  const { run, at, step = null, rateUs } = file.value;
  const ui = { rate: rateUs };
  return open(
    formatRoute({ kind: 'run', screen: SANDBOX_SCREEN, run, at, step, ui, play: false, title: '' }),
  );
}

/** Returns the steps of the default video, and the text of its frame of the moment on screen. */
async function recordVideo({ app }: Tab) {
  const offscreen = createOffscreenPlayer(app.player);
  const steps = await currentVideoSteps(app.links.currentRoute(), offscreen);
  const at = app.player.position();
  const spec: VideoSpec = {
    ...currentViewOptions(app),
    ...{ fromUs: at.timeUs, toUs: at.timeUs + 100, rateUs: app.player.rateUs(), steps },
    ...{ size: VIDEO_SIZES[0]!, theme: 'light', burnInCaptions: true, hasLink: true },
  };
  let texts: readonly string[] = [];
  const paint = ({ ground, actors, front }: Scene): void => {
    texts = [...ground, ...actors, ...front].flatMap((item) => ('text' in item ? item.text : []));
  };
  const createRenderer = () =>
    new VideoRenderer(offscreen, spec, { measure: estimateTextWidth, paint });
  const index = Math.max(
    0,
    steps.findIndex((step) => comparePositions(step.at, at) === 0),
  );
  await createRenderer().renderFrame(index * STEP_DURATION_S * FRAMES_PER_SECOND);
  return {
    texts,
    text: texts.join(' '),
    hash: offscreen.player.hash(),
    cues: () => createRenderer().cues(),
  };
}

const ALL_CASES = Object.values(CASES)
  .flat()
  .map(([name, coverage, hash, use]) => ({ name, coverage, hash, use }));

describe.each(ALL_CASES)('$name', ({ coverage, hash, use }) => {
  const isSame = (output: Output): boolean => coverage[OUTPUTS.indexOf(output)] === '=';
  let tab: Tab;
  let shown: ReturnType<typeof contentOf>;
  beforeAll(async () => {
    tab = await open(hash);
    await use?.(tab);
    shown = contentOf(tab);
  }, 120_000);

  it('offers these outputs', () => {
    const route = tab.app.links.currentRoute();
    expect(OUTPUTS.map((output) => MARKS[coverageOf(output, route).kind]).join('')).toBe(coverage);
  });

  it('is the same in a link', async () => {
    expect(contentOf(await open(fragmentOf(tab.app.links.currentLink())))).toEqual(shown);
  });

  it('is the same in a saved page', async () => {
    const openPage = needsWholeApp('screen', tab.app.links.currentRoute())
      ? openSavedPage
      : openSmallPage;
    expect(contentOf(await openPage(savePage(tab, 'screen')))).toEqual(shown);
  });

  it('is the same in a saved tour', async () => {
    const tour = {
      title: '</script>',
      moments: [{ link: captureMoment(tab.app).link, caption: 'Voilà <b>' }],
    };
    const reader = await openSavedPage(savePage(tab, { tour }));
    expect(contentOf(reader)).toEqual(shown);
    expect(reader.app.links.tours.state.getState()).toMatchObject({ tour, phase: 'arrived' });
  });

  if (coverage[OUTPUTS.indexOf('image')] !== '-')
    it('has its headline in the tour editor', async () => {
      const { signal } = new AbortController();
      const { headline } =
        shown.kind === 'workbench' ? tab.screens.presenter.screen().caption : shown;
      expect(await findMomentHeadline(captureMoment(tab.app).link, signal)).toBe(headline);
    });

  if (isSame('embed'))
    it('is the same in an embed', async () => {
      const { moment, run } = embedLinks(tab.app.links);
      const params = parseEmbedParams(`${fragmentOf((moment ?? run)!)}&embed=1`);
      const embed = parseEmbedLink(params, LESSON_HEIGHT_PX);
      assert(embed.ok);
      const { value } = embed;
      expect(
        contentOf(await open(value.kind === 'run' ? formatRoute(value.link) : value.fragment)),
      ).toEqual(shown);
    });

  if (isSame('image'))
    it('names a run under its picture only if it shows one', () => {
      const { title, facts } = currentExportCaption({
        ...tab.app,
        viewExports: new ViewExportRegistry(),
      });
      expect(`${title} ${facts}`.includes(tab.app.player.run().scenario.title)).toBe(
        isSame('data'),
      );
    });

  if (isSame('video'))
    it('is the same in a video', async () => {
      const { text, texts, hash: frameHash } = await recordVideo(tab);
      expect(frameHash).toBe(tab.app.player.hash());
      // An opened machine adds this heading.
      if (tab.app.store.getState().opened) expect(texts).toContain('on disk');
      if (shown.kind === 'first screen') expect(text).toContain(shown.headline);
    });
});

it('gives each step of a write its own caption in a video', async () => {
  const tab = await open('#q=home');
  await stepWord(1)(tab);
  const { cues } = await recordVideo(tab);
  const headlines = [contentOf(tab).headline];
  while (tab.screens.presenter.screen().steps?.action === 'step') {
    await stepWord(1)(tab);
    headlines.push(contentOf(tab).headline);
  }
  expect(headlines.length).toBeGreaterThan(3);
  expect((await cues()).map(({ text }) => text)).toEqual(headlines);
});

it('drops a selected record once the run moves on', async () => {
  const tab = await open('#q=home');
  await selectRecord(tab);
  await repeat(tab, 1, () => tab.app.director.move(-1));
  await stepWord(1)(tab);
  expect(tab.app.playing.recordSelection.linkUi()).toEqual({});
});

it('says that a picture and a video leave out a tour', async () => {
  const route = (await open('#q=1')).app.links.currentRoute();
  expect(
    OUTPUTS.filter((output) => coverageOf(output, route, ['tour']).kind === 'partial'),
  ).toEqual(['image', 'video']);
});

it('reads no run from a saved log, and refuses a damaged page', async () => {
  const tab = await open('#q=log');
  const html = savePage(tab, 'screen');
  expect(parseScenarioFile(html)).toMatchObject({ problem: expect.stringContaining('has no run') });
  for (const part of ['"link"', 'q=log', 'https://example.test'])
    expect(readSavedPage(html.replace(part, 'x'), tab.address)?.ok).toBe(false);
});
