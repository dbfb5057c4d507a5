/**
 * Prints the screen itself. For the duration of a print, the page takes the size of a sheet of paper
 * (see `print.css`) and the light theme. The browser prints without running resize observers or
 * animation frames, so everything that depends on a size or the theme is updated from here.
 */

/** Fits on Letter and on A4. */
const SHEET_HEIGHT_PX = 960;
/** A taller screen shrinks to one sheet down to this scale, and otherwise takes several. */
const MIN_ZOOM = 0.7;
/** One update can resize other elements, as when a caption wraps and its picture shrinks. */
const LAYOUT_PASSES = 3;

const root = document.documentElement;
const changes = new EventTarget();
let flush = (update: () => void): void => update();

export const isPrinting = (): boolean => root.hasAttribute('data-printing');

/** Calls `onChange` before and after a print, until `signal` is aborted. */
export const watchPrinting = (onChange: () => void, signal?: AbortSignal): void =>
  changes.addEventListener('change', onChange, signal && { signal });

/** Lets React render the listeners' changes before the browser prints. */
export function flushPrintUpdatesWith(flushSync: typeof flush): void {
  flush = flushSync;
}

function relayout(): void {
  for (let pass = 0; pass < LAYOUT_PASSES; pass++)
    flush(() => changes.dispatchEvent(new Event('change')));
}

/** Returns how much of the screen's main content could be reached only by scrolling. */
function hiddenHeightPx(): number {
  const scrollers = [...document.querySelectorAll(':has(> main), main, main *, #course *')].filter(
    (each) => each.scrollHeight > each.clientHeight && getComputedStyle(each).overflowY === 'auto',
  );
  return Math.max(0, ...scrollers.map((each) => each.scrollHeight - each.clientHeight));
}

function resizeSheet(heightPx: number): void {
  const zoom = SHEET_HEIGHT_PX / heightPx;
  root.style.setProperty('--sheet-height', `${heightPx}px`);
  root.style.setProperty('--sheet-zoom', `${zoom < MIN_ZOOM ? 1 : zoom}`);
  relayout();
}

function fitSheet(): void {
  resizeSheet(SHEET_HEIGHT_PX);
  resizeSheet(SHEET_HEIGHT_PX + hiddenHeightPx());
}

addEventListener('beforeprint', () => {
  root.toggleAttribute('data-printing', true);
  fitSheet();
});
// Media queries change to the paper's size only after `beforeprint`.
matchMedia('print').addEventListener('change', () => isPrinting() && fitSheet());
addEventListener('afterprint', () => {
  root.removeAttribute('data-printing');
  relayout();
});
