import type { FormEvent } from 'react';
import { formatAnswer, type Problem } from '../../lessons/practice/problem.ts';
import { buttonClass } from '../frame/button-class.ts';
import { FrameButton } from '../frame/frame-button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './practice.module.css';

/** One button for each choice or, if several can be right, checkboxes and a Check button. */
export function AnswerForm({ problem: { choices, isMultiple } }: { readonly problem: Problem }) {
  const { practice } = usePage();
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const checked = new FormData(event.currentTarget);
    practice.answer(formatAnswer(choices.filter((choice) => checked.has(choice))));
  };
  return (
    <form
      className={styles['choices']}
      aria-label="Your answer"
      autoComplete="off"
      onSubmit={submit}
    >
      {choices.map((choice) =>
        isMultiple ? (
          <label key={choice} className={buttonClass('line')}>
            <input type="checkbox" name={choice} />
            {choice}
          </label>
        ) : (
          <FrameButton
            key={choice}
            // The choices must match the picture, which a browser cannot translate.
            translate="no"
            onClick={() => practice.answer(formatAnswer([choice]))}
          >
            {choice}
          </FrameButton>
        ),
      )}
      {isMultiple ? (
        <FrameButton type="submit" kind="filled">
          Check
        </FrameButton>
      ) : null}
    </form>
  );
}
