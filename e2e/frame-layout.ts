import type { Page } from '@playwright/test';

export const cell = (page: Page, name: string) => page.locator(`[data-frame=${name}]`);

/** Runs in the page. Lists the cells that overlap, and the controls that are covered or cut off. */
export function findLayoutProblems(insetPx: number): readonly string[] {
  const all = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter((each) => each.checkVisibility());
  // On a page that scrolls, the content passes behind the bar.
  const cells = all('[data-frame]').filter((each) => getComputedStyle(each).position !== 'sticky');
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 1;
  const overlaps = cells.flatMap((a, k) =>
    cells
      .slice(0, k)
      .filter((b) => overlap(a.getBoundingClientRect(), b.getBoundingClientRect()))
      .map((b) => `${a.dataset['frame']} overlaps ${b.dataset['frame']}`),
  );
  const controls =
    ':is([data-frame]:not([data-frame=picture]), #panel) :is(a, button, input, select, summary, textarea)';
  const unreachable = all(`${controls}:not([data-skip])`).filter((control) => {
    control.scrollIntoView({ block: 'center' });
    const { left, right, top, bottom } = control.getBoundingClientRect();
    const hit = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    return !control.contains(hit) || left < insetPx || right > innerWidth - insetPx;
  });
  const names = unreachable.map((each) => each.ariaLabel ?? each.textContent);
  return [...overlaps, ...names.map((name) => `“${name}” cannot be reached`)];
}
