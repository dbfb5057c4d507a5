/**
 * Keeps the entry or the link under the mouse in place, while the caption and the other entries
 * change their heights. The layout catches up when the mouse leaves the list.
 */

const topOf = (element: Element): number => element.getBoundingClientRect().top;

export class ListAnchor {
  readonly #parts;
  #anchor: { readonly row: Element; readonly topPx: number } | null = null;
  /** The part of the correction that the list could not make by scrolling. */
  #shiftPx = 0;

  /** The note on caveats and the row of links follow the list. The listeners last until `signal` aborts. */
  constructor(list: HTMLElement, signal: AbortSignal) {
    const note = list.nextElementSibling as HTMLElement;
    const links = note.nextElementSibling as HTMLElement;
    this.#parts = { list, note, links, caption: document.getElementById('caption') };
    const options = { signal, passive: true };
    const releaseOutside = ({ relatedTarget }: PointerEvent): void => {
      const isInside = (each: Element) =>
        relatedTarget instanceof Node && each.contains(relatedTarget);
      if (![list, links].some(isInside)) this.#release();
    };
    for (const part of [list, links]) {
      part.addEventListener('pointermove', (event) => this.#hold(event), options);
      part.addEventListener('pointerleave', releaseOutside, options);
    }
    list.addEventListener('scroll', () => this.#anchorAt(this.#anchor?.row), options);
    // Scrolling cannot reach an entry that is shifted out at the top.
    list.addEventListener('wheel', () => this.#shiftPx < 0 && this.#release(), options);
    // A link can replace all entries, and the new ones need their space.
    links.addEventListener('click', () => this.#release(), { signal, capture: true });
    signal.addEventListener('abort', () => this.#release());
  }

  #anchorAt(row: Element | null | undefined): void {
    this.#anchor = row ? { row, topPx: topOf(row) } : null;
  }

  #hold({ pointerType, target, currentTarget }: PointerEvent): void {
    if (pointerType === 'touch') return;
    const { list, note, links, caption } = this.#parts;
    const row = currentTarget === list ? (target as Element).closest('li') : null;
    caption?.style.setProperty('--held-height', getComputedStyle(caption).height);
    // The bar below can grow, which must not push a link under the mouse.
    const reachPx = row ? row.getBoundingClientRect().bottom - topOf(list) : 0;
    list.style.minHeight = `${Math.min(list.clientHeight, reachPx)}px`;
    for (const part of [list, note])
      part.style.height = currentTarget === links ? getComputedStyle(part).height : '';
    this.#anchorAt(row);
  }

  /** Call this after anything that can change the layout. */
  restore(): void {
    if (!this.#anchor?.row.isConnected) return;
    const { row, topPx } = this.#anchor;
    if (Math.abs(topOf(row) - topPx) < 1) return;
    this.#shift(0);
    this.#parts.list.scrollTop += topOf(row) - topPx;
    this.#shift(topPx - topOf(row));
  }

  /** What goes out at the top is added at the bottom, so that the list can keep its scroll position. */
  #shift(px: number): void {
    if (px !== this.#shiftPx) this.#parts.list.style.setProperty('--shift', `${px}px`);
    this.#shiftPx = px;
  }

  #release(): void {
    this.#anchor = null;
    this.#shift(0);
    Object.assign(this.#parts.list.style, { height: '', minHeight: '' });
    this.#parts.note.style.height = '';
    this.#parts.caption?.style.removeProperty('--held-height');
  }
}
