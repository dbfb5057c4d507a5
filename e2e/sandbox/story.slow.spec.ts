/** Walks the course once per size, and checks captions, layout and accessibility on the way. */

import type { Page } from '@playwright/test';
import { questionScreenTitle } from '../../src/lessons/course/question-text.ts';
import { isStoryPart } from '../../src/lessons/course/story-place.ts';
import type { LessonName } from '../../src/lessons/names.ts';
import { OPTIONAL_QUESTIONS } from '../../src/lessons/questions/table.ts';
import { STORY } from '../../src/lessons/story/order.ts';
import type { CaptionTerm } from '../../src/text/terms.ts';
import {
  expect,
  expectAccessible,
  expectAccessibleInBothThemes,
  FAST_PLAYBACK,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { PHONE } from '../viewport-sizes.ts';
import {
  actionButton,
  answerQuestion,
  expectWithinQuestionBudget,
  headerPlace,
  questionsButton,
  type Step,
  waitForStep,
} from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK, ...REDUCED_MOTION });

/** The 16 key terms of the Aurora papers, by glossary key. */
const KEY_TERMS: readonly CaptionTerm[] = [
  ...([
    'redo record',
    'write quorum',
    'read quorum',
    'AZ',
    'node',
    'segment',
    'PG',
    'LSN',
  ] as const),
  ...(['acknowledgement', 'VDL', 'VCL', 'SCL', 'gossip', 'epoch', 'failover', 'replica'] as const),
];

/**
 * The questions that a student must be able to answer afterward, each with the caption that answers
 * it.
 */
const EXAM_ANSWERS = {
  'failures before writes stop': 'quorum.writes-stop',
  'failures before reads and recovery stop': 'failures.overlap',
  'what a write sends': 'only-log.traffic',
  'how a page is reconstructed': 'page.reconstructed',
  'what a replica does': 'reader.prompt',
  'what a writer crash costs': 'writer.promoted',
  'how a group is repaired': 'repair.done',
  'how a volume grows': 'volume.grown',
  'why it beats mirrored MySQL': 'mysql.result',
};

const MAX_NEW_TERMS = 3;

/** The other kinds of screen that have a bar, with what their header says. */
const SCREENS = {
  '#ch=s05': 'Go deeper',
  '#ch=s15.stop-commits': 'Stop all commits',
  '#q=lose': 'Try to lose',
  '#q=vdl': 'The papers’ terms',
  '#q=practice-vdl': 'Find the VDL',
  '#q=log': 'Your own log',
  '#q=read-only': 'Read-only after failover',
};

type Box = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

const readButtonBox = (page: Page): Promise<Box> =>
  page.evaluate(() => document.querySelector('#main-button')?.getBoundingClientRect().toJSON());

const expectButtonAt = (page: Page, box: Box, message?: string): Promise<void> =>
  expect.poll(() => readButtonBox(page), message).toEqual(box);

async function expectSameFrameOnOtherScreens(page: Page, box: Box): Promise<void> {
  for (const [fragment, place] of Object.entries(SCREENS)) {
    await page.goto(`/${fragment}`);
    await expect(headerPlace(page)).toContainText(place);
    await expect(questionsButton(page)).toBeInViewport({ ratio: 1 });
    await expectButtonAt(page, box, fragment);
  }
}

test('by keyboard, the questions teach all 16 terms and the nine exam answers, accessibly and within their budgets', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 1_536, height: 695 });
  await openPage(page);
  const steps = [await waitForStep(page)];
  const seenTerms = () =>
    KEY_TERMS.filter((term) => steps.some(({ terms }) => terms.includes(term)));
  const record = (step: Step): void => {
    const before = seenTerms().length;
    steps.push(step);
    expect.soft(seenTerms().length - before, step.text).toBeLessThanOrEqual(MAX_NEW_TERMS);
  };
  while ((await actionButton(page).textContent()) !== 'Next part') {
    await page.keyboard.press('PageDown');
    record(await waitForStep(page, steps.at(-1)));
  }
  const box = await readButtonBox(page);
  await actionButton(page).press('Enter');
  await expect(headerPlace(page)).toContainText('Part 2 of 7');
  await page.keyboard.press('PageUp');
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', steps.at(-1)!.captionId!);
  await actionButton(page).press('Enter');
  await expect(actionButton(page)).toBeFocused();

  const check = async (step: Step): Promise<void> => {
    record(step);
    await expectWithinQuestionBudget(page, step.text);
    await expectButtonAt(page, box, step.text);
  };
  const pressMain = () => actionButton(page).press('Enter');
  const read = async (name: LessonName): Promise<void> => {
    await expect(headerPlace(page)).toContainText(questionScreenTitle(name));
    await waitForStep(page);
    await expect(page.getByRole('img')).not.toHaveAccessibleName('');
    await expectAccessibleInBothThemes(page);
    // The phone takes the story with reduced motion.
    if (isStoryPart(name)) await page.emulateMedia({ reducedMotion: 'no-preference' });
    await check(await answerQuestion(page, (step) => check(step).then(pressMain)));
  };
  for (const { name } of STORY.slice(1)) await read(name).then(pressMain);
  await expect(page.getByText('You have finished the story.')).toBeVisible();
  await pressMain();
  await expect(page.locator('#headline')).toHaveAttribute('data-caption', 'page.applying');
  for (const name of [...OPTIONAL_QUESTIONS.map((row) => row.name), 'vdl' as const]) {
    await page.goto(`/#q=${name}`);
    await read(name);
  }

  expect(seenTerms()).toEqual(KEY_TERMS);
  const captionIds = steps.map(({ captionId }) => captionId);
  for (const [question, answer] of Object.entries(EXAM_ANSWERS))
    expect.soft(captionIds, question).toContain(answer);
  await expectSameFrameOnOtherScreens(page, box);
});

