import { type SharedSvgContent, SvgDefinitions } from '../../graphics/render/svg-painter.ts';

/** A reference is not shorter than this. */
const MIN_SHARED_LENGTH = 40;
const USE_TAG_PATTERN = /<use href="#k(\d+)"\/>/g;

interface SvgFragment {
  readonly number: number;
  readonly markup: string;
  useCount: number;
}

/** What pictures of one document show alike, said once and referred to. */
export class SvgFragmentPool implements SharedSvgContent {
  readonly definitions = new SvgDefinitions('');
  readonly #fragments = new Map<string, SvgFragment>();

  /** A reference to it: nobody knows yet whether it comes again. */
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

  /** The text of a document once all its pictures are painted: what came once stands where it was wanted. */
  inlineUnshared(text: string): string {
    const fragments = [...this.#fragments.values()];
    return text.replace(USE_TAG_PATTERN, (reference, number) => {
      const fragment = fragments[Number(number)];
      return fragment && !isShared(fragment) ? fragment.markup : reference;
    });
  }

  /** All that is referred to: it stands somewhere in the document. */
  toString(): string {
    const shared = [...this.#fragments.values()].filter(isShared);
    const groups = shared.map(({ number, markup }) => `<g id="k${number}">${markup}</g>`);
    return `${this.definitions}<defs>${groups.join('')}</defs>`;
  }
}

const isShared = ({ useCount, markup }: SvgFragment): boolean =>
  useCount > 1 && markup.length > MIN_SHARED_LENGTH;
