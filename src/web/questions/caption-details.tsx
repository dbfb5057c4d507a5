import type { FocusEvent, KeyboardEvent } from 'react';
import buttonStyles from '../frame/button.module.css';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { TermText } from '../kit/term-text.tsx';
import styles from './questions.module.css';
import type { QuestionContent } from './use-question-content.ts';

function closeOnBlur({ currentTarget, relatedTarget }: FocusEvent<HTMLDetailsElement>): void {
  // A term's definition is a dialog outside this element.
  if (!currentTarget.contains(relatedTarget) && !relatedTarget?.closest('[role=dialog]'))
    currentTarget.open = false;
}

function closeOnEscape(event: KeyboardEvent<HTMLDetailsElement>): void {
  if (event.key !== 'Escape' || !event.currentTarget.open) return;
  event.stopPropagation();
  event.currentTarget.open = false;
  event.currentTarget.querySelector('summary')?.focus();
}

/** A caption's further detail, assumptions and sources, which open above it. */
export function CaptionDetails({ content }: { readonly content: QuestionContent }) {
  const split = usePage().questions.question?.splitAtTerms;
  const isPresenting = useAppState((state) => state.presenting);
  const { verdict, more = [], assumptions, chapter } = content;
  const notes = isPresenting && chapter?.presenterNotes;
  const paragraphs = [
    verdict?.explanation && `About your prediction: ${verdict.explanation}`,
    ...more,
    assumptions,
    notes && `For the presenter: ${notes}`,
  ].flatMap((text) => text || []);
  if (paragraphs.length === 0) return null;
  return (
    <details className={styles['details']} onBlur={closeOnBlur} onKeyDown={closeOnEscape}>
      <summary className={buttonStyles['link']}>{assumptions ? 'Assumptions' : 'Details'}</summary>
      {/* The keyboard must be able to scroll a long text. */}
      <div role="group" aria-label="Details" tabIndex={0}>
        {paragraphs.map((text) => (
          <p key={text}>
            <TermText text={text} split={split} />
          </p>
        ))}
      </div>
    </details>
  );
}
