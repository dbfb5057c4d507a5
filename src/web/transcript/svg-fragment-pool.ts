import { type SharedSvgContent, SvgDefinitions } from '../../graphics/render/svg-painter.ts';

/** Sharing a shorter fragment would save no space. */
const MIN_SHARED_LENGTH = 40;
const USE_TAG_PATTERN = /<use href="#k(\d+)"\/>/g;

interface SvgFragment {
  readonly number: number;
  readonly markup: string;
  useCount: number;
}

/**
 * Deduplicates SVG markup across a document's figures. A repeated fragment is defined once and
 * referenced with `<use>`.
 */
export class SvgFragmentPool implements SharedSvgContent {
  readonly definitions = new SvgDefinitions('');
  readonly #fragments = new Map<string, SvgFragment>();

  /**
   * Registers `markup` and returns a `<use>` reference to it. If the fragment turns out not to be
   * shared, `inlineUnshared` replaces the reference later.
   */
  addFragment(markup: string): string {
    const fragment = this.#fragments.get(markup) ?? {
      number: this.#fragments.size,
      markup,
      useCount: 0,
    };
    this.#fragments.set(markup, fragment);
    fragment.useCount++;
    return `<use href="#k${fragment.number}"/>`;
  }

  /**
   * Replaces references to unshared fragments with their markup. Call this after all figures have
   * been rendered.
   */
  inlineUnshared(text: string): string {
    const fragments = [...this.#fragments.values()];
    return text.replace(USE_TAG_PATTERN, (reference, number) => {
      const fragment = fragments[Number(number)];
      return fragment && !isShared(fragment) ? fragment.markup : reference;
    });
  }

  /** Returns the definitions of all shared content, which the document must include once. */
  toString(): string {
    const shared = [...this.#fragments.values()].filter(isShared);
    const groups = shared.map(({ number, markup }) => `<g id="k${number}">${markup}</g>`);
    return `${this.definitions}<defs>${groups.join('')}</defs>`;
  }
}

const isShared = ({ useCount, markup }: SvgFragment): boolean =>
  useCount > 1 && markup.length > MIN_SHARED_LENGTH;
