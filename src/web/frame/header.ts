import type { EntityRef } from '../../app/store/app-store.ts';
import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { hexagonLogoPaths } from '../../graphics/scene/drawing/hexagon.ts';
import { questionFragment } from '../../lessons/questions/names.ts';
import styles from './frame.module.css';

/** Callbacks through which the landing page opens other parts of the app. */
export interface HeaderActions {
  /** Opens the Share panel. */
  share(): void;
  /** Opens the workbench, at the given view if there is one. */
  openTools(view?: 'fleet'): void;
  openLink(fragment: string): void;
  /** Opens the course, which lists the questions. */
  openQuestions(): void;
  openMenu(subject: EntityRef): void;
}

/** The element ID of the button that opens the workbench. */
export const ALL_TOOLS_BUTTON_ID = 'all-tools';

export const LOGO = hexagonLogoPaths(['a', 'b', 'c', 'd']);
export const TAGLINE = 'How Amazon Aurora stores your data';

export function createBrandBlock(tag: 'div' | 'a' = 'div'): HTMLElement {
  const mark = createSvg(LOGO.viewBox, LOGO.lit.join(''), LOGO.unlit.join(''));
  const tagline = createElement('p', styles['tagline'], TAGLINE);
  return createElement(
    tag,
    styles['brand'],
    mark,
    createElement('h1', undefined, 'Redoscope'),
    tagline,
  );
}

/**
 * Creates a header button. It has an `aria-label` because the visible label is hidden on phones.
 */
function createHeaderButton(
  name: string,
  className: string,
  icon: 'share' | 'tools',
  onClick: () => void,
) {
  const control = createButton(
    className,
    onClick,
    createIcon(icon),
    createElement('span', undefined, name),
  );
  control.ariaLabel = name;
  return control;
}

/** Opens a link through the router, which may have to load and record the first screen before that. */
export function followInApp(click: MouseEvent, anchor: Element, { openLink }: HeaderActions): void {
  if (click.ctrlKey || click.metaKey || click.shiftKey || click.altKey) return;
  click.preventDefault();
  openLink(anchor.getAttribute('href') ?? '');
}

export function createHeader(actions: HeaderActions): HTMLElement {
  const { share, openTools } = actions;
  const buttonClass = styles['button'] ?? '';
  const shareButton = createHeaderButton('Share', buttonClass, 'share', share);
  shareButton.ariaHasPopup = 'dialog';
  const toolsButton = createHeaderButton('All tools', buttonClass, 'tools', () => openTools());
  toolsButton.id = ALL_TOOLS_BUTTON_ID;
  const label = createElement('span', undefined, 'Incidents');
  const link = createElement('a', buttonClass, createIcon('incidents'), label);
  Object.assign(link, { href: questionFragment('incidents'), ariaLabel: 'Incidents' });
  const logo = Object.assign(createBrandBlock('a'), { href: HOME_FRAGMENT, title: 'Home' });
  for (const anchor of [logo, link])
    anchor.addEventListener('click', (click) => followInApp(click, anchor, actions));
  const controls = [link, shareButton, toolsButton];
  return createElement('header', styles['header'], logo, ...controls);
}
