import type { EntityRef } from '../../app/store/app-store.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { hexagonLogoPaths } from '../../graphics/scene/drawing/hexagon.ts';
import type { PageShell } from './landing-page.ts';
import styles from './simple.module.css';

/** What the rest of the page does for the simple stage, once it is there. */
export interface HeaderActions {
  /** Copies the link of this moment, and offers more to take away. */
  share(): void;
  openTools(): void;
  /** Opens the list of the twelve questions. */
  openQuestions(): void;
  openMenu(subject: EntityRef): void;
}

/** The way to the workbench. */
export const ALL_TOOLS_BUTTON_ID = 'all-tools';

export function createBrandBlock(): HTMLElement {
  const { lit, unlit, viewBox } = hexagonLogoPaths(['a', 'b', 'c', 'd']);
  const mark = createSvg(viewBox, lit.join(''), unlit.join(''));
  const tagline = createElement('p', styles['tagline'], 'How Amazon Aurora stores your data');
  return createElement(
    'div',
    styles['brand'],
    mark,
    createElement('h1', undefined, 'Redoscope'),
    tagline,
  );
}

/** Words that a phone leaves out are the button's name all the same. */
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

/** The name of the page, and the ways out of this stage. */
export function createPageShell(actions: HeaderActions): PageShell {
  const { share, openTools, openQuestions, openMenu } = actions;
  const buttonClass = styles['button'] ?? '';
  const shareButton = createHeaderButton('Share', buttonClass, 'share', share);
  shareButton.ariaHasPopup = 'dialog';
  const toolsButton = createHeaderButton('All tools', buttonClass, 'tools', openTools);
  toolsButton.id = ALL_TOOLS_BUTTON_ID;
  return {
    header: createElement('header', styles['header'], createBrandBlock(), shareButton, toolsButton),
    stage: createElement('main', undefined),
    openQuestions,
    openMenu,
  };
}
