import type { Page } from '@playwright/test';
import { expect, expectEventually } from '../fixtures.ts';
import { waitUntilSettled } from '../page-api.ts';

/**
 * The maximum number of controls and words that a question may show. Glossary terms do not count as
 * controls. An opened page's rows are among the picture's words. The budget is no reason to cut an
 * explanation.
 */
const QUESTION_BUDGET = { controls: 16, wordsAround: 70, wordsInPicture: 100 } as const;
/** The part on failover draws two databases, and a chart below them. */
const FAILOVER_WORDS_IN_PICTURE = 200;

export const questionCaption = (page: Page) => page.locator('#headline');
/** The bar's main button, which takes each step and then leads to the next lesson. */
export const actionButton = (page: Page) => page.locator('#main-button');
export const questionsButton = (page: Page) =>
  page.locator('#header').getByRole('button', { name: 'Contents', exact: true });
/** The header's text that says where the reader is. */
export const headerPlace = (page: Page) => page.locator('#header > p');

/** Counts the controls around the picture. The machines and records in it are the subject, and do not count. */
export const countControls = (page: Page): Promise<number> =>
  page
    .locator(
      ':is(button, input, select, a, summary):not([data-tone], [data-skip], [role=grid] *):visible',
    )
    .count();

/** Counts the words around the picture and in it, excluding node names and numbers. */
export const countWords = (page: Page): Promise<{ around: number; inPicture: number }> =>
  page.evaluate(() => {
    const items = window.redoscope!.displayList() as readonly { readonly text?: string }[];
    // biome-ignore lint/performance/useDomNodeTextContent: only visible text should be counted
    const textOf = (element: HTMLElement): string => element.innerText;
    const wordCount = (text: string): number => text.match(/\p{L}{2,}/gu)?.length ?? 0;
    // The label of a button over the picture is transparent until the button is hovered, and
    // only screen readers present the headers of a log's rows and an opened machine's contents.
    const unseen =
      'button[data-tone], [data-skip], :is([role=rowheader], [aria-live]).visually-hidden';
    const unseenLabels = [...document.querySelectorAll<HTMLElement>(unseen)].map(textOf);
    // `innerText` includes the simulation's announcement, which only screen readers present.
    const visibleText = textOf(document.body).replace(/^Simulation: .*$/m, '');
    return {
      around: wordCount(visibleText) - wordCount(unseenLabels.join(' ')),
      inPicture: wordCount(items.flatMap(({ text }) => text ?? []).join(' ')),
    };
  });

export async function expectWithinQuestionBudget(page: Page, step?: string): Promise<void> {
  const { around, inPicture } = await countWords(page);
  expect.soft(await countControls(page), step).toBeLessThanOrEqual(QUESTION_BUDGET.controls);
  expect.soft(around, step).toBeLessThanOrEqual(QUESTION_BUDGET.wordsAround);
  const isFailover = (await questionCaption(page).getAttribute('data-caption'))?.startsWith(
    'faster.',
  );
  const maxWords = isFailover ? FAILOVER_WORDS_IN_PICTURE : QUESTION_BUDGET.wordsInPicture;
  expect.soft(inPicture, step).toBeLessThanOrEqual(maxWords);
}

/** The maximum number of steps needed to answer a question. */
const MAX_STEPS = 20;

/** What a lesson shows between two presses of its main button. */
export interface Step {
  readonly captionId: string | undefined;
  /** The caption's text and the simulated time, at least one of which changes with every step. */
  readonly text: string;
  /** The glossary keys of the caption's visible terms. */
  readonly terms: readonly (string | undefined)[];
  readonly isAnswered: boolean;
}

/** Runs in the page. Returns null while the step is still loading or playing. */
function readStep(): Step | null {
  const headline = document.querySelector<HTMLElement>('#headline');
  if (!headline?.checkVisibility() || headline.hasAttribute('aria-busy')) return null;
  const terms = [...headline.parentElement!.querySelectorAll<HTMLElement>('[data-term]')];
  return {
    captionId: headline.dataset['caption'],
    text: `${headline.closest('section')?.textContent} ${window.redoscope!.time()}`,
    terms: terms
      .filter((term) => term.checkVisibility({ visibilityProperty: true }))
      .map(({ dataset }) => dataset['term']),
    isAnswered: document.querySelector('#main-button[data-answered=true]') !== null,
  };
}

/** Waits until playback has paused at a step other than `previous`, and reads it all at once. */
export async function waitForStep(page: Page, previous?: Step): Promise<Step> {
  let step: Step | null = null;
  const hasArrived = async (): Promise<boolean> => {
    // Two equal readings around the wait show that the step was not about to change.
    const before = await page.evaluate(readStep);
    await waitUntilSettled(page);
    step = await page.evaluate(readStep);
    return step !== null && step.text === before?.text && step.text !== previous?.text;
  };
  await page.evaluate(() => window.redoscope!.ready);
  await expectEventually.poll(hasArrived, { intervals: [0] }).toBe(true);
  return step!;
}

/** Calls `press` at each step until the question is answered. Returns the last step. */
export async function answerQuestion(
  page: Page,
  press = (_step: Step) => actionButton(page).click(),
): Promise<Step> {
  let step = await waitForStep(page);
  for (let index = 0; !step.isAnswered; index++) {
    if (index === MAX_STEPS) throw new Error(`not answered: ${step.text}`);
    await press(step);
    // One press too many would leave the question.
    step = await waitForStep(page, step);
  }
  return step;
}
