import type { ShareTab } from '../../app/store/look.ts';
import type { CopiedLink } from '../../app/url/link.ts';
import { createButton, createElement, createIcon } from '../../graphics/host/dom.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { currentWriter, isDownOrDestroyed } from '../../status/components/machines.ts';
import { formatList } from '../../text/format.ts';
import styles from './simple.module.css';

/** What sharing takes that the simple stage does not have itself. */
export interface Sharing {
  /** Nobody looks at the card any more. */
  closed(): void;
  /** Opens what can be chosen of a link, a picture or data. */
  share(tab: ShareTab): void;
}

/** What is dead in a moment, in words; '' when nothing is. */
export const deadOf = (view: ClusterView): string =>
  formatList(
    [...view.hosts, ...view.instances].filter(isDownOrDestroyed).map(({ id }) => {
      if (id !== 'W') return id;
      return currentWriter(view)?.id === id ? 'the writer' : 'the old writer';
    }),
  );

const CHOICES: readonly (readonly [ShareTab, string])[] = [
  ['image', 'Picture'],
  ['data', 'Data'],
  ['embed', 'Embed'],
  ['link', 'More options'],
];

/** Shows the link that has just been copied as a code for cameras, says what it opens, and what else can be taken away. */
export class ShareCard {
  readonly root = createElement('section', styles['card']);
  readonly #sharing: Sharing;
  #open = new AbortController();
  /** Where keys were before the card opened. */
  #from: Element | null = null;

  constructor(sharing: Sharing) {
    this.#sharing = sharing;
    this.root.hidden = true;
    this.root.tabIndex = -1;
    this.root.setAttribute('role', 'dialog');
    this.root.setAttribute('aria-label', 'Share');
  }

  /** Shows a link that is being copied, and tells what is dead in its moment. */
  async open(view: ClusterView, copying: Promise<CopiedLink>): Promise<void> {
    this.#from = document.activeElement;
    const [{ link, copied }, { qrCode }] = await Promise.all([copying, import('./qr-code.ts')]);
    this.#fill({ link, copied }, deadOf(view), qrCode(link));
    this.root.hidden = false;
    this.root.focus({ preventScroll: true });
    this.#open.abort();
    this.#open = new AbortController();
    const { signal } = this.#open;
    const leave = ({ target }: Event): void => {
      const isInsideDialog =
        target instanceof Element && target.closest('[role=dialog], [aria-haspopup]');
      if (!isInsideDialog) this.close();
    };
    document.addEventListener('click', leave, { signal, capture: true });
    document.addEventListener(
      'keydown',
      (event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        this.close();
      },
      { signal, capture: true },
    );
  }

  close(): void {
    this.#open.abort();
    const hadFocus = this.root.contains(document.activeElement);
    this.root.hidden = true;
    if (hadFocus && this.#from instanceof HTMLElement) this.#from.focus();
    this.#sharing.closed();
  }

  #fill({ link, copied }: CopiedLink, dead: string, code: SVGSVGElement | null): void {
    const title = copied ? 'Link copied' : 'Copy this link';
    const isQuestion = /#q=\w+$/.test(link);
    const moment = isQuestion
      ? 'The link opens this question.'
      : `The link opens the simulation at this moment${dead ? `, with ${dead} down` : ''}.`;
    const address = createElement('input', styles['address']);
    address.readOnly = true;
    address.value = link;
    // Short enough to be read from a board.
    address.toggleAttribute('data-short', isQuestion);
    address.setAttribute('aria-label', 'Link');
    address.addEventListener('focus', () => address.select());
    const choices = CHOICES.map(([tab, label]) =>
      createButton(styles['link'], () => this.#choose(() => this.#sharing.share(tab)), label),
    );
    const closeClass = `${styles['button']} ${styles['line']} ${styles['close']}`;
    this.root.replaceChildren(
      createElement('div', styles['code'], code ?? 'This link is too long for a QR code.'),
      createElement('h2', undefined, ...(copied ? [createIcon('done')] : []), title),
      createElement('p', undefined, moment),
      address,
      createElement('div', styles['choices'], ...this.#sendOn(link), ...choices),
      createButton(closeClass, () => this.close(), createIcon('close'), 'Close'),
    );
  }

  /** The system's own way of sending something on, where there is one. */
  #sendOn(url: string): readonly HTMLElement[] {
    if (typeof navigator.share !== 'function') return [];
    const send = (): void => {
      // Whoever closes the system's sheet has changed their mind.
      navigator.share({ title: 'Redoscope', url }).catch(() => {});
    };
    return [createButton(styles['link'], () => this.#choose(send), 'Send to…')];
  }

  #choose(then: () => void): void {
    this.close();
    then();
  }
}
