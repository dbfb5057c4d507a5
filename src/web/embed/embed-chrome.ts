import { createButton, createElement, createIcon } from '../../graphics/host/dom.ts';
import { buttonClass } from '../frame/button-class.ts';
import styles from './embed.module.css';

/**
 * Creates the "Open in Redoscope" link. `getLink` is called again on each focus or click, so that
 * the URL reflects the current position.
 */
export function createOpenInAppLink(
  getLink: () => string,
  text = 'Open in Redoscope',
): HTMLElement {
  const label = createElement('span', undefined, text);
  const anchor = createElement('a', styles['appLink'], label, createIcon('external'));
  const refreshHref = (): void => {
    anchor.href = getLink();
  };
  refreshHref();
  for (const eventType of ['pointerdown', 'focus', 'click'])
    anchor.addEventListener(eventType, refreshHref);
  return Object.assign(anchor, { target: '_blank', rel: 'noopener', title: 'Opens in a new tab' });
}

export const NEEDS_APP_TEXT = 'This moment needs the full app.';

/** Creates the notice that takes the place of a screen that an embed cannot show. */
export function createNeedsAppNotice(
  getLink: () => string,
  message = NEEDS_APP_TEXT,
  goBack?: () => void,
): HTMLElement {
  const text = Object.assign(createElement('p', undefined, message), { role: 'alert' });
  const notice = createElement('section', styles['needsApp'], text, createOpenInAppLink(getLink));
  if (goBack)
    notice.append(
      createButton(buttonClass('line', styles['action']), goBack, 'Back to the lesson'),
    );
  return Object.assign(notice, { ariaLabel: 'Moment' });
}

/**
 * Creates the header of an embed, with the link to the full app and a notice for any problems with
 * the embed URL.
 */
export function createEmbedHeader(problems: readonly string[], getLink: () => string): HTMLElement {
  const header = createElement('header', styles['header'], createOpenInAppLink(getLink));
  header.dataset['frame'] = 'header';
  if (problems.length > 0) {
    const notice = createElement('div', styles['problems']);
    notice.role = 'alert';
    notice.append(...problems.map((problem) => createElement('div', undefined, problem)));
    header.append(notice);
  }
  return header;
}
