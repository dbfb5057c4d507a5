/** The menu of a button, or of something in a picture, without React. It follows the ARIA menu pattern. */
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { createButton, createElement, createIcon } from '../../../graphics/host/dom.ts';
import { isRepeatedClick } from '../../../graphics/host/repeated-click.ts';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { rect } from '../../../graphics/scene/drawing/geometry.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { popoverBounds } from '../touch/safe-area.ts';
import styles from './menu.module.css';
import { placeMenu } from './placement.ts';

export interface MenuItem {
  readonly label: string;
  readonly description?: string | undefined;
  /** A disabled item stays focusable, and shows this. */
  readonly disabledReason?: string | undefined;
  /** Set on items of which one is chosen. */
  readonly isChecked?: boolean;
  run(): void;
}

export interface MenuContent {
  readonly items: readonly MenuItem[];
  /** The rarer items, which take the place of `items` when the user asks for them. */
  readonly more: readonly MenuItem[];
}

/** An item that leads to the other list. */
type Entry = MenuItem & { readonly turns?: 'next' | 'back' };

/** The part of a machine's button that holds its name. */
const NAME_PX = { node: 56, instance: 124, height: 44 };

function boundsOf(element: Element): Rect {
  const { x, y, width, height } = element.getBoundingClientRect();
  return rect(x, y, width, height);
}

const nameBoxes = (): readonly Rect[] =>
  (['node', 'instance'] as const).flatMap((kind) =>
    [...document.querySelectorAll(`button[data-kind=${kind}]`)]
      .map(boundsOf)
      .map(({ x, y, w, h }) => rect(x, y, Math.min(w, NAME_PX[kind]), Math.min(h, NAME_PX.height))),
  );

const findButton = (attribute: string, { id }: EntityRef) =>
  document.querySelector<HTMLElement>(`[${attribute}="${CSS.escape(id)}"]`);

type Subject = EntityRef | HTMLElement;

/** Returns a menu's name, the button that opens it, and its target in the picture. */
function resolveSubject(subject: Subject) {
  if (subject instanceof HTMLElement)
    return { ariaLabel: subject.ariaLabel, button: subject, target: null };
  const name = subject.kind === 'zone' ? `Availability Zone ${subject.id}` : subject.id;
  return {
    ariaLabel: `Actions for ${name}`,
    button: findButton('data-menu-of', subject),
    target: findButton('data-target', subject),
  };
}

const PICTURE = ':is(button[data-tone], [role=img])';

