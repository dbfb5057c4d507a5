import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { glossaryAnchor, isTermKey } from '../../lessons/glossary/glossary.ts';
import { type ProseToken, parseProse } from '../../lessons/glossary/prose.ts';
import { NODE_NAME } from '../../text/node-names.ts';
import { splitAtTerms } from '../../text/terms.ts';

const NO_FIGURES: ReadonlyMap<string, string> = new Map();

/**
 * Converts story text to HTML. Marked terms become glossary links, and placeholders are replaced
 * with the run's values in `figures`.
 */
export const proseHtml = (text: string, figures = NO_FIGURES): string =>
  parseProse(text)
    .map((piece) => pieceHtml(piece, figures))
    .join('');

/** Converts a question's caption to HTML, and links each term that is not yet in `linkedTerms`. */
export const captionHtml = (caption: string, linkedTerms: Set<string>): string =>
  splitAtTerms(caption, linkedTerms)
    .map(({ text, term }) =>
      pieceHtml(term ? { kind: 'term', text, term } : { kind: 'text', text }, NO_FIGURES),
    )
    .join('');

function pieceHtml(piece: ProseToken, figures: ReadonlyMap<string, string>): string {
  if (piece.kind === 'text')
    return escapeXml(piece.text).replace(
      new RegExp(NODE_NAME, 'g'),
      '<bdi translate="no">$1</bdi>',
    );
  if (piece.kind === 'term') {
    const html = escapeXml(piece.text);
    return isTermKey(piece.term)
      ? `<a class="term" href="#${glossaryAnchor(piece.term)}">${html}</a>`
      : html;
  }
  const value = figures.get(piece.name);
  if (value === undefined) throw new Error(`The run produced no value for {${piece.name}}.`);
  return `<b class="value">${escapeXml(value)}</b>`;
}
