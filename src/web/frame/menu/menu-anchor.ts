import type { EntityRef } from '../../../app/store/app-store.ts';
import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { rect } from '../../../graphics/scene/drawing/geometry.ts';
import { popoverBounds } from '../../kit/safe-area.ts';
import { placeMenu } from './placement.ts';

export type MenuSubject = EntityRef | HTMLElement;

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

/** Returns a menu's name, the button that opens it, and its target in the picture. */
function resolveSubject(subject: MenuSubject) {
  if (subject instanceof HTMLElement)
    return { name: subject.ariaLabel ?? '', button: subject, target: null };
  return {
    name: `Actions for ${subject.kind === 'zone' ? `Availability Zone ${subject.id}` : subject.id}`,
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

let nextId = 0;

/** Ties an open menu to its subject: it places the menu, and decides which input closes it. */
export class MenuAnchor {
  readonly id = nextId++;
  readonly name: string;
  readonly #listeners = new AbortController();
  /** Aborts when the menu has closed. */
  readonly closed = this.#listeners.signal;
  readonly #button: HTMLElement | null;
  readonly #anchor: HTMLElement | null;
  /** The subject's button, if it is a tile. */
  readonly #tile: HTMLElement | null;
  readonly #opener = document.activeElement;
  #menu: HTMLElement | null = null;

  constructor(subject: MenuSubject) {
    const { name, button, target } = resolveSubject(subject);
    this.name = name;
    this.#button = button;
    this.#anchor = button ?? target;
    this.#tile = target?.hasAttribute('data-tile') ? target : null;
    this.#anchor?.scrollIntoView({ block: 'nearest' });
    this.#markOpen(true);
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
    addEventListener('resize', () => this.#menu && this.show(this.#menu), options);
  }

  #markOpen(isOpen: boolean): void {
    this.#button?.setAttribute('aria-expanded', String(isOpen));
    (this.#tile ?? this.#anchor)?.toggleAttribute('data-menu-open', isOpen);
  }

  #onClick(click: MouseEvent): void {
    // In Safari, the Ctrl+click that opened the menu is also a click.
    if (click.ctrlKey || isOn(click, '[role=menu]')) return;
    // The menu's own button would open it again.
    if (click.target === this.#button) click.stopPropagation();
    this.close();
  }

  #onKey(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey) {
      // A shortcut such as Ctrl+K takes the user elsewhere.
      if (key.length === 1) this.close();
    } else if (key === 'Escape' || key === 'Tab') {
      event.stopPropagation();
      if (key === 'Escape') event.preventDefault();
      this.close();
    } else if (!isOn(event, '[role=menu]')) {
      event.stopPropagation();
      this.#menu?.focus();
    }
  }

  /** Call this whenever the menu's size may have changed. */
  show(menu: HTMLElement): void {
    if (menu !== this.#menu) menu.showPopover();
    this.#menu = menu;
    const button = this.#anchor
      ? boundsOf(this.#tile ?? this.#anchor)
      : rect(innerWidth / 2, innerHeight / 2, 0, 0);
    // Among tiles, the nearest place that covers no name is far away.
    const names = this.#tile ? [] : nameBoxes();
    const { x, y } = placeMenu(boundsOf(menu), button, names, popoverBounds());
    menu.style.setProperty('--x', `${x}px`);
    menu.style.setProperty('--y', `${y}px`);
  }

  close(): void {
    if (this.closed.aborted) return;
    const opener = this.#opener;
    const target =
      opener instanceof HTMLButtonElement && opener.isConnected ? opener : this.#anchor;
    if (this.#menu?.contains(document.activeElement)) target?.focus({ preventScroll: true });
    this.#markOpen(false);
    this.#listeners.abort();
  }
}
