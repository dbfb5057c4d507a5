import { Popover } from 'radix-ui';
import { useLayoutEffect, useRef } from 'react';
import { createPortal, flushSync } from 'react-dom';
import {
  GLOSSARY,
  type GlossaryEntry,
  glossaryAnchor,
  type TermKey,
} from '../../../lessons/glossary/glossary.ts';
import { popoverBounds } from '../../kit/safe-area.ts';
import { overlays } from '../overlays.ts';
import { placeCard } from './card-placement.ts';
import styles from './definition-card.module.css';

export { isTermKey } from '../../../lessons/glossary/glossary.ts';

/** Options for the links in a definition card. */
export interface TermLinkOptions {
  /** The app's URL without a fragment, or null if this page cannot link to the app. */
  readonly appUrl: string | null;
  /** True in an embedded or exported run, which must not navigate away. */
  readonly opensNewTab: boolean;
}

export const DEFINITION_ELEMENT_ID = 'term-definition';

const NEW_TAB = { target: '_blank', rel: 'noopener noreferrer' };

/** The playback bar, a question's main action, and other controls that advance the run or a lesson. */
const PLAYBACK_CONTROLS = '#playback, [data-playback]';

const prevent = (event: Event): void => event.preventDefault();

interface CardProps extends TermLinkOptions {
  readonly name: TermKey;
  /** The card stands next to this element, clear of the playback controls. */
  readonly anchor: HTMLElement;
}

function DefinitionCard({ name, anchor, appUrl, opensNewTab }: CardProps) {
  const { term, definition, source, demoLink }: GlossaryEntry = GLOSSARY[name];
  const root = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const card = root.current;
    if (!card) return;
    card.showPopover();
    const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
    const controls = Array.from(document.querySelectorAll(PLAYBACK_CONTROLS), boxOf);
    const { left, top, height } = placeCard(boxOf(card), boxOf(anchor), controls, popoverBounds());
    Object.assign(card.style, {
      left: `${left}px`,
      top: `${top}px`,
      maxHeight: `${Math.ceil(height)}px`,
    });
  }, [anchor]);
  const target = opensNewTab ? NEW_TAB : {};
  return (
    <Popover.Content
      ref={root}
      // `term-popover.ts` moves the focus, and only a pinned definition takes it.
      onOpenAutoFocus={prevent}
      onCloseAutoFocus={prevent}
      className={styles['card']}
      popover="manual"
      aria-label={`Definition: ${term}`}
    >
      <p id={DEFINITION_ELEMENT_ID} role="tooltip">
        <strong>{term}</strong> {definition}
      </p>
      <p className={styles['footer']}>
        <span className={styles['source']}>
          {source.url ? (
            <a href={source.url} {...NEW_TAB}>
              {source.label}
            </a>
          ) : (
            source.label
          )}
        </span>
        {appUrl === null ? null : (
          <>
            <a href={appUrl + demoLink} {...target}>
              Show me
            </a>
            <a href={new URL(`glossary.html#${glossaryAnchor(name)}`, appUrl).href} {...target}>
              Glossary
            </a>
          </>
        )}
      </p>
    </Popover.Content>
  );
}

let shownCount = 0;

/** Shows a term's glossary entry in place of any other, and returns the card. */
export function showDefinitionCard(props: CardProps): HTMLElement | null {
  // A modal dialog blocks pointer input and focus outside itself.
  const container = props.anchor.closest('[role=dialog]') ?? document.body;
  const card = <DefinitionCard key={shownCount++} {...props} />;
  flushSync(() =>
    overlays.setState({
      definition: createPortal(
        <Popover.Root open>
          <Popover.Anchor virtualRef={{ current: props.anchor }} />
          {card}
        </Popover.Root>,
        container,
      ),
    }),
  );
  return document.getElementById(DEFINITION_ELEMENT_ID)?.parentElement ?? null;
}
