import type { EntityRef } from '../../app/store/app-store.ts';
import { createButton, createElement, createIcon, createSvg } from '../../graphics/host/dom.ts';
import { hexagonLogoPaths } from '../../graphics/scene/drawing/hexagon.ts';
import styles from './simple.module.css';
import type { Surrounding } from './simple-stage.ts';

/** What the rest of the page does for the simple stage, once it is there. */
export interface RestOfPage {
  /** Copies the link of this moment, and offers more to take away. */
  share(): void;
  openTools(): void;
  /** Opens the list of the twelve questions. */
  openQuestions(): void;
  openMenu(subject: EntityRef): void;
}

/** The way to the workbench. */
export const TOOLS_ID = 'all-tools';

export function brand(): HTMLElement {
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
function named(name: string, className: string, symbol: 'share' | 'tools', press: () => void) {
  const made = createButton(
    className,
    press,
    createIcon(symbol),
    createElement('span', undefined, name),
  );
  made.ariaLabel = name;
  return made;
}

/** The name of the page, and the ways out of this stage. */
export function surroundingOf(around: RestOfPage): Surrounding {
  const { share, openTools, openQuestions, openMenu } = around;
  const buttonClass = styles['button'] ?? '';
  const sharing = named('Share', buttonClass, 'share', share);
  sharing.ariaHasPopup = 'dialog';
  const tools = named('All tools', buttonClass, 'tools', openTools);
  tools.id = TOOLS_ID;
  return {
    header: createElement('header', styles['header'], brand(), sharing, tools),
    stage: createElement('main', undefined),
    openQuestions,
    openMenu,
  };
}
