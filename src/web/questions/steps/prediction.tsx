import type { Verdict } from '../../../app/questions/guide/verdict.ts';
import { FrameButton } from '../../frame/frame-button.tsx';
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
        <FrameButton key={choice} data-is="choice" onClick={() => void guide.choose(i)}>
          {choice}
        </FrameButton>
      ))}
    </fieldset>
  );
}

interface OptionsProps {
  readonly options: readonly { label: string; isDone: boolean | undefined }[] | undefined;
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
        <FrameButton
          key={label}
          data-main={label === mainLabel || undefined}
          data-done={isDone || undefined}
          onClick={() => lessons.choose(i)}
        >
          {label}
        </FrameButton>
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
