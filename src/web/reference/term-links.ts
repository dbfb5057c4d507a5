import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { GLOSSARY, glossaryAnchor } from '../../lessons/glossary/glossary.ts';
import { type CaptionTerm, splitAtTerms } from '../../text/terms.ts';

/**
 * Returns a function that converts text to HTML and links each term to the glossary the first time
 * it appears.
 */
export function createTermLinker(): (text: string) => string {
  const seen = new Set<CaptionTerm>();
  return (fullText) =>
    splitAtTerms(fullText, seen)
      .map(({ text, term }) =>
        term
          ? `<a class="term" href="./glossary.html#${glossaryAnchor(term)}" title="${escapeXml(GLOSSARY[term].definition)}">${escapeXml(text)}</a>`
          : escapeXml(text),
      )
      .join('');
}
