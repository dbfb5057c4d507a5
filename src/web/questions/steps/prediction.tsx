import type { MouseEvent } from 'react';
import type { Verdict } from '../../../app/questions/guide/verdict.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { buttonClass } from '../../screen/button-class.ts';
import styles from './prediction.module.css';

/** The choices replace another button, so the second half of a double click on it lands on them. */
function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail <= 1) return;
  event.preventDefault();
  event.stopPropagation();
}

export function Choices({ choices }: { readonly choices: readonly string[] }) {
  const { guide } = usePage().questions;
  return (
    <>
      <fieldset
        className={styles['choices']}
        aria-label="Your prediction"
        aria-describedby="headline"
        onClickCapture={ignoreRepeatedClick}
      >
        {choices.map((choice, i) => (
          <button
            key={choice}
            type="button"
            className={buttonClass('line')}
            data-is="choice"
            onClick={() => void guide.choose(i)}
          >
            {choice}
          </button>
        ))}
      </fieldset>
      <button
        type="submit"
        className={styles['skip']}
        data-is="action"
        onClick={ignoreRepeatedClick}
      >
        Just show me
      </button>
    </>
  );
}

/** The element is always present, so that screen readers announce its text. */
export function VerdictLine({ verdict }: { readonly verdict: Verdict | null | undefined }) {
  return (
    <p className={styles['verdict']} aria-live="polite" data-verdict={verdict?.kind}>
      {verdict ? <span key={verdict.text}>{verdict.text}</span> : null}
    </p>
  );
}
