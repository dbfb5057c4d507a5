import { memo } from 'react';
import { type CaptionTerm, splitAtTerms } from '../../text/terms.ts';
import { Term } from './term.tsx';
import { Prose } from './translation/prose.tsx';

interface TermTextProps {
  readonly text: string;
  /** An earlier line of the same caption. Its terms are not marked again. */
  readonly precedingText?: string;
}

/** Renders text in which the first occurrence of each glossary term opens its definition. */
export const TermText = memo(function TextWithTerms({ text, precedingText = '' }: TermTextProps) {
  const seen = new Set<CaptionTerm>();
  splitAtTerms(precedingText, seen);
  return splitAtTerms(text, seen).map(({ text, term }, i) =>
    term ? (
      <Term key={term} name={term}>
        {text}
      </Term>
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces have no identity but their position.
      <Prose key={i} text={text} />
    ),
  );
});
