/**
 * Adds the browser APIs that the app uses and jsdom lacks. Every element has the same size, and a
 * canvas discards what is painted, so a picture has its buttons and its display list but no pixels.
 */
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { matchMedia } from './media.testkit.ts';

const ELEMENT_SIZE = { width: 1040, height: 680 };

const ignore = (): void => {};

function createCanvasContext(canvas: object): object {
  const context = {
    canvas,
    font: '',
    measureText: (text: string) => ({ width: estimateTextWidth(text, context.font) }),
    getTransform: () => ({ a: 1, b: 0, c: 0, d: 1, e: 0, f: 0 }),
    createLinearGradient: () => ({ addColorStop: ignore }),
    createRadialGradient: () => ({ addColorStop: ignore }),
  };
  return new Proxy(context, { get: (target, key) => Reflect.get(target, key) ?? ignore });
}

class FakeOffscreenCanvas extends EventTarget {
  constructor(width: number, height: number) {
    super();
    Object.assign(this, { width, height });
  }
  getContext = (): object => createCanvasContext(this);
}

/** Reports each element's size once, in the next frame. */
class FakeResizeObserver {
  readonly #targets = new Set<Element>();
  readonly #onResize: (entries: readonly object[]) => void;

  constructor(onResize: (entries: readonly object[]) => void) {
    this.#onResize = onResize;
  }
  observe(target: Element): void {
    this.#targets.add(target);
    requestAnimationFrame(() => {
      if (this.#targets.has(target)) this.#onResize([{ target, contentRect: ELEMENT_SIZE }]);
    });
  }
  unobserve = (target: Element): void => void this.#targets.delete(target);
  disconnect = (): void => this.#targets.clear();
}

const INLINE_TAGS = new Set('a abbr b code em i kbd label mark small span strong time'.split(' '));

function defaultDisplayOf(element: Element): string {
  const { localName, parentElement: parent } = element;
  const isCollapsed =
    parent instanceof HTMLDetailsElement && !parent.open && localName !== 'summary';
  if (isCollapsed || element.hasAttribute('hidden')) return 'none';
  return INLINE_TAGS.has(localName) ? 'inline' : 'block';
}

/**
 * jsdom's version matches an element against every rule of its default style sheet, which dominates
 * the cost of `getByRole`. The app's style sheets are not loaded, so only inline styles matter.
 */
function getComputedStyle(element: HTMLElement): object {
  const getPropertyValue = (name: string): string =>
    element.style.getPropertyValue(name) || (name === 'display' ? defaultDisplayOf(element) : '');
  return new Proxy(
    { getPropertyValue },
    { get: (style, name) => Reflect.get(style, name) ?? getPropertyValue(String(name)) },
  );
}

Object.assign(globalThis, {
  matchMedia,
  getComputedStyle,
  ResizeObserver: FakeResizeObserver,
  OffscreenCanvas: FakeOffscreenCanvas,
  Path2D: class {},
  DOMMatrix: class {},
  scrollTo: ignore,
});
Object.assign(document, { fonts: Object.assign(new EventTarget(), { ready: Promise.resolve() }) });
Object.defineProperties(Element.prototype, {
  clientWidth: { value: ELEMENT_SIZE.width },
  clientHeight: { value: ELEMENT_SIZE.height },
});
Object.assign(Element.prototype, {
  animate: () => ({ cancel: ignore }),
  scrollIntoView: ignore,
  scrollTo: ignore,
  showPopover(this: HTMLElement) {
    this.removeAttribute('popover');
  },
  setPointerCapture: ignore,
  releasePointerCapture: ignore,
  hasPointerCapture: () => false,
});
Object.assign(HTMLCanvasElement.prototype, {
  getContext(this: HTMLCanvasElement) {
    return createCanvasContext(this);
  },
});
const { select } = HTMLInputElement.prototype;
Object.assign(HTMLInputElement.prototype, {
  select(this: HTMLInputElement) {
    this.focus();
    select.call(this);
  },
});

// React's development build would record every element and render for the browser's profiler.
Object.assign(console, { createTask: undefined, timeStamp: undefined });

// The shell looks for these elements of index.html when it loads.
document.body.innerHTML = '<div id="root"><div class="poster"></div></div>';
