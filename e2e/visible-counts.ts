import type { Page } from '@playwright/test';

/** Matches interactive controls. Glossary terms are excluded because they are part of the text. */
const CONTROL_SELECTOR =
  ':is(button, a[href], input, select, textarea, summary, [role=separator]):not([data-term])';

/** Counts the visible buttons, links, inputs and other controls. */
export const countVisibleControls = (page: Page): Promise<number> =>
  page
    .locator(CONTROL_SELECTOR)
    .evaluateAll(
      (all) =>
        all.filter((each) => each.checkVisibility() && each.getBoundingClientRect().top >= 0)
          .length,
    );

/** Counts the visible words in the DOM. For a select element, only the selected option counts. */
export const countVisibleWords = (page: Page): Promise<number> =>
  page.locator('body').evaluate((body) => {
    const texts = [...body.querySelectorAll('*')].flatMap((each) => {
      const { width, height, bottom } = each.getBoundingClientRect();
      const { color, clipPath } = getComputedStyle(each);
      // The picture's buttons have transparent labels, and some text is only for screen readers.
      const isUnseen = color === 'rgba(0, 0, 0, 0)' || clipPath === 'inset(50%)' || bottom <= 0;
      const isRendered = each.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      if (width <= 1 || height <= 1 || isUnseen || !isRendered) return [];
      if (each instanceof HTMLSelectElement) return each.selectedOptions[0]?.text ?? [];
      return [...each.childNodes].flatMap((node) => (node instanceof Text ? node.data : []));
    });
    return texts.join(' ').match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0;
  });

/**
 * Counts the words on the current view's canvases by forcing a redraw and intercepting `fillText`.
 */
export const countCanvasWords = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    const drawn = new Set<string>();
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
      if (this.canvas.closest('#stage')) drawn.add(`${x},${y},${text}`);
      fillText.call(this, text, x, y);
    };
    for (const canvas of document.querySelectorAll('#stage canvas'))
      canvas.dispatchEvent(new Event('contextrestored'));
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    CanvasRenderingContext2D.prototype.fillText = fillText;
    return [...drawn].join(' ').split(/\s+/).filter(Boolean).length;
  });
