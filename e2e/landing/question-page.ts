import type { Page } from '@playwright/test';
import { expect } from '../fixtures.ts';
import { waitUntilSettled } from '../page-api.ts';

/**
 * The maximum number of controls and words that a question may show. Glossary terms do not count as
 * controls. About 80 words is the aim, but not a reason to cut an explanation.
 */
export const QUESTION_BUDGET = { controls: 16, words: 85 } as const;

export const questionCaption = (page: Page) => page.locator('#headline');
export const actionButton = (page: Page) => page.locator('[data-is=action]');
export const nextButton = (page: Page) => page.locator('#playback button').last();

/** Counts the controls around the picture. The machines in it are the subject, and do not count. */
export const countControls = (page: Page): Promise<number> =>
  page.locator(':is(button, input, select, a, summary):not([data-tone]):visible').count();

/** Counts the words on the page and in the picture, excluding node names and numbers. */
export const countWords = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const items = window.redoscope!.displayList() as readonly { readonly text?: string }[];
    // biome-ignore lint/performance/useDomNodeTextContent: only visible text should be counted
    const textOf = (element: HTMLElement): string => element.innerText;
    const wordCount = (text: string): number => text.match(/\p{L}{2,}/gu)?.length ?? 0;
    // The label of a button over the picture is transparent until the button is hovered.
    const hoverLabels = [...document.querySelectorAll<HTMLElement>('button[data-tone]')].map(
      textOf,
    );
    // `innerText` includes the simulation's announcement, which only screen readers present.
    const visibleText = textOf(document.body).replace(/^Simulation: .*$/m, '');
    const texts = [visibleText, ...items.flatMap(({ text }) => text ?? [])];
    return wordCount(texts.join(' ')) - wordCount(hoverLabels.join(' '));
  });

/** The maximum number of steps needed to answer a question. */
const MAX_STEPS = 16;

/** Calls `press` to take each step until the question is answered. */
export async function answerQuestion(
  page: Page,
  press = () => actionButton(page).click(),
): Promise<void> {
  for (let i = 0; i < MAX_STEPS; i++) {
    await expect(questionCaption(page)).toBeVisible();
    await waitUntilSettled(page);
    await expect(questionCaption(page)).not.toHaveAttribute('aria-busy');
    if ((await nextButton(page).getAttribute('data-answered')) === 'true') return;
    await press();
  }
  throw new Error(`not answered: ${await questionCaption(page).textContent()}`);
}
