/**
 * The list stands below the caption. A small window has no space there, so its caption names the
 * actions, and opens the list over the picture. In a large window, the tools have a tab for it.
 */
import type { AccountEntry } from '../../../analysis/account/account.ts';
import { hasStartedOver } from '../../../app/run/start-over.ts';
import { createButton, createElement, setText } from '../../../graphics/host/dom.ts';
import { formatCount } from '../../../text/format.ts';
import { focusMainButton } from '../../frame/bar.ts';
import type { SandboxPage } from '../sandbox-page.ts';
import styles from './account.module.css';
import { AccountSection, entriesOf, followAccount } from './account-section.ts';

const TALL_COLUMN_QUERY =
  '(min-width: 600px) and (orientation: landscape) and (min-height: 32.5em)';
/** The caption of a small window has space for this many titles. */
const MAX_OUTLINE_ACTIONS = 6;

function createOutlineItem({ action, title }: AccountEntry): HTMLElement {
  const number = createElement('span', styles['number'], String(action?.number));
  const item = createElement(
    'span',
    undefined,
    number,
    '\u00a0',
    createElement('span', styles['title'], title),
    ' ',
  );
  item.dataset['status'] = action?.status;
  return item;
}

export class ListPlacement {
  readonly #page: SandboxPage;
  readonly #hasColumn = matchMedia(TALL_COLUMN_QUERY);
  readonly #section: AccountSection;
  readonly #close = createButton(`link ${styles['close']}`, () => this.#setOpen(false), 'Close');
  readonly #opener = createButton(styles['opener'], () => this.#setOpen(!this.#isOpen));
  #isOpen = false;

  constructor(page: SandboxPage) {
    this.#page = page;
    this.#section = new AccountSection(page, () => this.#setOpen(false));
    this.#section.linkRow.append(this.#close);
    this.#section.root.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || !this.#isOpen) return;
      event.stopPropagation();
      this.#setOpen(false);
    });
  }

  /** Keeps the list current until the returned function is called. */
  follow(): () => void {
    const unfollow = followAccount(this.#page, this.#render);
    this.#hasColumn.addEventListener('change', this.#render);
    return () => {
      this.#isOpen = false;
      this.#section.anchor.release();
      this.#hasColumn.removeEventListener('change', this.#render);
      unfollow();
      this.#section.withdrawCaveats();
    };
  }

  #setOpen(isOpen: boolean): void {
    if (isOpen === this.#isOpen) return;
    this.#isOpen = isOpen;
    this.#render();
    (isOpen ? this.#section.root : this.#opener).focus({ preventScroll: !isOpen });
  }

  #place(): 'column' | 'caption' | null {
    const page = this.#page;
    const { steps, replayEntry } = page.rendered.getState() ?? {};
    const { player } = page.playerHandle;
    const hasContent =
      entriesOf(page).length > 0 || player.branches().length > 0 || hasStartedOver(player);
    // The stepper and a tour have their own words.
    if (!hasContent || page.bar.root.hidden || (steps && replayEntry === undefined)) return null;
    if (!this.#hasColumn.matches) return steps ? null : 'caption';
    return page.hasTools && !steps ? null : 'column';
  }

  #render = (): void => {
    const { root: page, captionBox, rendered } = this.#page;
    const { root, progress } = this.#section;
    const place = this.#place();
    this.#isOpen &&= place === 'caption';
    page.toggleAttribute('data-has-list', place === 'column');
    const isSummary = !!rendered.getState()?.isSummary;
    const hasOutline = place === 'caption' && isSummary && !this.#page.hasTools;
    page.toggleAttribute('data-summary', isSummary);
    page.toggleAttribute('data-has-opener', place === 'caption');
    page.toggleAttribute('data-has-outline', hasOutline);
    root.toggleAttribute('data-floating', this.#isOpen);
    this.#close.toggleAttribute('hidden', !this.#isOpen);
    if (place === 'column' || this.#isOpen) {
      if (!root.parentNode) captionBox.root.after(root);
      this.#section.render();
    } else if (root.parentNode) this.#removeSection();
    const progressParent = place === 'caption' ? captionBox.linkRow : root;
    if (progress.root.parentNode !== progressParent) progressParent.prepend(progress.root);
    if (place === 'caption') this.#renderOpener(hasOutline);
    else this.#opener.remove();
  };

  #removeSection(): void {
    const { root, anchor } = this.#section;
    if (root.contains(document.activeElement)) focusMainButton();
    anchor.release();
    root.remove();
    this.#section.withdrawCaveats();
  }

  #renderOpener(hasOutline: boolean): void {
    const { captionBox } = this.#page;
    const actions = entriesOf(this.#page).filter(({ action }) => action);
    const named = hasOutline ? actions.slice(0, MAX_OUTLINE_ACTIONS) : [];
    const isWhole = named.length > 0 && named.length === actions.length;
    const all = named.length > 0 ? `All ${formatCount(actions.length, 'action')}` : 'What happened';
    const label = isWhole ? 'Details' : all;
    const key = [...named.map(({ title, action }) => title + action?.status), label].join();
    setText(this.#opener, key, [
      ...named.map(createOutlineItem),
      createElement('span', 'link', label),
    ]);
    this.#opener.ariaExpanded = String(this.#isOpen);
    if (!this.#opener.parentNode) captionBox.linkRow.prepend(this.#opener);
    this.#section.progress.render();
  }
}
