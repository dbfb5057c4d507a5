/** The small elements that the import form and the report share. */
import { browserUrl } from '../../app/url/browser-url.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { COPY_ICON_PATH } from '../incidents/code-panel.ts';
import { buttonClass } from '../incidents/operations-page.ts';
import styles from './drill-page.module.css';
import { displayName } from './report-text.ts';

const ICON_PATHS = {
  copy: COPY_ICON_PATH,
  lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
  paste: 'M9 3h6v3H9zM9 4.5H5V21h14V4.5h-4M12 10v7M9 14l3 3l3-3',
  warning: 'M12 4l9.5 16h-19zM12 10v4.5M12 17.2v.1',
};

export const createDrillIcon = (name: keyof typeof ICON_PATHS): SVGSVGElement =>
  createSvg('0 0 24 24', ICON_PATHS[name]);

/** Creates a button that looks like a link. */
export const createTextButton = (label: string, onClick: () => void): HTMLButtonElement =>
  createButton(styles['link'], onClick, label);

/** Creates the page's headline, which takes the focus when its screen opens. */
export const createHeadline = (...content: readonly (Node | string)[]): HTMLElement =>
  Object.assign(createElement('h2', undefined, ...content), { id: 'headline', tabIndex: -1 });

/**
 * Excludes an element from page translation. Use it on the whole block around one of the user's
 * names, because a translator may send all of a sentence to its server.
 */
export const untranslated = <E extends HTMLElement>(element: E): E =>
  Object.assign(element, { translate: false });

/** Shows one of the user's names as text. */
export const createName = (name: string | null | undefined): HTMLElement =>
  untranslated(createElement('span', styles['name'], displayName(name)));

/** Shows a command. Each word is a box, so that lines do not break at the hyphens of an option. */
export function createCode(command: string): HTMLElement {
  const parts = command
    .split(/(\s)/)
    .map((part, index) => (index % 2 === 1 ? part : createElement('span', styles['word'], part)));
  return createElement('code', undefined, ...parts);
}

const COPIED_MS = 2_000;

/** Shows a command with a Copy button. If the clipboard is refused, the button selects the command. */
export function createCommand(command: string, description: string): HTMLElement {
  const code = createCode(command);
  const label = createElement('span', undefined, 'Copy');
  label.ariaLive = 'polite';
  const subject = createElement('span', 'visually-hidden', ` ${description}`);
  const show = (icon: SVGSVGElement, text: string): void => {
    button.querySelector('svg')?.replaceWith(icon);
    label.textContent = text;
  };
  const copy = async (): Promise<void> => {
    const isCopied = await browserUrl.copyToClipboard(command);
    if (!isCopied) getSelection()?.selectAllChildren(code);
    show(createIcon('done'), isCopied ? 'Copied' : 'Selected');
    setTimeout(() => show(createDrillIcon('copy'), 'Copy'), COPIED_MS);
  };
  const icon = createDrillIcon('copy');
  const button = createButton(buttonClass('line'), () => void copy(), icon, label, subject);
  return createElement('div', styles['command'], code, button);
}
