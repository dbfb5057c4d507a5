import { useMemo, useRef } from 'react';
import { parseProseWithAutoTerms } from '../../../lessons/glossary/auto-terms.ts';
import { isTermKey, type TermKey } from '../../../lessons/glossary/glossary.ts';
import type { ProseToken } from '../../../lessons/glossary/prose.ts';
import { SceneGlyph } from '../../kit/glyphs/glyph.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { Term } from '../../kit/term.tsx';
import { Prose } from '../../kit/translation/prose.tsx';
import styles from './story-panel.module.css';
import { termHighlightOf } from './term-highlights.ts';

interface StoryTextProps {
  readonly text: string;
  /** Values measured in the run, which replace the `{name}` placeholders in the text. */
  readonly values?: ReadonlyMap<string, string>;
  /**
   * Text shown above this text. Glossary terms that appear there are not automatically marked
   * again.
   */
  readonly precedingText?: string;
}

const NO_VALUES: ReadonlyMap<string, string> = new Map();

/**
 * Renders story prose. Glossary terms show their definitions and can highlight parts of the
 * diagram, and placeholders are filled with values from the run.
 */
export function StoryText({ text, values = NO_VALUES, precedingText }: StoryTextProps) {
  const tokens = useMemo(() => parseProseWithAutoTerms(text, precedingText), [text, precedingText]);
  return tokens.map((token, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: tokens are never reordered.
    <StoryTextToken key={i} token={token} values={values} />
  ));
}

function StoryTextToken({
  token,
  values,
}: { readonly token: ProseToken } & Required<Pick<StoryTextProps, 'values'>>) {
  if (token.kind === 'text') return <Prose text={token.text} />;
  if (token.kind === 'figure') {
    return <span className={styles['value']}>{values.get(token.name) ?? '…'}</span>;
  }
  if (!isTermKey(token.term)) return token.text;
  if (token.automatic) return <Term name={token.term}>{token.text}</Term>;
  return <HighlightingTerm term={token.term} text={token.text} />;
}

/**
 * A glossary term with its glyph. While hovered or focused, it highlights the matching elements in
 * the diagram.
 */
function HighlightingTerm({ term, text }: { readonly term: TermKey; readonly text: string }) {
  const { store } = usePage();
  const { glyph, selectors } = termHighlightOf(term);
  // A long term may wrap, but its glyph stays with its first word.
  const [firstWord = ''] = text.split(' ');
  /** The highlight to restore when the hover or focus ends, normally the step's own. */
  const previousHighlight = useRef<readonly string[]>([]);
  const show = (): void => {
    const { highlighted, setHighlighted } = store.getState();
    if (selectors.length === 0 || highlighted === selectors) return;
    previousHighlight.current = highlighted;
    setHighlighted(selectors);
  };
  const hide = (): void => {
    const { highlighted, setHighlighted } = store.getState();
    if (highlighted === selectors) setHighlighted(previousHighlight.current);
  };
  return (
    <span onPointerEnter={show} onPointerLeave={hide} onFocus={show} onBlur={hide}>
      <Term name={term}>
        <span className={styles['nowrap']}>
          {glyph ? <SceneGlyph name={glyph} /> : null}
          {firstWord}
        </span>
        {text.slice(firstWord.length)}
      </Term>
    </span>
  );
}