const isOn = ({ target }: Event, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** Keeps the click that dismisses a menu from the picture, where it would kill a machine. */
function shieldPicture(click: MouseEvent): void {
  if (isOn(click, `${PICTURE}:not([data-menu-of])`)) click.stopPropagation();
}

class Menu {
  readonly #root = createElement('div', styles['menu']);
  readonly #listeners = new AbortController();
  readonly #read: () => MenuContent;
  readonly #button: HTMLElement | null;
  readonly #anchor: HTMLElement | null;
  /** The subject's button, if it is a tile. */
  readonly #tile: HTMLElement | null;
  readonly #opener = document.activeElement;
  #entries: readonly Entry[] = [];
  #showsMore = false;
  /** Aborts when the menu has closed. */
  readonly closed = this.#listeners.signal;

  constructor(subject: Subject, read: () => MenuContent) {
    this.#read = read;
    const { ariaLabel, button, target } = resolveSubject(subject);
    this.#button = button;
    this.#anchor = button ?? target;
    this.#tile = target?.hasAttribute('data-tile') ? target : null;
    this.#anchor?.scrollIntoView({ block: 'nearest' });
    this.#button?.setAttribute('aria-expanded', 'true');
    (this.#tile ?? this.#anchor)?.toggleAttribute('data-menu-open', true);
    // The menu scrolls in a short window, so it must be focusable.
    Object.assign(this.#root, {
      role: 'menu',
      ariaLabel,
      tabIndex: 0,
      popover: 'manual',
    });
    (document.getElementById('stage') ?? document.body).append(this.#root);
    this.#root.showPopover();
    this.refresh();
    this.#focus(0);
    this.#listen();
  }

  #listen(): void {
    const options = { capture: true, signal: this.closed };
    addEventListener('keydown', (event) => this.#onKey(event), options);
    addEventListener('click', shieldPicture, options);
    addEventListener('click', (click) => this.#onClick(click), options);
    // iOS sends no click for a tap on plain text.
    addEventListener(
      'pointerdown',
      (event) => isOn(event, `${PICTURE}, [role=menu], [data-menu-open]`) || this.close(),
      options,
    );
    addEventListener('popstate', () => this.close(), options);
    addEventListener('resize', () => this.#place(), options);
  }

  #onClick(click: MouseEvent): void {
    // In Safari, the Ctrl+click that opened the menu is also a click.
    if (click.ctrlKey || click.composedPath().includes(this.#root)) return;
    // The menu's own button would open it again.
    if (click.target === this.#button) click.stopPropagation();
    this.close();
  }

  #focusedIndex = (): number =>
    [...this.#root.children].indexOf(document.activeElement ?? this.#root);

  #focus(index: number): void {
    const buttons = [...this.#root.querySelectorAll('button')];
    buttons.at(index % buttons.length)?.focus();
  }

  /** Returns the index of the item that a key leads to. A letter leads to the next item that starts with it. */
  #indexForKey(key: string): number | undefined {
    const at = this.#focusedIndex();
    if (key.length > 1)
      return { ArrowDown: at + 1, ArrowUp: Math.max(at, 0) - 1, Home: 0, End: -1 }[key];
    const matches = this.#entries.flatMap(({ label }, k) =>
      label.toLowerCase().startsWith(key.toLowerCase()) ? k : [],
    );
    return matches.find((k) => k > at) ?? matches[0];
  }

  #onKey(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (!ctrlKey && !metaKey && !altKey) this.#onPlainKey(event);
    // A shortcut such as Ctrl+K takes the user elsewhere.
    else if (key.length === 1) this.close();
  }

  #onPlainKey(event: KeyboardEvent): void {
    const { key } = event;
    // The page's shortcuts wait while a menu is open.
    event.stopPropagation();
    const index = this.#indexForKey(key);
    if (key === 'Escape' || key === 'Tab') this.close();
    else if (key === 'ArrowLeft' && this.#showsMore) this.#turn(false);
    else if (key === 'ArrowRight' && this.#entries[this.#focusedIndex()]?.turns === 'next')
      this.#turn(true);
    else if (index !== undefined) this.#focus(index);
    else return;
    if (key !== 'Tab') event.preventDefault();
  }

  #turn(showsMore: boolean): void {
    this.#showsMore = showsMore;
    this.refresh();
    // “Back” returns to “More”, because the first item kills.
    this.#focus(showsMore ? 0 : -1);
  }

  #readEntries(): readonly Entry[] {
    const { items, more } = this.#read();
    if (this.#showsMore)
      return [{ label: 'Back', turns: 'back', run: () => this.#turn(false) }, ...more];
    return more.length > 0
      ? [...items, { label: 'More', turns: 'next', run: () => this.#turn(true) }]
      : items;
  }

  /** The run plays on under the menu, so its items may change. */
  refresh(): void {
    const before = this.#entries;
    this.#entries = this.#readEntries();
    if (JSON.stringify(before) === JSON.stringify(this.#entries)) return;
    const focused = before[this.#focusedIndex()];
    this.#root.replaceChildren(...this.#entries.map((entry, k) => this.#createItem(entry, k)));
    this.#place();
    if (!focused) return;
    const index = this.#entries.findIndex(({ label }) => label === focused.label);
    // If the item has gone, the key that was meant for it must not choose another.
    if (index < 0) this.#root.focus();
    else this.#focus(index);
  }

  #createItem(
    { label, description, disabledReason, turns, isChecked }: Entry,
    index: number,
  ): HTMLElement {
    const hint = disabledReason ?? description;
    const text = createElement('span', undefined, label);
    if (hint) text.append(' ', createElement('small', undefined, hint));
    const button = createButton(styles['item'], (click) => this.#choose(index, click), text);
    if (turns) button[turns === 'back' ? 'prepend' : 'append'](createIcon(turns));
    if (isChecked) button.append(createIcon('done'));
    return Object.assign(button, {
      role: isChecked === undefined ? 'menuitem' : 'menuitemradio',
      ariaChecked: isChecked?.toString() ?? null,
      tabIndex: -1,
      ariaDisabled: String(!!disabledReason),
    });
  }

  #choose(index: number, click: MouseEvent): void {
    const entry = this.#entries[index];
    // The first half of a double click has put this item under the pointer.
    if (!entry || entry.disabledReason || isRepeatedClick(click)) return;
    if (!entry.turns) this.close();
    if (!entry.isChecked) entry.run();
  }

  #place(): void {
    const button = this.#anchor
      ? boundsOf(this.#tile ?? this.#anchor)
      : rect(innerWidth / 2, innerHeight / 2, 0, 0);
    // Among tiles, the nearest place that covers no name is far away.
    const names = this.#tile ? [] : nameBoxes();
    const { x, y } = placeMenu(boundsOf(this.#root), button, names, popoverBounds());
    this.#root.style.setProperty('--x', `${x}px`);
    this.#root.style.setProperty('--y', `${y}px`);
  }

  close(): void {
    if (this.closed.aborted) return;
    const opener = this.#opener;
    const target =
      opener instanceof HTMLButtonElement && opener.isConnected ? opener : this.#anchor;
    if (this.#root.contains(document.activeElement)) target?.focus({ preventScroll: true });
    this.#root.remove();
    this.#button?.setAttribute('aria-expanded', 'false');
    (this.#tile ?? this.#anchor)?.toggleAttribute('data-menu-open', false);
    this.#listeners.abort();
  }
}

let current: Menu | undefined;

/** Opens a menu at its subject's button, in place of any other. */
export function openMenu(
  player: RunPlayer,
  subject: Subject,
  contentOf: (view: ClusterView) => MenuContent,
): Pick<Menu, 'close' | 'closed'> {
  current?.close();
  const menu = new Menu(subject, () => contentOf(player.view()));
  menu.closed.addEventListener(
    'abort',
    player.subscribe(() => menu.refresh()),
  );
  current = menu;
  return menu;
}
