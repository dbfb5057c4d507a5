import { createStore } from 'zustand/vanilla';
import type { CaptionLink } from '../../app/sandbox/caption-link.ts';
import type { Caption } from '../../app/sandbox/sandbox-caption.ts';
import {
  createButton,
  createElement,
  createIcon,
  getText,
  setText,
} from '../../graphics/host/dom.ts';
import { markGlossaryTerms } from '../../graphics/host/terms.ts';
import type { CaptionTerm } from '../../text/terms.ts';
import { SQL_STRING } from '../../text/word.ts';
import styles from '../frame/caption.module.css';
import { formatPlace, resetCaptionScroll, splitAtPhrase } from '../frame/caption.ts';
import { guardDoubleClicks } from '../frame/double-click.ts';
import type { Place } from '../frame/header.ts';

/** Gives each string in a statement its own direction, without adding characters to copied SQL. */
const isolateStrings = (sql: string): readonly (Node | string)[] =>
  sql
    .split(SQL_STRING)
    .flatMap((part, i) => (i % 2 ? ["'", createElement('bdi', undefined, part), "'"] : part));

/**
 * Renders the caption's headline and second line. Each part is replaced only when its text changes,
 * to preserve keyboard focus.
 */
export class CaptionBox {
  readonly root = createElement('section', styles['caption']);
  readonly #eyebrow = createElement('p', styles['eyebrow']);
  readonly #headline = createElement('h2', styles['headline']);
  readonly #detail = createElement('span', undefined);
  readonly #sql = createElement('code', styles['sql']);
  readonly #prompt = createElement('span', styles['prompt']);
  readonly #buttons = [0, 1, 2, 3].map((k) => createButton('link', () => this.#links[k]?.[1]()));
  readonly linkRow = createElement('div', styles['links'], ...this.#buttons);
  /** The shown headline and detail. */
  readonly text = createStore(() => '');
  #phrase: string | undefined;
  #links: readonly CaptionLink[] = [];
  #renderedKey = '';

  constructor() {
    this.#headline.ariaLive = 'polite';
    this.#headline.id = 'headline';
    this.#headline.tabIndex = -1;
    this.root.id = 'caption';
    // In a frame, this landmark could repeat one of the surrounding page.
    if (window.parent === window) this.root.ariaLabel = 'Caption';
    this.root.dataset['frame'] = 'caption';
    guardDoubleClicks(this.root, () => this.#links.map(([label]) => label).join());
    this.root.append(
      this.#eyebrow,
      this.#headline,
      createElement('p', styles['detail'], this.#detail, ' ', this.#prompt),
      this.#sql,
      this.linkRow,
    );
  }

  setPlace(place: Place): void {
    this.#eyebrow.toggleAttribute('data-in-header', true);
    setText(this.#eyebrow, formatPlace(place));
  }

  /** During playback, the second line changes too often to be read aloud. */
  setAnnouncesDetail(isOn: boolean): void {
    const politeness = isOn ? 'polite' : 'off';
    if (this.#detail.ariaLive !== politeness) this.#detail.ariaLive = politeness;
  }

  /** Dims a caption, but not a line, while the next step is on its way. */
  setBusy(isBusy: boolean): void {
    if (isBusy !== this.#headline.hasAttribute('aria-busy'))
      this.#headline.ariaBusy = isBusy ? 'true' : null;
  }

  get says(): string {
    return getText(this.#headline);
  }

  render(
    { id, headline, detail, prompt = '', sql = '', subject }: Caption,
    links: readonly CaptionLink[],
    isTicking = false,
  ): void {
    const before = this.#links;
    this.#links = links;
    const phrase = subject?.phrase;
    const key = [id, phrase, sql, headline, detail, prompt, ...links.map(([label]) => label)].join(
      '|',
    );
    if (key === this.#renderedKey) return;
    this.#renderedKey = key;
    const focused = this.root.querySelector(':focus');
    const markedTerms = new Set<CaptionTerm>();
    // A summary's figures count up during playback, so it is read aloud only when its ID changes.
    const politeness = isTicking && id === this.#headline.dataset['caption'] ? 'off' : 'polite';
    if (this.#headline.ariaLive !== politeness) this.#headline.ariaLive = politeness;
    this.#headline.dataset['caption'] = id;
    this.#headline.toggleAttribute('data-line', id.startsWith('line.'));
    const mark = (text: string, precedingText?: string) =>
      splitAtPhrase(text, phrase, precedingText).flatMap((part, k) => {
        const content = markGlossaryTerms(part, markedTerms);
        return k === 1 && part ? createElement('mark', undefined, ...content) : content;
      });
    const isNew = headline !== this.says;
    // A line can keep its text while another of its phrases becomes the subject.
    if (phrase !== this.#phrase)
      for (const line of [this.#headline, this.#detail]) setText(line, '');
    this.#phrase = phrase;
    setText(this.#headline, headline, mark(headline));
    setText(this.#detail, detail, mark(detail, headline));
    setText(this.#sql, sql, isolateStrings(sql));
    setText(this.#prompt, prompt, prompt ? [createIcon('power'), prompt] : []);
    this.#buttons.forEach((button, k) => {
      setText(button, links[k]?.[0] ?? '');
      button.hidden = !links[k];
    });
    if (isNew) resetCaptionScroll(this.root);
    this.text.setState(`${headline} ${detail}`);
    // The buttons are reused, so the focus follows its label. The next key must not press another link.
    const focusedLabel = before.find((_, k) => this.#buttons[k] === focused)?.[0];
    if (focusedLabel !== undefined || focused?.isConnected === false)
      (
        this.#buttons.find((_, k) => k < links.length && links[k]?.[0] === focusedLabel) ??
        this.#headline
      ).focus();
  }
}
