/**
 * Prints the screen itself. For the duration of a print, the page takes the size of a sheet of paper
 * (see `print.css`) and the light theme. The browser prints without running resize observers or
 * animation frames, so everything that depends on a size or the theme is updated from here.
 */

/** Fits on Letter and on A4. */
const [SHEET_WIDTH_PX, SHEET_HEIGHT_PX] = [716, 960];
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
function hiddenSize(): { readonly widthPx: number; readonly heightPx: number } {
  let [widthPx, heightPx] = [0, 0];
  for (const each of document.querySelectorAll(':has(> main), main, main *, #course *')) {
    const { overflowX, overflowY } = getComputedStyle(each);
    if (overflowX === 'auto') widthPx = Math.max(widthPx, each.scrollWidth - each.clientWidth);
    if (overflowY === 'auto') heightPx = Math.max(heightPx, each.scrollHeight - each.clientHeight);
  }
  return { widthPx, heightPx };
}

function resizeSheet(widthPx: number, heightPx: number): void {
  const toFitHeight = SHEET_HEIGHT_PX / heightPx;
  const zoom = Math.min(SHEET_WIDTH_PX / widthPx, toFitHeight < MIN_ZOOM ? 1 : toFitHeight);
  root.style.setProperty('--sheet-width', `${SHEET_WIDTH_PX / zoom}px`);
  root.style.setProperty('--sheet-height', `${heightPx}px`);
  root.style.setProperty('--sheet-zoom', `${zoom}`);
  relayout();
}

function fitSheet(): void {
  resizeSheet(SHEET_WIDTH_PX, SHEET_HEIGHT_PX);
  const { widthPx, heightPx } = hiddenSize();
  resizeSheet(SHEET_WIDTH_PX + widthPx, SHEET_HEIGHT_PX + heightPx);
}

addEventListener('beforeprint', () => {
  // A screen with `data-own-print` has its own print layout. Testing that with `:has()` on the body
  // would slow down every change to the page.
  const hasOwnLayout =
    document.querySelector('[data-own-print]') && !document.querySelector('#course');
  root.dataset['printing'] = hasOwnLayout ? 'own' : 'sheet';
  fitSheet();
});
// Media queries change to the paper's size only after `beforeprint`.
matchMedia('print').addEventListener('change', () => isPrinting() && fitSheet());
addEventListener('afterprint', () => {
  root.removeAttribute('data-printing');
  relayout();
});
