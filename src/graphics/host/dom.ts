import { LENS_PATH } from '../scene/drawing/icons.ts';

/** Outline icons on a 24 × 24 grid, matching the workbench's icons. */
export const ICON_PATHS = {
  magnifier: `${LENS_PATH}M11 8v6`,
  dots: [3, 11, 19].map((x) => `M${x} 12a1 1 0 1 0 2 0a1 1 0 1 0-2 0`).join(''),
  share:
    'M18 8a3 3 0 1 0 0-6a3 3 0 0 0 0 6M6 15a3 3 0 1 0 0-6a3 3 0 0 0 0 6M18 22a3 3 0 1 0 0-6a3 3 0 0 0 0 6M8.6 13.5l6.8 4M15.4 6.5l-6.8 4',
  tools:
    'M5 4h14a2 2 0 0 1 2 2v12a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2M9 4v16M15 4v16M15 12h6',
  list: 'M4 6h16M4 12h16M4 18h10',
  play: 'M8 5v14l11-7z',
  pause: 'M7 6h3.5v12H7zM13.5 6H17v12h-3.5z',
  replay: 'M4 12a8 8 0 1 0 2.6-5.9L4 8.5M4 4v4.5h4.5',
  next: 'M9 5l7 7-7 7',
  back: 'M15 5l-7 7 7 7',
  power: 'M12 3v9M6.3 6.8a8 8 0 1 0 11.4 0',
  close: 'M6 6l12 12M18 6L6 18',
  done: 'M4 12.5l5.5 5.5L20 7',
  external: 'M9 5H5v14h14v-4M13 4h7v7M20 4l-9 9',
} as const;

export type DomIconName = keyof typeof ICON_PATHS;

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

export function createIcon(name: DomIconName): SVGSVGElement {
  const icon = document.createElementNS(SVG_NAMESPACE, 'svg');
  const path = document.createElementNS(SVG_NAMESPACE, 'path');
  icon.setAttribute('viewBox', '0 0 24 24');
  icon.setAttribute('aria-hidden', 'true');
  icon.classList.add('icon');
  path.setAttribute('d', ICON_PATHS[name]);
  icon.append(path);
  return icon;
}

type Content = Node | string;

/**
 * Creates an element with a class and children. Strings become text nodes and are never parsed as
 * HTML. `code` and `bdi`, which holds a name or a value, are excluded from page translation.
 */
export function createElement<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className: string | undefined,
  ...content: readonly Content[]
): HTMLElementTagNameMap[K] {
  const node = document.createElement(tag);
  if (className) node.className = className;
  if (tag === 'code' || tag === 'bdi') node.translate = false;
  node.append(...content);
  return node;
}

const renderedTexts = new WeakMap<Element, string>();

/**
 * Returns the text that `setText` last gave an element. The element's own text may be a translation.
 */
export const getText = (element: Element): string => renderedTexts.get(element) ?? '';

/** Unchanged text is not written again, because that would discard its translation. */
export function setText(element: Element, text: string): void {
  if (getText(element) === text) return;
  renderedTexts.set(element, text);
  element.replaceChildren(text);
}

/**
 * Like `setText`, for text that keeps changing during playback. It edits an untranslated text node in
 * place, because a new node makes the browser match the `:has()` rules of every ancestor again. Do not
 * use it in a live region, where a screen reader may announce only the edited characters.
 */
export function setTickingText(element: Element, text: string): void {
  const [node, before] = [element.firstChild, getText(element)];
  if (text !== before && node instanceof Text && node.data === before) {
    node.data = text;
    renderedTexts.set(element, text);
  } else setText(element, text);
}

export function createButton(
  className: string | undefined,
  onClick: (event: MouseEvent) => void,
  ...content: readonly Content[]
): HTMLButtonElement {
  const node = createElement('button', className, ...content);
  node.type = 'button';
  node.addEventListener('click', onClick);
  return node;
}