/** Runs in the page. Presses the main button, and again if its step is then being animated. */
async function pressImpatiently() {
  const read = () => {
    const { textContent, ariaBusy } = document.querySelector('#headline')!;
    return `${textContent} ${ariaBusy}`;
  };
  const isMoving = () => /playing|stepping/.test(Object(window.redoscope!.state()).state);
  const press = () => document.querySelector<HTMLElement>('#main-button')!.click();
  // A part's opening plays under its own caption and button, so a press there takes its first step.
  const opensPart = document.querySelector('#main-button')!.textContent === 'Next part';
  const before = read();
  press();
  await new Promise(requestAnimationFrame);
  const hasResponded = read() !== before;
  while (read().endsWith('true') && !isMoving()) await new Promise(requestAnimationFrame);
  const wasMoving = !opensPart && isMoving();
  if (wasMoving) press();
  return { hasResponded, wasMoving, frames: window.redoscope!.frameStats().frames };
}

test.describe('with motion', () => {
  test.use({ reducedMotion: 'no-preference', playbackSpeedup: 1 });

  test('each press within a part shows a response in the next frame, and another finishes its animation', async ({
    page,
  }) => {
    await openPage(page, '#q=your-write');
    await page.evaluate(() => window.redoscope!.pause());
    let step = await waitForStep(page);
    let [pressCount, finishedCount] = [0, 0];
    for (let label = ''; label !== 'Finish'; pressCount++) {
      const { hasResponded, wasMoving, frames } = await page.evaluate(pressImpatiently);
      step = await waitForStep(page, step);
      // The next part's code may have to load first.
      if (label !== 'Next part') expect.soft(hasResponded, step.text).toBe(true);
      if (wasMoving) {
        finishedCount++;
        const played = (await page.evaluate(() => window.redoscope!.frameStats().frames)) - frames;
        expect.soft(played, step.text).toBe(0);
      }
      label = (await actionButton(page).textContent())!;
    }
    // No step was skipped.
    expect(pressCount).toBe(43);
    expect(finishedCount).toBeGreaterThan(15);
  });
});

for (const part of ['your-write', 'sooner'])
  test(`after ${part}, “Next part” dims the headline while its code loads`, async ({ page }) => {
    // With Save-Data, nothing is loaded ahead.
    await page.addInitScript(() =>
      Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
    );
    await openPage(page, `#q=${part}`);
    let step = await waitForStep(page);
    while ((await actionButton(page).textContent()) !== 'Next part') {
      await page.keyboard.press('PageDown');
      step = await waitForStep(page, step);
    }
    const headline = page.locator('#headline');
    const color = await headline.evaluate((node) => getComputedStyle(node).color);
    let release = () => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    await page.route('**/assets/*.js', (route) => released.then(() => route.fallback()));
    await actionButton(page).click();
    await expect(headline).not.toHaveCSS('color', color);
    release();
    await waitForStep(page, step);
    await expect(headline).toHaveCSS('color', color);
  });

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  test('taps on one button finish the story, and it stays in place on every screen', async ({
    page,
  }) => {
    test.slow();
    await openPage(page);
    await actionButton(page).tap({ position: { x: 10, y: 10 } });
    await expect(headerPlace(page)).toHaveText('Part 1 of 7 Your write');
    const box = await readButtonBox(page);
    let tapCount = 0;
    const tap = async (): Promise<void> => {
      await expectButtonAt(page, box);
      // Taps alternate between the button's ends, so that two quick ones are not a double tap.
      const x = box.x + (tapCount++ % 2 === 0 ? box.width - 10 : 10);
      await page.touchscreen.tap(x, box.y + box.height / 2);
    };
    let step = await waitForStep(page);
    while ((await actionButton(page).textContent()) !== 'Next part') {
      await tap();
      step = await waitForStep(page, step);
    }
    for (const [index, { question }] of STORY.slice(1).entries()) {
      await tap();
      await expect(headerPlace(page)).toHaveText(`Part ${index + 2} of 7 ${question}`);
      await answerQuestion(page, tap);
      await expect(page.locator('#playback li').last()).toHaveAttribute('aria-current', 'step');
      await expectAccessible(page);
    }
    await tap();
    await expect(page.getByText('You have finished the story.')).toBeVisible();
    await expectSameFrameOnOtherScreens(page, box);
  });
});

test('a shared step names Aurora, and leads to the start', async ({ page }) => {
  const start = page.getByRole('button', { name: /Amazon Aurora.*from the start/ });
  await openPage(page, '#q=failures');
  await start.click();
  await page.getByRole('button', { name: 'Step through a write' }).click();
  await expect(headerPlace(page)).toContainText('Part 1 of 7');
  await expect(start).toBeHidden();
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(link);
  await start.click();
  await expect(actionButton(page)).toHaveText('Step through a write');
});
