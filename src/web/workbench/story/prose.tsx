import { useMemo, useRef } from 'react';
import { parseProseWithAutoTerms } from '../../../lessons/glossary/explained.ts';
import { isTermKey, type TermKey } from '../../../lessons/glossary/glossary.ts';
import type { ProseToken } from '../../../lessons/glossary/prose.ts';
import { usePage } from '../hooks/page.ts';
import { StageGlyph } from '../kit/glyphs/glyph.tsx';
import { Term } from '../kit/term.tsx';
import { markOf } from './marks.ts';
import styles from './story.module.css';

interface ProseProps {
  readonly text: string;
  /** What the run told, for {names} in the text. */
  readonly figures?: ReadonlyMap<string, string>;
  /** A text shown above this one. Its terms are not marked again automatically. */
  readonly after?: string;
}

const NO_VALUES: ReadonlyMap<string, string> = new Map();

/** A text of the story: its words of the glossary explain themselves and point at the stage, its figures are the run's. */
export function Prose({ text, figures = NO_VALUES, after }: ProseProps) {
  const pieces = useMemo(() => parseProseWithAutoTerms(text, after), [text, after]);
  return pieces.map((piece, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a text keep their order.
    <PieceOfProse key={i} piece={piece} figures={figures} />
  ));
}

function PieceOfProse({
  piece,
  figures,
}: { readonly piece: ProseToken } & Required<Pick<ProseProps, 'figures'>>) {
  if (piece.kind === 'text') return piece.text;
  if (piece.kind === 'figure') {
    return <span className={styles['figure']}>{figures.get(piece.name) ?? '…'}</span>;
  }
  if (!isTermKey(piece.term)) return piece.text;
  if (piece.automatic) return <Term name={piece.term}>{piece.text}</Term>;
  return <HighlightingTerm term={piece.term} text={piece.text} />;
}

/** A word with its mark; pointed at, what it means is pointed out on the stage as well. */
function HighlightingTerm({ term, text }: { readonly term: TermKey; readonly text: string }) {
  const { store } = usePage();
  const { glyph, kinds } = markOf(term);
  // A long term may wrap, but its glyph stays with its first word.
  const [first = ''] = text.split(' ');
  /** What the step itself points out. */
  const before = useRef<readonly string[]>([]);
  const show = (): void => {
    const { highlighted, setHighlighted } = store.getState();
    if (kinds.length === 0 || highlighted === kinds) return;
    before.current = highlighted;
    setHighlighted(kinds);
  };
  const hide = (): void => {
    const { highlighted, setHighlighted } = store.getState();
    if (highlighted === kinds) setHighlighted(before.current);
  };
  return (
    <span onPointerEnter={show} onPointerLeave={hide} onFocus={show} onBlur={hide}>
      <Term name={term}>
        <span className={styles['unbroken']}>
          {glyph ? <StageGlyph name={glyph} /> : null}
          {first}
        </span>
        {text.slice(first.length)}
      </Term>
    </span>
  );
}
