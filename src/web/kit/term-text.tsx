import { memo } from 'react';
import type { TermKey } from '../../lessons/glossary/glossary.ts';
import { splitAtTerms, type TextPiece } from '../../text/terms.ts';
import { Term } from './term.tsx';
import { Prose } from './translation/prose.tsx';

interface TermTextProps {
  readonly text: string;
  /** An earlier line of the same caption. Its terms are not marked again. */
  readonly precedingText?: string;
  /** Finds the terms, for a screen that has more than the usual ones. */
  readonly split?: ((text: string, seen: Set<string>) => readonly TextPiece<TermKey>[]) | undefined;
}

/** Renders text in which the first occurrence of each glossary term opens its definition. */
export const TermText = memo(function TextWithTerms(props: TermTextProps) {
  const { text, precedingText = '', split = splitAtTerms } = props;
  const seen = new Set<string>();
  split(precedingText, seen);
  return split(text, seen).map(({ text, term }, i) =>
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
