import type { Verdict } from '../../../app/questions/guide/verdict.ts';
import { buttonClass } from '../../frame/button-class.ts';
import { usePage } from '../../kit/hooks/page.ts';
import styles from './prediction.module.css';

export function Choices({ choices }: { readonly choices: readonly string[] }) {
  const { guide } = usePage().questions;
  return (
    <fieldset
      className={styles['choices']}
      aria-label="Your prediction"
      aria-describedby="headline"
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
  );
}

interface OptionsProps {
  readonly options:
    | readonly { readonly label: string; readonly isDone: boolean | undefined }[]
    | undefined;
  /** The label of the option that the bar's main button offers. */
  readonly mainLabel: string | undefined;
}

/** A caption's actions of equal rank. They look like choices, and have the same keys. */
export function Options({ options, mainLabel }: OptionsProps) {
  const { lessons } = usePage();
  if (!options) return null;
  return (
    <fieldset className={styles['choices']} aria-labelledby="headline">
      {options.map(({ label, isDone }, i) => (
        <button
          key={label}
          type="button"
          className={buttonClass('line')}
          data-main={label === mainLabel || undefined}
          data-done={isDone || undefined}
          onClick={() => lessons.choose(i)}
        >
          {label}
        </button>
      ))}
    </fieldset>
  );
}

interface VerdictLineProps {
  readonly verdict: Verdict | null | undefined;
  readonly pendingChoice?: string | undefined;
}

/** The element is always present, so that screen readers announce its text. */
export function VerdictLine({ verdict, pendingChoice }: VerdictLineProps) {
  const text = verdict?.text ?? (pendingChoice && `Your prediction: “${pendingChoice}”`);
  return (
    <p className={styles['verdict']} aria-live="polite" data-verdict={verdict?.kind}>
      {text ? <span key={text}>{text}</span> : null}
    </p>
  );
}
