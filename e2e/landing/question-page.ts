import type { Page } from '@playwright/test';

/**
 * The maximum number of controls and words that a question may show. Glossary terms do not count as
 * controls.
 */
export const QUESTION_BUDGET = { controls: 14, words: 75 } as const;

export const questionCaption = (page: Page) => page.locator('#headline');
export const actionButton = (page: Page) => page.locator('[data-is=action]');
export const nextButton = (page: Page) => page.locator('#playback button').last();

export const countControls = (page: Page): Promise<number> =>
  page.locator(':is(button, input, select, a, summary):visible').count();

/** Counts the words on the page and in the picture, excluding node names and numbers. */
export const countWords = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const items = window.redoscope!.displayList() as readonly { readonly text?: string }[];
    // biome-ignore lint/performance/useDomNodeTextContent: only visible text should be counted
    const pageText = document.body.innerText;
    // `innerText` includes the simulation's announcement, which only screen readers present.
    const visibleText = pageText.replace(/^Simulation: .*$/m, '');
    const texts = [visibleText, ...items.flatMap(({ text }) => text ?? [])];
    return texts.join(' ').match(/\p{L}{2,}/gu)?.length ?? 0;
  });
