import type { Page } from '@playwright/test';

/** The most that one question may show. Glossary terms are not counted as controls. */
export const QUESTION_BUDGET = { controls: 14, words: 70 } as const;

export const questionCaption = (page: Page) => page.locator('#says');
export const actionButton = (page: Page) => page.locator('[data-is=deed]');
export const nextButton = (page: Page) => page.locator('#playback button').last();

export const countControls = (page: Page): Promise<number> =>
  page.locator(':is(button, input, select, a, summary):visible').count();

/** Words on the page and in the picture. Node names and numbers are not words. */
export const countWords = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const items = window.redoscope!.displayList() as readonly { readonly text?: string }[];
    // biome-ignore lint/performance/useDomNodeTextContent: only what can be seen counts
    const texts = [document.body.innerText, ...items.flatMap(({ text }) => text ?? [])];
    return texts.join(' ').match(/\p{L}{2,}/gu)?.length ?? 0;
  });
