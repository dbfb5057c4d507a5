import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import { createElement, createIcon } from '../../graphics/host/dom.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import landingStyles from '../landing/landing.module.css';
import type { PageShell } from '../landing/landing-page.ts';
import styles from './operations-page.module.css';

const SCROLL_KEY = /^(?:Arrow(?:Up|Down)|Page(?:Up|Down)|Home|End)$/;

/** Returns the classes of a large button or link. A screen has at most one that is `filled`. */
export const buttonClass = (kind: 'line' | 'filled'): string =>
  `${landingStyles['button']} ${landingStyles[kind]} ${styles['large']}`;

export function createLink(
  className: string | undefined,
  href: string,
  ...content: readonly (Node | string)[]
): HTMLAnchorElement {
  return Object.assign(createElement('a', className, ...content), { href });
}

/**
 * The frame that the screens for operators share: the header, the main area and a footer, in a page
 * that scrolls if the window is too short.
 */
export abstract class OperationsPage {
  readonly root: HTMLElement;
  /** The headline, which captions an exported picture. */
  abstract readonly says: string;
  protected readonly footer = createElement('footer', styles['footer']);

  /** The header's link leads back to the list, or from the list to the first screen. */
  constructor({ header, stage }: PageShell, className: string | undefined, isList = false) {
    const link = header.querySelector('a[aria-label]');
    if (link && isList) {
      Object.assign(link, { href: HOME_FRAGMENT, ariaLabel: 'Home' });
      link.replaceChildren(createElement('span', undefined, 'Home'));
    }
    link?.prepend(createIcon('back'));
    stage.setAttribute('aria-labelledby', 'headline');
    stage.dataset['initialFocus'] = '';
    const regions = { header, stage, playback: this.footer };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement(
      'div',
      `${landingStyles['landing']} ${styles['page']} ${className ?? ''}`,
      ...Object.values(regions),
    );
    // The keys scroll this screen only if it has focus, and after a page load nothing does.
    addEventListener('keydown', ({ key, target }) => {
      if (target === document.body && SCROLL_KEY.test(key)) stage.focus({ preventScroll: true });
    });
  }

  show(on: boolean): void {
    if (!on) this.root.remove();
    else if (!this.root.isConnected) document.body.append(this.root);
  }

  /** Returns the picture to export, or null if the screen has none. */
  snapshot(_theme: Theme): Scene | null {
    return null;
  }

  displayList(): readonly DisplayItem[] {
    return [];
  }
}
