import type { Locator } from '@playwright/test';
import { adjacentLesson } from '../../src/lessons/course/order.ts';
import type { LessonName } from '../../src/lessons/questions/names.ts';
import { questionScreenTitle } from '../../src/lessons/questions/question-text.ts';
import type { CaptionTerm } from '../../src/text/terms.ts';
import { expect, FIRST_VISIT, test } from '../fixtures.ts';
import { waitUntilSettled } from '../page-api.ts';
import {
  actionButton,
  answerQuestion,
  expectWithinQuestionBudget,
  headerPlace,
  questionCaption,
  questionsButton,
} from './question-page.ts';

test.use(FIRST_VISIT);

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
  'failures before reads and recovery stop': 'zone.plus-one',
  'what a write sends': 'write.traffic',
  'how a page is reconstructed': 'page.reconstructed',
  'what a replica does': 'reader.prompt',
  'what a writer crash costs': 'writer.promoted',
  'how a group is repaired': 'repair.copied',
  'how a volume grows': 'growth.size',
  'why it beats mirrored MySQL': 'mysql.result',
};

/** Ends the test if a question never reaches its answer. */
const MAX_CLICKS = 150;
const MAX_NEW_TERMS = 3;

test('by keyboard, the questions teach all 16 terms and the nine exam answers within its budgets', async ({
  page,
}) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const seenTerms = new Set<string>();
  const captions: string[] = [];
  const ids: (string | null)[] = [];
  let clicks = 0;

  /**
   * Waits for playback to stop, records the caption, and returns the key terms that appear for the
   * first time.
   */
  const read = async (): Promise<readonly string[]> => {
    await waitUntilSettled(page);
    await expect(questionCaption(page)).not.toHaveAttribute('aria-busy');
    const caption = questionCaption(page).locator('..');
    captions.push((await caption.locator('> *').allTextContents()).join(' '));
    ids.push(await questionCaption(page).getAttribute('data-caption'));
    const marked = await caption
      .locator('[data-term]:visible')
      .evaluateAll((all) => all.map((term) => term.getAttribute('data-term')));
    const newTerms = KEY_TERMS.filter((term) => marked.includes(term) && !seenTerms.has(term));
    for (const term of newTerms) seenTerms.add(term);
    return newTerms;
  };
  const click = async (control: Locator): Promise<void> => {
    if (++clicks > MAX_CLICKS) throw new Error(`too many clicks: ${captions.join('\n')}`);
    await control.press('Enter');
  };
  const readStep = async (): Promise<void> => {
    expect.soft((await read()).length, captions.at(-1)).toBeLessThanOrEqual(MAX_NEW_TERMS);
  };
  const readQuestion = async (): Promise<void> => {
    await readStep();
    await expectWithinQuestionBudget(page, captions.at(-1));
  };
  const finishLesson = async (): Promise<void> => {
    await answerQuestion(page, async () => {
      await readQuestion();
      await click(actionButton(page));
    });
    await readQuestion();
  };
  const buttonNamed = (name: string): Locator => page.getByRole('button', { name, exact: true });

  await page.goto('/');
  await read();
  for (const name of ['Step through a write', ...Array<string>(4).fill('Next step')]) {
    await click(buttonNamed(name));
    await expect(page.locator('#playback [aria-current=step]')).toBeVisible();
    await readStep();
  }

  for (const node of ['A1', 'B1', 'C1']) {
    await click(buttonNamed(`Kill ${node}`));
    await readStep();
  }
  await click(questionsButton(page));
  await click(page.getByRole('link', { name: /^Start/ }));
  for (let name: LessonName = 'write'; name !== 'own'; name = adjacentLesson(name, 1)!) {
    await expect(headerPlace(page)).toContainText(questionScreenTitle(name));
    if (name !== 'answers') await finishLesson();
    await click(actionButton(page));
  }

  expect([...seenTerms].toSorted()).toEqual(KEY_TERMS.toSorted());
  for (const [question, answer] of Object.entries(EXAM_ANSWERS))
    expect.soft(ids, question).toContain(answer);
  test.info().annotations.push({ type: 'clicks', description: String(clicks) });
});
