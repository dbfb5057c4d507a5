import styles from '../frame/caption.module.css';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { TermText } from '../kit/term-text.tsx';
import { Disclosure } from '../screen/disclosure.tsx';
import type { QuestionContent } from './use-question-content.ts';

/** A caption's further detail, assumptions and sources. */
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
    <Disclosure label={assumptions ? 'Assumptions' : 'Details'}>
      {/* The keyboard must be able to scroll a long text. */}
      <div className={styles['card']} role="group" aria-label="Details" tabIndex={0}>
        {paragraphs.map((text) => (
          <p key={text}>
            <TermText text={text} split={split} />
          </p>
        ))}
      </div>
    </Disclosure>
  );
}
