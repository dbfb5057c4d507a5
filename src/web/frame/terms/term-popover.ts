/**
 * A single popover shows the glossary definition for every `[data-term]` element.
 * Hovering or focusing a term previews its definition; a
 * click, a tap, or Enter pins it open. Playback is suspended while the popover is open, so that the
 * caption does not change as the user reads.
 *
 * The card itself is in `definition-card.tsx`, which is loaded on first use.
 */

import type { Director } from '../../../app/director/director.ts';
import { overlays } from '../overlays.ts';
import type { TermLinkOptions } from './definition-card.tsx';

/**
 * The open delay lets the pointer cross a term without opening it. The close delay lets the pointer
 * move from a term to its definition.
 */
const OPEN_DELAY_MS = 150;
const CLOSE_DELAY_MS = 250;

const closestTerm = (target: EventTarget | null): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>('[data-term]') : null;

class TermPopover {
  readonly #director: Director;
  readonly #links: TermLinkOptions;
  #term: HTMLElement | null = null;
  #card: HTMLElement | null = null;
  /** A pinned definition stays open when the pointer leaves. */
  #isPinned = false;
  /** The term under the mouse, or the term whose definition is under the mouse. */
  #hovered: HTMLElement | null = null;
  /**
   * True if this popover has suspended playback. Dialogs suspend playback too, and the popover must
   * not resume it on their behalf.
   */
  #hasSuspended = false;
  #timer = 0;
  readonly #removalObserver = new MutationObserver(() => {
    if (this.#term?.isConnected === false) this.close();
  });

  constructor(director: Director, links: TermLinkOptions) {
    this.#director = director;
    this.#links = links;
  }

  async open(term: HTMLElement, isPinned: boolean): Promise<void> {
    clearTimeout(this.#timer);
    this.#isPinned = isPinned || (term === this.#term && this.#isPinned);
    if (term === this.#term && this.#card) return;
    this.#hide();
    this.#term = term;
    const { DEFINITION_ELEMENT_ID, isTermKey, showDefinitionCard } = await import(
      './definition-card.tsx'
    );
    if (term !== this.#term || this.#card || !term.isConnected) return;
    const key = term.dataset['term'] ?? '';
    if (!isTermKey(key)) throw new Error(`The glossary has no entry "${key}".`);
    this.#director.suspend();
    this.#hasSuspended = true;
    this.#card = showDefinitionCard({ ...this.#links, name: key, anchor: term });
    term.setAttribute('aria-describedby', DEFINITION_ELEMENT_ID);
    term.ariaExpanded = 'true';
    this.#removalObserver.observe(document.body, { childList: true, subtree: true });
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#hide();
    if (this.#hasSuspended) this.#director.resume();
    this.#hasSuspended = false;
  }

  #hide(): void {
    if (this.#isInCard(document.activeElement)) this.#term?.focus();
    this.#removalObserver.disconnect();
    if (this.#card) overlays.setState({ definition: null });
    this.#term?.removeAttribute('aria-describedby');
    this.#term?.removeAttribute('aria-expanded');
    this.#card = this.#term = null;
  }

  #isInCard(target: EventTarget | null): boolean {
    return target instanceof Node && this.#card?.contains(target) === true;
  }

  /**
   * Tracks hovering with `pointermove`. A pointerover listener would also fire when a new caption
   * appears under a stationary pointer.
   */
  onPointerMove({ pointerType, target, buttons }: PointerEvent): void {
    if (pointerType !== 'mouse' || buttons !== 0) return;
    const term = this.#isInCard(target) ? this.#term : closestTerm(target);
    if (term === this.#hovered) return;
    this.#hovered = term;
    clearTimeout(this.#timer);
    if (term) this.#timer = window.setTimeout(() => void this.open(term, false), OPEN_DELAY_MS);
    else if (!this.#isPinned) this.#timer = window.setTimeout(() => this.close(), CLOSE_DELAY_MS);
  }

  /**
   * Runs after the clicked control's own handler. Otherwise, closing the popover would resume
   * playback, and a click on Play would then pause it again.
   */
  onClick({ target }: MouseEvent): void {
    const term = closestTerm(target);
    const isLink = target instanceof Element && target.closest('a') !== null;
    if (term && !(term === this.#term && this.#isPinned)) void this.open(term, true);
    else if (!this.#isInCard(target)) this.close();
    // Defer closing, because some browsers do not follow a link that is removed during its click.
    else if (isLink) this.#timer = window.setTimeout(() => this.close());
  }

  onFocus({ target }: FocusEvent): void {
    const isByKeyboard = target instanceof Element && target.matches(':focus-visible');
    if (!isByKeyboard || target === this.#term || this.#isInCard(target)) return;
    const term = closestTerm(target);
    if (term) void this.open(term, false);
    else this.close();
  }

  onKeyDown(event: KeyboardEvent): void {
    const { key, target } = event;
    const term = closestTerm(target);
    if (term && (key === 'Enter' || key === ' '))
      void this.open(term, true).then(() => this.#card?.focus());
    else if (this.#card && (key === 'Escape' || this.#isTabbingOut(event))) this.close();
    else return;
    // Prevent the key from also triggering play, step, or the closing of a dialog.
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  /**
   * True if Tab is about to leave the card. Focus must then be returned to the term, because the
   * card is at the end of the document.
   */
  #isTabbingOut({ key, shiftKey, target }: KeyboardEvent): boolean {
    if (key !== 'Tab' || !this.#card || !this.#isInCard(target)) return false;
    const stops = [this.#card, ...this.#card.querySelectorAll('a')];
    return target === (shiftKey ? stops[0] : stops.at(-1)) || (shiftKey && target === stops[1]);
  }

  /**
   * Repositions the definition if its term has keyboard focus, since focusing a term can scroll it
   * into view. Otherwise, scrolling the term closes the definition.
   */
  onScroll({ target }: Event): void {
    const term = this.#term;
    if (!term || !(target instanceof Node) || !target.contains(term)) return;
    const isFocused = term.matches(':focus-visible');
    this.#hide();
    if (isFocused) void this.open(term, false);
    else this.close();
  }
}

/** Installs the listeners that show a definition for every glossary term on the page. */
export function installTermPopover(director: Director, links: TermLinkOptions): void {
  const popover = new TermPopover(director, links);
  addEventListener('pointermove', (event) => popover.onPointerMove(event));
  addEventListener('click', (event) => popover.onClick(event));
  addEventListener('focusin', (event) => popover.onFocus(event));
  addEventListener('keydown', (event) => popover.onKeyDown(event), true);
  addEventListener('scroll', (event) => popover.onScroll(event), true);
  addEventListener('resize', () => popover.close());
  // The sandbox shows terms before this module loads, so the user may already have focused
  // one.
  const focusedTerm = closestTerm(document.activeElement);
  if (focusedTerm) void popover.open(focusedTerm, true);
}
