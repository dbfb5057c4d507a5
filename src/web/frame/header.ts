import type { DatabaseSize } from '../../app/run/database-size.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import { HOME_FRAGMENT } from '../../app/url/fragment.ts';
import {
  createButton,
  createElement,
  createIcon,
  createSvg,
  type DomIconName,
  setText,
} from '../../graphics/host/dom.ts';
import { hexagonLogoPaths } from '../../graphics/scene/drawing/hexagon.ts';
import { MAIN_BUTTON_ID } from './bar.ts';
import { buttonClass } from './button-class.ts';
import { guardDoubleClicks } from './double-click.ts';
import styles from './header.module.css';

/** Callbacks through which a screen opens other parts of the app. */
export interface HeaderActions {
  /** Opens the Share panel. */
  share(): void;
  /** Adds the tools, at the given view if there is one. Without a view, it removes tools that are shown. */
  openTools(view?: 'lab' | 'compare'): void;
  openLink(fragment: string): void;
  /** Switches the sandbox to the cluster of that size. */
  openSize(size: DatabaseSize): void;
  /** Opens the contents. */
  openQuestions(): void;
  /** Opens the story's next part or the depth after the reader's write, or Compare with both replicas. */
  leadTo(target: 'next' | 'depth' | 'replicas'): void;
  openMenu(subject: EntityRef): void;
  /** Shows the tools, with an entity selected in the Inspect panel. */
  inspect(subject: EntityRef): void;
}

/** Every way to `leadTo('replicas')` has this name. */
export const COMPARE_REPLICAS_LABEL = 'See MySQL’s replica';

/** The element ID of the button that adds or removes the tools. */
export const ALL_TOOLS_BUTTON_ID = 'all-tools';

/** Where the reader is, such as “Part 2 of 7” and its question. */
export interface Place {
  readonly section?: string;
  readonly title: string;
}

export const HOME_PLACE: Place = { title: 'How Amazon Aurora stores your data' };

export interface Header {
  readonly root: HTMLElement;
  setPlace(place: Place): void;
  /** Turns “All tools” into its opposite, or back. */
  setHasTools?(hasTools: boolean): void;
}

/** Creates a header with only the logo and the place, which is all that a saved page has. */
export function createBareHeader(
  root: HTMLElement = createElement('header', undefined),
  brand: HTMLElement = createElement('div', undefined),
): Header {
  const { viewBox, lit, unlit } = hexagonLogoPaths(['a', 'b', 'c', 'd']);
  brand.className = styles['brand'] ?? '';
  brand.append(
    createSvg(viewBox, lit.join(''), unlit.join('')),
    createElement('h1', undefined, 'Redoscope'),
  );
  const section = createElement('span', styles['section']);
  const title = createElement('span', styles['title']);
  root.className = styles['header'] ?? '';
  root.dataset['frame'] = 'header';
  root.append(brand, createElement('p', styles['place'], section, ' ', title));
  const setPlace = (place: Place): void => {
    setText(section, place.section ?? '');
    setText(title, place.title);
  };
  return { root, setPlace };
}

/** An item has an `aria-label` because its visible label is hidden on phones. */
function asItem(control: HTMLElement, name: string, icon: DomIconName): HTMLElement {
  control.replaceChildren(createIcon(icon), createElement('span', undefined, name));
  return Object.assign(control, {
    className: buttonClass('plain', styles['item']),
    ariaLabel: name,
  });
}

/** The link opens through the router, which may have to load and record the first screen before that. */
function createLink(href: string, { openLink }: HeaderActions): HTMLElement {
  const link = Object.assign(createElement('a', undefined), { href });
  link.addEventListener('click', (click) => {
    if (click.ctrlKey || click.metaKey || click.shiftKey || click.altKey) return;
    click.preventDefault();
    openLink(href);
  });
  return link;
}

/** Leads past the picture's many buttons. It is not a link, because the URL's fragment holds the run. */
function createSkipButton(): HTMLElement {
  const skip = (): void =>
    [MAIN_BUTTON_ID, 'tour', 'stage']
      .map((id) => document.getElementById(id))
      .find((element) => element?.offsetHeight)
      ?.focus();
  const button = createButton(buttonClass('line', styles['skip']), skip, 'Skip to the controls');
  button.toggleAttribute('data-skip');
  return button;
}

/**
 * Creates the app's header. The table of contents passes `close`, which replaces the button that
 * opened it. It covers a screen, whose own header keeps the landmark and the IDs.
 */
export function createHeader(actions: HeaderActions, close?: () => void): Header {
  const logo = Object.assign(createLink(HOME_FRAGMENT, actions), { title: 'Home' });
  const header = createBareHeader(createElement(close ? 'div' : 'header', undefined), logo);
  const item = (name: string, icon: DomIconName, action: () => void): HTMLElement =>
    asItem(
      createButton(undefined, () => action()),
      name,
      icon,
    );
  const questions = close
    ? item('Close', 'close', close)
    : item('Contents', 'list', actions.openQuestions);
  questions.toggleAttribute('data-questions');
  guardDoubleClicks(questions, () => close !== undefined);
  const share = Object.assign(item('Share', 'share', actions.share), { ariaHasPopup: 'dialog' });
  const tools = item('All tools', 'tools', actions.openTools);
  header.root.append(questions, share, tools);
  if (close) return header;
  questions.ariaHasPopup = 'dialog';
  tools.id = ALL_TOOLS_BUTTON_ID;
  Object.assign(header.root, { id: 'header', tabIndex: -1 }).prepend(createSkipButton());
  return {
    ...header,
    setHasTools: (hasTools) => void asItem(tools, hasTools ? 'Fewer tools' : 'All tools', 'tools'),
  };
}
