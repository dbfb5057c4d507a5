import {
  createButton,
  createElement,
  createIcon,
  getText,
  setText,
} from '../../graphics/host/dom.ts';
import { markGlossaryTerms } from '../../graphics/host/terms.ts';
import type { CaptionTerm } from '../../text/terms.ts';
import styles from '../frame/caption.module.css';
import { guardDoubleClicks } from '../frame/double-click.ts';
import type { Caption } from './landing-caption.ts';

/** A link shown at the end of the caption's second line. */
export type CaptionLink = readonly [label: string, onClick: () => void];

/**
 * Renders the caption's headline and second line. Each part is replaced only when its text changes,
 * to preserve keyboard focus.
 */
export class CaptionBox {
  readonly root = createElement('section', styles['caption']);
  readonly #headline = createElement('h2', styles['headline']);
  readonly #detail = createElement('span', undefined);
  readonly #prompt = createElement('span', undefined);
  readonly #buttons = [0, 1].map((k) => createButton('link', () => this.#links[k]?.[1]()));
  #links: readonly CaptionLink[] = [];
  #renderedKey = '';

  constructor() {
    this.#headline.ariaLive = 'polite';
    this.#headline.id = 'headline';
    this.#headline.tabIndex = -1;
    const action = createElement('span', styles['prompt'], this.#prompt, ' ', ...this.#buttons);
    guardDoubleClicks(this.root, () => this.#links.map(([label]) => label).join());
    this.root.append(
      this.#headline,
      createElement('p', styles['detail'], this.#detail, ' ', action),
    );
  }

  /** During playback, the second line changes too often to be read aloud. */
  setAnnouncesDetail(isOn: boolean): void {
    const politeness = isOn ? 'polite' : 'off';
    if (this.#detail.ariaLive !== politeness) this.#detail.ariaLive = politeness;
  }

  get says(): string {
    return getText(this.#headline);
  }

  render({ id, headline, detail, prompt = '' }: Caption, links: readonly CaptionLink[]): void {
    this.#links = links;
    const key = [id, headline, detail, prompt, ...links.map(([label]) => label)].join('|');
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const focused = this.root.querySelector(':focus');
    const markedTerms = new Set<CaptionTerm>();
    this.#headline.dataset['caption'] = id;
    setText(this.#headline, headline, markGlossaryTerms(headline, markedTerms));
    setText(this.#detail, detail, markGlossaryTerms(detail, markedTerms));
    setText(this.#prompt, prompt, prompt ? [createIcon('power'), prompt] : []);
    this.#buttons.forEach((button, k) => {
      setText(button, links[k]?.[0] ?? '');
      button.hidden = !links[k];
    });
    if (focused?.matches('[hidden]') || focused?.isConnected === false) this.#headline.focus();
  }
}
